"""What follows a playhead in a run, and what would have followed without the latest faults."""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterator
from functools import cached_property
from itertools import chain
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.state_view import FINAL
from protocols.kernel.authoring.try_this import tries_of
from protocols.kernel.common.twins import second_copy
from protocols.kernel.common.wording import capitalised
from protocols.kernel.simulation.event import Event
from protocols.run import Run, count_after_tick
from protocols.story.facts.fault_moments import FaultMoment, fault_moments
from protocols.story.facts.guesses import in_plural
from protocols.story.words.events import request_label
from protocols.story.words.faults import nodes_named

AHEAD_TICKS: Final = 100
"""after the playhead of a live run that questions are about"""
RECENT_TICKS: Final = 60
"""before the playhead in which a fault still belongs to a question"""
REQUEST_TICKS: Final = 10
"""before the first such fault in which a request does"""
RECENT_FAULTS_MAX: Final = 3


class Step(NamedTuple):
    """The words at a lifeline. `value` is what their cell shows, and `is_final` its state."""

    seq: int
    node: str
    label: str
    value: str = ""
    is_final: bool = False


class Outlook:
    """The first `count` events of the run are the past. The future ends before the event `end`."""

    def __init__(self, run: Run, count: int) -> None:
        """The run is simulated to its end."""
        self.run, self.protocol = run.finish(), run.scenario.protocol
        self.count = min(count, len(run.events))
        self.now = run.events[self.count - 1].at if self.count else 0
        is_live = run.scenario.live
        self.last_tick = min(run.scenario.until, self.now + AHEAD_TICKS) if is_live else None
        self.end = self._end_of(run)

    def _end_of(self, run: Run) -> int:
        return len(run.events) if self.last_tick is None else count_after_tick(run, self.last_tick)

    def named(self, node: str) -> str:
        """The node as a sentence names it: “the Client”."""
        return nodes_named(self.protocol, [node])

    def role(self, node: str) -> type[Node[Any]]:
        """The node's role."""
        return self.protocol.places[node].seat.role

    def peers(self, node: str) -> list[str]:
        """The nodes with the same role, itself too, in the order of the lifelines."""
        return [one for one in self.protocol.places if self.role(one) is self.role(node)]

    def told(self, step: Step) -> str:
        """The step as a sentence without its full stop."""
        who = capitalised(self.named(step.node))
        return f"{who} {step.label}" if in_plural(step.label) else f"{who}: {step.label}"

    @property
    def limit(self) -> str:
        """“ by tick 150”, if what does not happen until then may still happen later."""
        is_over = self.end == len(self.run.events) and self.run.world.ended == "quiescence"
        return "" if self.last_tick is None or is_over else f" by tick {self.last_tick}"

    @cached_property
    def faults(self) -> list[FaultMoment]:
        """The recent faults and repairs, and those that are still to come."""
        found = fault_moments(self.run.scenario, self.run.world.effective)
        moments = [one for one in found if one.seq < self.end]
        past = [one for one in moments if one.seq < self.count]
        recent = [one for one in past if one.tick >= self.now - RECENT_TICKS]
        return recent[-RECENT_FAULTS_MAX:] + moments[len(past) :]

    @cached_property
    def requests(self) -> list[Step]:
        """The requests from shortly before the faults on."""
        events, tick = self.run.events, self._first_tick - REQUEST_TICKS
        seqs = range(count_after_tick(self.run, tick), self.end)
        return [_request(self.run, seq) for seq in seqs if events[seq].kind == "request-made"]

    @property
    def has_task(self) -> bool:
        """Whether the nodes work on a request, or on what they have started with."""
        return bool(self.requests) or self._first_tick < REQUEST_TICKS

    @cached_property
    def traitors(self) -> set[str | None]:
        """The nodes that are traitors at the end, and the second copies that they may have."""
        turned = (
            one.node or "" for one in self.run.events[: self.end] if one.kind == "node-turned"
        )
        return {copy for node in turned for copy in (node, second_copy(node))}

    def down(self, count: int) -> set[str | None]:
        """The nodes that are down after that many events."""
        kinds = ("node-crashed", "node-recovered")
        last = {one.node: one.kind for one in self.run.events[:count] if one.kind in kinds}
        return {node for node, kind in last.items() if kind == "node-crashed"}

    @cached_property
    def _first_tick(self) -> int:
        return min([self.now, *(one.tick for one in self.faults)])

    @cached_property
    def steps(self) -> list[Step]:
        """The steps of honest nodes since the first of the faults, or else since this tick."""
        return self._steps_of(self.run)

    @cached_property
    def coming(self) -> list[Step]:
        """Those of the steps that follow the playhead."""
        return [one for one in self.steps if one.seq >= self.count]

    @cached_property
    def undisturbed(self) -> Run:
        """The run without the faults."""
        removed = {str(part) for one in self.faults for part in one.parts}
        scenario = self.run.scenario
        if not removed:
            return self.run
        other = scenario.doing(one for one in scenario.do if str(one) not in removed)
        return self.run.branch(other)[0].finish()

    @cached_property
    def repair(self) -> FaultMoment | None:
        """The last of the faults, if it is a repair that is still to come."""
        last = self.faults[-1] if self.faults else None
        return last if last and last.is_repair and last.seq >= self.count else None

    @cached_property
    def expected(self) -> list[Step]:
        """The steps that honest nodes would take without the faults."""
        return self._steps_of(self.undisturbed)

    def span(self, run: Run) -> range:
        """The events of this or the undisturbed run in which the steps are."""
        return range(count_after_tick(run, self._first_tick - 1), self._end_of(run))

    def _steps_of(self, run: Run) -> list[Step]:
        seqs = self.span(run)
        found = chain.from_iterable(_steps_at(run, seq) for seq in seqs)
        kept = (one for one in found if one.node not in self.traitors and one.seq in seqs)
        return list({one[:3]: one for one in kept}.values())

    def statuses(self, count: int) -> dict[str, tuple[int, str]]:
        """The name of each node's status after that many events, and the event that began it."""
        found: dict[str, tuple[int, str]] = {}
        for seq in range(count):
            status, node = self.run.beside(seq).get("status"), str(self.run.events[seq].node)
            if status and found.get(node, (0, ""))[1] != status["name"]:
                found[node] = seq, status["name"]
        return found

    def latest(self, key: str) -> tuple[int, Any]:
        """The annotation that is in force at the end, after its event's number; None if none is."""
        besides = ((seq, self.run.beside(seq)) for seq in reversed(range(self.end)))
        return next(((seq, one[key]) for seq, one in besides if key in one), (0, None))

    @cached_property
    def problem(self) -> str:
        """The situation at the end, if it is a problem."""
        situation = self.latest("situation")[1]
        return situation["text"] if situation and situation["word"] else ""

    @cached_property
    def saved(self) -> str:
        """The protocol's own words for how it has tolerated the faults, if it has any."""
        line = self.latest("survived")[1]
        is_own = any(line == one.saved for one in tries_of(type(self.protocol)))
        return line if is_own and self.faults else ""

    @cached_property
    def resent(self) -> list[int]:
        """The arrivals of messages that are sent once without the faults, and now more often."""
        events, seqs = self.run.events, self.span(self.run)
        usual, found = (_sendings(one, self.span(one)) for one in (self.undisturbed, self.run))
        repeated = {one for one, times in found.items() if usual[one] == 1 < times}
        arrivals = (seq for seq in seqs if events[seq].kind == "message-delivered")
        return [seq for seq in arrivals if repeated.intersection(_likenesses(events[seq]))]


def _likenesses(event: Event) -> tuple[Hashable, ...]:
    """A retry goes to the same receiver, or to another one."""
    return (event.sender, type(event.body)), (event.sender, event.receiver, type(event.body))


def _sendings(run: Run, seqs: range) -> Counter[Hashable]:
    """How often alike messages are sent. A broadcast counts once, and a heartbeat not at all."""
    sends = (seq for seq in seqs if run.events[seq].kind in ("message-sent", "message-duplicated"))
    loud = (run.events[seq] for seq in sends if run.beside(seq)["arrow"]["weight"] != "quiet")
    sendings = {(like, one.at, one.kind) for one in loud for like in _likenesses(one)}
    return Counter(like for like, *_ in sendings)


def _request(run: Run, seq: int) -> Step:
    """In its protocol's words, if they are one plain clause; else by the request's title."""
    news, event = run.beside(seq), run.events[seq]
    node, details, places = event.node or "", dict(event.more), run.scenario.protocol.places
    marks = (one for one in news.get("marks", ()) if one["seq"] == seq and one["state"] == FINAL)
    label = next(filter(in_plural, (*(one["label"] for one in marks), news.get("note") or "")), "")
    if " " in label and "," not in label:
        return Step(seq, node, label)
    title = request_label(places, node, details["request"])
    values = "".join(f" “{value}”" for value in details["args"].values())
    general = f"is told to {title[:1].lower()}{title[1:]}{':' * bool(values)}"
    return Step(seq, node, (label if label and "," not in label else general) + values)


def _steps_at(run: Run, seq: int) -> Iterator[Step]:
    """A state view may label an earlier event. Requests are the user's steps, and are left out."""
    news = run.beside(seq)
    for mark in news.get("marks", ()):
        event = run.events[mark["seq"]]
        if mark["label"] and event.node and event.kind != "request-made":
            yield Step(mark["seq"], event.node, mark["label"], mark["text"], mark["state"] == FINAL)
    if news.get("note") and run.events[seq].kind != "request-made":
        yield Step(seq, run.events[seq].node or "", news["note"])
