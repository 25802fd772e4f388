"""Measures what one command and one change of leader cost, in the same way for every row.

docs/using-the-page.md has the definition.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from typing import Final, NamedTuple

from protocols import Event, Run, Scenario, parse
from protocols.kernel.scenario.link_notes import Notes
from protocols.library._shared.common.table_rows import Command, LeaderChange, Row, Step
from protocols.search.comparison.rows import rows

__all__ = [
    "FAULT_COUNTS",
    "WORKLOADS",
    "Command",
    "Cost",
    "LeaderChange",
    "Row",
    "measure",
    "steps",
]

FAULT_COUNTS: Final = (1, 2)
WORKLOADS: Final = ("command", "leader")


class Cost(NamedTuple):
    """One run, and the part of it that counts. Events are given by their numbers."""

    subject: str
    """the protocol, and f if the run depends on it"""
    scenario: Scenario
    events: tuple[Event, ...]
    first_event: int
    """the proposal, or the first message after a timeout"""
    last_event: int
    """the first commit, or the step after which the new leader may propose"""
    counted: tuple[int, ...]
    nodes: tuple[str, ...]
    """without clients"""
    crashed: str | None
    reached: tuple[tuple[int, str], ...]
    """the tick of each node's first commit, also after `last_tick`; or only the new leader's"""

    @property
    def first_tick(self) -> int:
        """When counting begins."""
        return self.events[self.first_event].at

    @property
    def last_tick(self) -> int:
        """When counting ends. Of the messages sent then, only a leader's announcement counts."""
        return self.events[self.last_event].at

    @property
    def delays(self) -> int:
        """Every message takes one tick. For a change of leader this includes waiting."""
        return self.last_tick - self.first_tick

    @property
    def messages(self) -> int:
        """How many messages count."""
        return len(self.counted)

    @property
    def kinds(self) -> dict[str, int]:
        """How many messages of each kind count, in the order of their first use."""
        return dict(Counter(_kind(self.events[number]) for number in self.counted))

    @property
    def link(self) -> str:
        """Opens the run after the tick at which counting ends. Its title and notes say so."""
        purpose = "replace the leader" if self.crashed else "commit one command"
        later = "what the new leader proposes" if self.crashed else "what is sent now"
        notes = {
            str(self.first_tick): "Counting begins. Client messages and heartbeats do not count.",
            str(self.last_tick): f"Counting ends: {later} does not count.",
        }
        ticks = f"ticks {self.first_tick} to {self.last_tick}"
        title = f"{self.subject}: {self.messages} messages {purpose} in {ticks}"
        shown = sum(one.at <= self.last_tick for one in self.events)
        return f"/{self.scenario.text}#e={shown}&{Notes(title, notes).fields}"


def measure(slug: str, f: int, workload: str) -> Cost | None:
    """None where the definition does not apply. Raises KeyError for a protocol without a row."""
    if slug not in rows():
        raise KeyError(slug)
    return _measured(slug, f, workload)


@cache
def _measured(slug: str, f: int, workload: str) -> Cost | None:
    row = rows()[slug]
    if workload == "command":
        run = _run(slug, row.command.query(f))
        asked = max(_numbers(run.events, "request-made"), default=0)
        proposals = (
            number
            for number in _numbers(run.events, "message-sent", asked)
            if _kind(run.events[number]) == row.command.proposal
        )
        return _count(row, f, run, next(proposals), row.command.commits)
    if row.leader is None:
        return None
    run = _run(slug, row.leader.query(f))
    crash = next(_numbers(run.events, "node-crashed"))
    nodes = _nodes(row, run.scenario)
    after_timeouts = (
        number
        for number in _numbers(run.events, "message-sent", crash)
        if _counts(run.events[number], row, nodes)
        and (run.events[number].cause or "").startswith("fired ")
    )
    cost = _count(
        row, f, run, next(after_timeouts), row.leader.may_propose, row.leader.announcement
    )
    return cost._replace(crashed=run.events[crash].node, reached=cost.reached[:1])


def _count(row: Row, f: int, run: Run, first: int, ends: Step, announcement: str = "") -> Cost:
    """Counts from the event `first` until the tick of the first step that `ends` recognises."""
    events, nodes = run.events, _nodes(row, run.scenario)
    ending = steps(events, ends, first)
    last_tick = events[ending[0]].at
    counted = tuple(
        number
        for number in _numbers(events, "message-sent", first)
        if _counts(one := events[number], row, nodes)
        and (one.at < last_tick or (one.at == last_tick and _kind(one) == announcement))
    )
    first_ticks: dict[str, int] = {}
    for number in ending:
        first_ticks.setdefault(str(events[number].node), events[number].at)
    reached = tuple((tick, node) for node, tick in first_ticks.items())
    depends_on_f = len(set(map(row.command.query, FAULT_COUNTS))) > 1
    subject = f"{row.title}, f = {f}" if depends_on_f else row.title
    return Cost(
        subject, run.scenario, tuple(events), first, ending[0], counted, nodes, None, reached
    )


def steps(events: Sequence[Event], is_wanted: Step, start: int = 0) -> list[int]:
    """The numbers of the events from `start` on whose changes `is_wanted` recognises."""
    return [number for number in range(start, len(events)) if is_wanted(dict(events[number].state))]


def _run(slug: str, query: str) -> Run:
    return Run(parse(f"{slug}/?{query}&seed=1&net=1")).finish()


def _nodes(row: Row, scenario: Scenario) -> tuple[str, ...]:
    """The nodes whose role is named after the row's word for a node. The others are clients."""
    places = scenario.protocol.places.items()
    return tuple(id_ for id_, one in places if one.seat.role.__name__.lower().endswith(row.node))


def _counts(sent: Event, row: Row, nodes: tuple[str, ...]) -> bool:
    return sent.sender in nodes and sent.receiver in nodes and _kind(sent) not in row.heartbeats


def _numbers(events: Sequence[Event], kind: str, start: int = 0) -> Iterator[int]:
    return (number for number in range(start, len(events)) if events[number].kind == kind)


def _kind(sent: Event) -> str:
    return sent.body.kind if sent.body else ""
