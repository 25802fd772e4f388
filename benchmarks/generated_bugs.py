"""Which of the generated one-line bugs does the widened search find, starting from free play?

    python -m benchmarks.generated_bugs [HALF or SLUG or NUMBER …] [--seconds 10] [--seed 1]

The bugs are the output of `generate_bugs.py`. Tune the search only on the half `tuning`, and read
only the total of `held-out`. A find counts if its link is safe without the change. Seconds are
processor time. With --witnesses, the stored link of each bug is checked instead.

No entry is ever removed, because a list without the bugs that a search misses overrates the search.
If a line is rewritten, its entry gets the same change of the new line. If a link stops working:

- Find or construct another, with tolerated faults, and name its property in `violated`. If only
  liveness is violated, the bug still counts, although this search looks only at safety.
- Or show from the code that the change can violate no property. Then leave `violated` empty, and
  write the argument into `note`. The entry is listed as harmless, and is in no half's total.

A search that finds nothing does not show that a change is harmless.
"""

from __future__ import annotations

import argparse
import json
from collections import Counter, defaultdict
from functools import partial
from pathlib import Path
from time import process_time
from typing import Final, NamedTuple

import protocols
from benchmarks.support.forked import forked
from benchmarks.support.line_changes import Change, applied
from benchmarks.support.witnesses import has_tolerated_faults, unmet_in, violated_in
from protocols.kernel.common.errors import ProtocolBug
from protocols.search.jobs import Find, run_job
from protocols.story.facts.free_play import free_play_scenario

STORED: Final = Path(__file__).parent / "support" / "generated_bugs.jsonl"
SPARE_SECONDS: Final = 10
"""after its time, a search is taken for an endless loop"""


class Bug(NamedTuple):
    """`witness` is the link of a run that violates the property `violated` only with the change.

    A harmless change has no such property, and `note` says why.
    """

    half: str
    change: Change
    witness: str
    violated: str
    note: str = ""


EXAM_QUESTION: Final = Bug(
    "exam",
    Change(
        "protocols.library._shared.paxos.paxos_acceptors:Acceptor.come_back",
        "pass",
        "self.accepted = self.accepted and (self.promised, self.accepted[1])",
    ),
    "paxos/?do=request:p1:propose:value=y@0&do=drop:p1~a2.Accept&do=drop:p1~a3.Accept"
    "&do=request:p2:propose:value=x@4&do=drop:a1~p2.Promise&do=drop:p2~a1.Accept"
    "&do=crash:a1@10&do=recover:a1@11&do=drop:p1~a2.Prepare.2",
    "chosen_stays",
)
"""not generated: an acceptor saves one ballot number to disk instead of two"""


def stored_bugs() -> list[Bug]:
    """Each has the number of its line, and the exam question has 0."""
    bugs = [EXAM_QUESTION]
    for row in map(json.loads, STORED.read_text().splitlines()):
        change = Change(*map(row.get, Change._fields))
        bugs.append(Bug(row["half"], change, row["link"], row["violated"], row.get("note", "")))
    return bugs


def is_confirmed(bug: Bug) -> bool:
    """Whether the stored link has only tolerated faults, and shows what its entry says."""
    with applied(bug.change):
        run = protocols.parse(bug.witness)
        if not has_tolerated_faults(run):
            return False
        with_change = unmet_in(run)
    run = protocols.parse(bug.witness)
    if violated_in(run):
        return False
    caused = set(with_change) - set(unmet_in(run))
    return bug.violated in caused if bug.violated else not caused


def shows(link: str, change: Change) -> bool:
    """Whether the run violates safety with the change, and only with it."""
    with applied(change):
        is_violated = bool(violated_in(protocols.parse(link)))
    return is_violated and not violated_in(protocols.parse(link))


def search(change: Change, start: protocols.Scenario, seconds: float) -> tuple[str, float]:
    """The verdict and its seconds. `raises`: the search has reported an exception in a handler."""
    began, job = process_time(), Find(start.text, seconds=seconds, first=True, widen=True)
    try:
        with applied(change):
            *_, last = run_job(job, process_time)
    except ProtocolBug:
        return "raises", process_time() - began
    took, found = process_time() - began, last["finding"]["found"]
    if found is None:
        return "MISSED", took
    return "found" if shows(found["scenario"], change) else "WRONG", took


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("wanted", nargs="*")
    parser.add_argument("--seconds", type=float, default=10)
    parser.add_argument("--seed", type=int, help="instead of that of free play")
    parser.add_argument("--witnesses", action="store_true")
    asked = parser.parse_args()
    totals: defaultdict[str, Counter[str]] = defaultdict(Counter)
    for number, bug in enumerate(stored_bugs()):
        half, change = bug.half if bug.violated else "harmless", bug.change
        start = free_play_scenario(type(protocols.parse(bug.witness).protocol))
        if asked.wanted and {half, start.slug, str(number)}.isdisjoint(asked.wanted):
            continue
        if asked.witnesses:
            verdict, took = "shown" if is_confirmed(bug) else "WRONG", 0.0
        else:
            start = start if asked.seed is None else start._replace(seed=asked.seed)
            work = partial(search, change, start, asked.seconds)
            verdict, took = forked(work, asked.seconds + SPARE_SECONDS) or ("FAILED", 0.0)
        totals[half][verdict] += 1
        said = f"{start.slug} {change.method.partition(':')[2]}: {change.old} → {change.new}"
        print(f"{number:3} {verdict:6} {took:4.1f} s {said}", flush=True)
    for half, counts in totals.items():
        print(f"{half}: of {counts.total()},", ", ".join(f"{n} {v}" for v, n in counts.items()))


if __name__ == "__main__":
    main()
