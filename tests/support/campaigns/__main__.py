"""Runs the campaigns for some time, and prints the shortest link of each kind of finding.

python -m tests.support.campaigns [SLUG …] [--seed 1] [--seconds 2] [--only random_runs]
"""

import argparse
import sys
from collections import Counter, defaultdict
from itertools import takewhile
from time import process_time

import protocols
from protocols.kernel.common.garbage import collecting_rarely
from protocols.search.counterexample.shrink import without_unneeded
from tests.support.campaigns import CAMPAIGNS, findings, unexplained

SHOWN_COUNTS = ("runs", "recover", "heal", "request", "served", "explained", "not tolerated")


def shrunk(case, found, seconds):
    deadline = process_time() + seconds

    def suffice(interventions):
        nonlocal found
        shorter = case._replace(scenario=case.scenario._replace(do=interventions), original=None)
        if process_time() > deadline or _lacks_a_restart(shorter):
            return False
        other = unexplained(shorter, Counter(), reads_page=found.kind == "page")
        found = other if other and other[:2] == found[:2] else found
        return found is other

    without_unneeded(case.scenario.do, suffice)
    return found


def _lacks_a_restart(case):
    """Then several nodes would be down at once."""
    crashed, restarted = (
        {one.node for one in case.scenario.do if str(one).startswith(kind)}
        for kind in ("crash", "recover")
    )
    return case.is_rolling and not crashed <= restarted


def search(slug, campaigns, seed, seconds, counts):
    by_kind = defaultdict(list)
    for campaign in campaigns:
        deadline = process_time() + seconds
        cases = takewhile(lambda _, end=deadline: process_time() < end, campaign(slug, seed))
        for case, found in findings(cases, counts):
            by_kind[found[:2]].append((campaign.__name__, case, found))
    for alike in by_kind.values():
        _, case, found = min(alike, key=lambda one: len(one[1].scenario.do))
        yield f"{dict(Counter(name for name, *_ in alike))} {shrunk(case, found, seconds)}"


def main():
    """The exit status is 1 if there is a finding."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("slugs", nargs="*")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--seconds", type=float, default=2, help="for each protocol and campaign")
    parser.add_argument("--only", choices=[one.__name__ for one in CAMPAIGNS])
    options, total, has_found = parser.parse_args(), Counter(), False
    campaigns = [one for one in CAMPAIGNS if options.only in (None, one.__name__)]
    for slug in options.slugs or protocols.catalogue():
        counts = Counter()
        with collecting_rarely():
            lines = [*search(slug, campaigns, options.seed, options.seconds, counts)]
        print(f"{slug}: {_shown(counts)}", *lines, sep="\n  ", flush=True)
        total, has_found = total + counts, has_found or bool(lines)
    print(f"In {process_time():.0f} processor seconds: {_shown(total)}")
    return int(has_found)


def _shown(counts):
    return ", ".join(f"{name} {counts[name]}" for name in SHOWN_COUNTS)


if __name__ == "__main__":
    sys.exit(main())
