"""Decides whether a link solves a challenge, and says why not.

The rules are those of the page (static/js/challenges/check-solution.js); a test compares the two.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum
from time import process_time
from typing import Final, NamedTuple

from protocols import Refused, Run, Scenario
from protocols.kernel.authoring.fault import ALL_FAULTS, WORDS
from protocols.kernel.authoring.mutation import MUTATION
from protocols.kernel.common.errors import ProtocolBug, ProtocolMistake
from protocols.search.analysis.conditions import is_met
from protocols.search.analysis.goals import read_goal
from protocols.search.analysis.solve_challenge import asked, counted_faults, report_for_goals
from protocols.search.counterexample.twins import TWIN
from protocols.teaching.homework.assignment import Assignment, scenario_of, slug_of
from protocols.teaching.homework.goal_sentence import goal_sentence
from protocols.teaching.homework.link_search import Link
from protocols.teaching.homework.linked_code import texts_in
from protocols.teaching.homework.rules import RULE_KEYS
from protocols.teaching.lessons.links import settings_of

EVENTS_PER_STEP: Final = 100
"""how many are simulated before the time is checked again"""
RUNS_PER_ROW_MAX: Final = 10
TWIN_WORDS: Final = ("1 node runs as two copies", "{n} nodes each run as two copies")
SETTING_NAMES: Final = {
    "seed": "The seed",
    "until": "The last tick",
    "live": "Free play",
    MUTATION: "The deliberate bug",
    **dict.fromkeys(("net", "loss", "fifo"), "The network"),
}


class Solved(StrEnum):
    """From the best to the worst. `UNKNOWN`: the teacher has to look at this answer."""

    YES = "yes"
    UNKNOWN = "unknown"
    NO = "no"


class Mark(NamedTuple):
    """The cells that are added to a row. `faults` and `run` are empty if nothing was simulated."""

    solved: Solved
    why: str
    faults: str = ""
    run: str = ""


NO_LINK: Final = Mark(Solved.NO, "There is no link to a run.")
SHORT_LINK: Final = Mark(
    Solved.UNKNOWN,
    "This is a short link. Open it in a browser, and replace it with the link in the address bar.",
)


class Marker:
    """Marks links for one challenge. Equal links are simulated once."""

    def __init__(self, assignment: Assignment, own_code: frozenset[str], seconds: float) -> None:
        """`own_code` has the texts of the teacher's protocol; `seconds` is CPU time for one run."""
        self._assignment = assignment
        self._codes = {own_code, texts_in(assignment.code)} - {None}
        self._seconds = seconds
        self._marks: dict[Scenario, Mark] = {}

    def is_meant(self, link: Link) -> bool:
        """Whether it may lead to a run. A platform's export also has links to its own pages."""
        if slug_of(link) == self._assignment.start.slug or link.is_short:
            return True
        # Every link that Parley writes has a seed.
        return "seed" in link.query or bool(link.fields.get("goal") or link.fields.get("src"))

    def is_start(self, link: Link) -> bool:
        """Whether it is the link to this challenge or another, as a question's text may have."""
        start, goal = self._assignment.start, self._assignment.rules.goal
        is_other = (slug_of(link), link.fields.get("goal")) != (start.slug, goal)
        if is_other and "goal" in link.fields and link.fields.keys() <= set(RULE_KEYS):
            return not re.search("do=(?!request)", link.query)
        try:
            return slug_of(link) == start.slug and scenario_of(link, start.slug) == start
        except Refused:
            return False

    def is_attempt(self, link: Link) -> bool:
        """Whether it may be an answer to this challenge, right or wrong."""
        is_ours = slug_of(link) == self._assignment.start.slug
        return not self.is_start(link) if is_ours else link.is_short and not link.may_be_page

    def mark_row(self, links: Sequence[Link]) -> Mark:
        """The mark on which all of a row's runs agree, so that guessing several earns nothing."""
        changed = [one for one in links if not self.is_start(one)] or links[:1]
        slug = self._assignment.start.slug
        runs = [one for one in changed if one.is_short or (slug_of(one) == slug and one.query)]
        distinct = {(one.slug, one.query, one.fields.get("src")): one for one in runs or changed}
        if len(distinct) > RUNS_PER_ROW_MAX:
            said = f"There are {len(distinct)} links. At most {RUNS_PER_ROW_MAX} are marked."
            return Mark(Solved.UNKNOWN, said)
        marks = [self.mark(one) for one in distinct.values()]
        if len({one.solved for one in marks}) > 1:
            each = ", ".join(one.solved for one in marks)
            said = f"There are {len(marks)} different links ({each}). Keep the one that counts."
            return Mark(Solved.UNKNOWN, said)
        return marks[-1] if marks else NO_LINK

    def mark(self, link: Link) -> Mark:
        """The goal and the faults in the link's own fragment do not count."""
        slug = self._assignment.start.slug
        if link.is_short and slug_of(link) != slug:
            return SHORT_LINK
        if (code := link.fields.get("src")) and texts_in(code) not in self._codes:
            return Mark(Solved.NO, "The link contains edited code, which was not run.")
        if slug_of(link) != slug:
            return Mark(Solved.NO, f"The link is for the protocol “{link.slug[:60]}”, not {slug}.")
        if not link.query:
            return Mark(Solved.NO, "The link ends at the name of the protocol, so it has no run.")
        try:
            scenario = scenario_of(link, slug)
        except Refused as refused:
            return Mark(Solved.UNKNOWN, f"The link cannot be read. {refused.sentence}")
        if scenario not in self._marks:
            self._marks[scenario] = self._of_run(scenario)
        found = self._marks[scenario]
        if found.solved is Solved.NO and not any(link.fields):
            return found._replace(why=f"{found.why} The link has no #, so it may be cut off.")
        is_unlocked = self._assignment.rules.locked and "locked" not in link.fields
        if found.solved is Solved.YES and is_unlocked:
            said = "The link has no &locked, so the page may have shown the solution."
            return found._replace(solved=Solved.UNKNOWN, why=f"{found.why} {said}")
        return found

    def _of_run(self, scenario: Scenario) -> Mark:
        start, rules = self._assignment.start, self._assignment.rules
        if changed := " ".join(_changed_settings(start, scenario)):
            return Mark(Solved.NO, changed)
        run, deadline = Run(scenario), process_time() + self._seconds
        try:
            while run.extend(EVENTS_PER_STEP):
                if process_time() > deadline:
                    said = f"The run takes more than {self._seconds:g} s. Allow more with --within."
                    return Mark(Solved.UNKNOWN, said)
            report = report_for_goals(run)
        except (ProtocolMistake, ProtocolBug) as error:
            return Mark(Solved.UNKNOWN, f"The protocol's code fails in this run: {error}")
        used = counted_faults(report)
        wrong = [*_excess_faults(used, rules.allowed), *_changed_requests(start, scenario)]
        goal = read_goal(rules.goal, scenario)
        missing = [one for one in goal if not is_met(one, report)]
        if scenario == start:
            wrong = ["This is the challenge's own run, without any change."]
        elif missing:
            wrong.append(goal_sentence(missing, scenario.protocol, met=False))
        faults = ", ".join(f"{kind}={count}" for kind, count in used.items()) or "none"
        why = " ".join(wrong) or goal_sentence(goal, scenario.protocol, met=True)
        return Mark(Solved.NO if wrong else Solved.YES, why, faults, f"/{scenario.text}")


def _changed_settings(start: Scenario, scenario: Scenario) -> Iterator[str]:
    before, now = settings_of(start), settings_of(scenario)
    for key in before | now:
        # The page makes a live run longer while it plays, which is no change by the student.
        is_free = key == "until" and (start.live or scenario.live)
        if before.get(key) == now.get(key) or is_free:
            continue
        is_parameter = key in start.values and key != MUTATION
        name = "A parameter" if is_parameter else SETTING_NAMES[key]
        has, wanted = (f"{key}={one[key]}" if key in one else f"no {key}" for one in (now, before))
        yield f"{name} was changed: the link has {has}, the challenge has {wanted}."


def _excess_faults(used: Counter[str], allowed: Counter[str]) -> Iterator[str]:
    for kind, count in used.items():
        once, often = TWIN_WORDS if kind == TWIN else WORDS[ALL_FAULTS[kind]][:2]
        said = once if count == 1 else often.format(n=count)
        if not allowed[kind]:
            yield f"The fault “{kind}” is not allowed: {said}."
        elif count > allowed[kind]:
            yield f"Too many faults: {said}, and the challenge allows {allowed[kind]}."


def _changed_requests(start: Scenario, scenario: Scenario) -> Iterator[str]:
    before, now = ([one.rpartition("@")[0] for one in asked(each)] for each in (start, scenario))
    removed, added = Counter(before) - Counter(now), Counter(now) - Counter(before)
    if removed:
        yield f"A request of the challenge was removed: {', '.join(removed)}."
    if added:
        yield f"A request was added: {', '.join(added)}."
    if before != now and not (removed or added):
        yield "A node gets its requests in another order than in the challenge."
