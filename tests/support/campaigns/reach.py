"""Measures which branches of each protocol's handlers the campaigns' usual samples reach.

    python -m tests.support.campaigns.reach [SLUG …] [--list] [--scale 10]

Branches of deliberate bugs do not count. A missed branch is explained if an `Unreached` entry names
it. An entry that explains no missed branch is stale, and makes the exit status 1.
"""

import argparse
import inspect
import linecache
import re
import sys
from collections import Counter
from pathlib import Path

import protocols
from tests.support.campaigns import CAMPAIGNS, findings, sample
from tests.support.campaigns.unreached import IN_SHARED_CODE, methods_of, places_of
from tests.support.library.branches import ROOT, measured_while
from tests.support.protocol_facts import facts_of

DELIBERATE_BUG = r"^\s*(el)?if (?!.* or )(.* and )?self\.mutated\("
WITHOUT_DELIBERATE_BUG = r"\s*(el)?if not self\.mutated\(\S+\):"


def branches_of(slug, scale):
    """Runs the protocol's campaigns. Returns how many branches it has, and the missed ones."""

    def run_campaigns():
        for campaign in CAMPAIGNS:
            for _, finding in findings(sample(campaign, slug, scale), Counter()):
                sys.exit(str(finding))

    files = measured_while(run_campaigns, [DELIBERATE_BUG])
    count, missed = 0, []
    for method in methods_of(slug):
        path = inspect.getfile(method)
        measured = files[path]["functions"][method.__qualname__.replace(".<locals>", "")]
        count += measured["summary"]["num_branches"]
        for line, to in measured["missing_branches"]:
            if re.match(WITHOUT_DELIBERATE_BUG, linecache.getline(path, line)):
                count -= 1
            else:
                missed.append((path, line, to))
    return count, sorted(missed)


def summary(counts):
    share = counts["reached"] / counts["branches"]
    reached = f"{counts['reached']} of {counts['branches']} ({share:.0%})"
    return f"{reached}, {counts['unexplained']} missed without an explanation"


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("slugs", nargs="*")
    parser.add_argument("--list", action="store_true", help="print each unexplained branch")
    parser.add_argument("--scale", type=int, default=1, help="10 is the size of the long soak")
    options, total = parser.parse_args(), Counter()
    # An entry for shared code may be needed only by a protocol that was not asked for.
    expected, used = set(() if options.slugs else IN_SHARED_CODE), set()
    for slug in options.slugs or protocols.catalogue():
        count, missed = branches_of(slug, options.scale)
        own, methods = facts_of(slug).unreached, methods_of(slug)
        named = {at: one for one in (*own, *IN_SHARED_CODE) for at in places_of(one, methods)}
        expected.update(own)
        unexplained = []
        for path, line, to in missed:
            entries = {named[at] for at in ((path, line), (path, to)) if at in named}
            used |= entries
            if not entries:
                where = f"{Path(path).relative_to(ROOT)}:{line}"
                goal = f"line {to}" if to > 0 else "the end"
                source = linecache.getline(path, line).strip()
                unexplained.append(f"  {where} never goes to {goal}: {source}")
        counts = Counter(branches=count, reached=count - len(missed), unexplained=len(unexplained))
        total.update(counts)
        print(f"{slug}: {summary(counts)}", *unexplained * options.list, sep="\n", flush=True)
    print(f"all: {summary(total)}")
    stale = (f"Remove the entry for {one.method}: {one.line}" for one in sorted(expected - used))
    sys.exit("\n".join(stale) or 0)


if __name__ == "__main__":
    main()
