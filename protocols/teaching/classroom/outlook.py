"""What follows a playhead in a run, and what would have followed without the latest faults."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterator
from functools import cached_property
from itertools import chain
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.node_status import Lasting, Status
from protocols.kernel.authoring.state_view import FINAL, HELD
from protocols.kernel.common.event_kinds import ARRIVALS
from protocols.kernel.common.limits import ticks_max
from protocols.kernel.common.values import text
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import Event
from protocols.run import Run, count_after_tick
from protocols.story.facts.account import Account, Group
from protocols.story.facts.fault_moments import OF_MESSAGES
from protocols.story.facts.faults import RunFault, incidents, settings, started
from protocols.story.facts.guesses import in_plural, is_office, kind_of_label
from protocols.story.replay.history import CALM_TICKS, WATCHED_TICKS
from protocols.story.words.events import request_label
from protocols.story.words.faults import nodes_named
from protocols.teaching.classroom.turns import Work, annotating, explaining, simulating

AHEAD_TICKS: Final = 100
"""after the playhead of a live run that questions are about"""
RECENT_TICKS: Final = 60
"""after its end in which a fault still belongs to a question"""
REQUEST_TICKS: Final = 10
"""before the playhead in which a request does, in a run without faults"""
ROUTINE_TIMES: Final = 2
"""that a node may take a kind of step before it counts as routine"""
REPLAYS_MAX: Final = 4
"""in which the goal of a request is looked for"""
BLANK: Final[tuple[Hashable, ...]] = (None, "", (), frozenset())

Replays = dict[frozenset[str], Run]
"""by their interventions other than requests. Outlooks that differ only after the playhead share
them, because a run without an early fault has to be simulated from there"""


class Step(NamedTuple):
    """The words at a lifeline. `value` is what their cell shows, and `is_final` its state."""

    seq: int
    node: str
    label: str
    value: str = ""
    is_final: bool = False

    @property
    def deed(self) -> tuple[str, str]:
        """Who does what, at whatever time."""
        return self.node, self.label

    def includes(self, other: Step) -> bool:
        """Whether it has the other's label, perhaps with further words such as “again”."""
        return f" {other.label} " in f" {self.label} "


class Outlook:
    """The first `count` events of the run are the past. The future ends before the event `end`."""

    # These two take further runs and replays, so only `looking_ahead` gives them.
    usual: Outlook
    """the run without the latest faults"""
    account: Account
    """of the continued run, if it has faults"""

    def __init__(self, run: Run, count: int) -> None:
        """The run is simulated to its end. `faults` last, have just ended, or are still to come."""
        self.run = run.finish()
        self.protocol = run.scenario.protocol
        self.count = min(count, len(run.events))
        self.now = run.events[self.count - 1].at if self.count else 0
        is_live = run.scenario.live
        self.last_tick = min(run.scenario.until, self.now + (AHEAD_TICKS if is_live else ticks_max))
        self.end = count_after_tick(run, self.last_tick) if is_live else len(run.events)
        traitors = {one.node for _, one in self.events("node-turned")}
        self._honest = [one for one in self.protocol.places if one not in traitors]
        known = [s for s in started(run.scenario, run.world.effective) if s[0].event < self.end]
        made = incidents(known, ticks_max)
        faults: list[RunFault] = [*settings(run.scenario), *(o for o in made if not o.is_timing)]
        since = self.now - RECENT_TICKS
        self.faults = [one for one in faults if one.until is None or self.end_of(one) >= since]
        self.timings = [one for one in made if one.is_timing and one.onset.tick >= since]
        self.last_fault = next(iter(self.faults[-1].parts), None) if self.faults else None

    def named(self, *nodes: str) -> str:
        """The nodes as a sentence names them: “the Client”."""
        return nodes_named(self.protocol, nodes)

    def peers(self, node: str) -> list[str]:
        """The nodes with the same role, itself too, in the order of the lifelines."""
        places = self.protocol.places
        return [one for one in places if places[one].seat.role is places[node].seat.role]

    def has_peers(self, node: str) -> bool:
        """Whether another node has the same role."""
        return len(self.peers(node)) > 1

    def tick_of(self, seq: int) -> int:
        """The event's tick."""
        return self.run.events[seq].at

    def at(self, step: Step) -> int:
        """The step's tick."""
        return self.tick_of(step.seq)

    def events(self, *kinds: str) -> list[tuple[int, Event]]:
        """Those of these kinds up to the end, with their numbers."""
        seqs = sorted(seq for kind in kinds for seq in self._seqs_by_kind.get(kind, ()))
        return [(seq, self.run.events[seq]) for seq in seqs]

    @cached_property
    def _seqs_by_kind(self) -> dict[str, list[int]]:
        found = defaultdict[str, list[int]](list)
        for seq, event in enumerate(self.run.events[: self.end]):
            found[event.kind].append(seq)
        return found

    @cached_property
    def deliveries(self) -> list[tuple[int, Event]]:
        """The arrivals of messages up to the end, with their numbers."""
        return self.events("message-delivered")

    def causes(self, seq: int) -> Iterator[Event]:
        """The event, its cause, the cause of that, and so on."""
        event = self.run.events[seq]
        yield event
        for earlier in reversed(self.run.events[:seq]):
            if event.cause and earlier.name == event.cause:
                event = earlier
                yield event

    def sent_on(self, event: Event) -> list[Event]:
        """The messages that its node sends because of this event."""
        return [one for _, one in self.events("message-sent") if one.cause == event.name]

    def told(self, step: Step) -> str:
        """The step as a sentence without its full stop."""
        who = capitalised(self.named(step.node))
        return f"{who} {step.label}" if in_plural(step.label) else f"{who}: {step.label}"

    def end_of(self, fault: RunFault) -> int:
        """The tick of its end, which for a late message is the arrival. 0 if it lasts."""
        late = [one.copy for one in fault.parts if isinstance(one, do.Delay | do.Deliver)]
        ends = (one.at for one in self.run.events if one.message in late and one.kind in ARRIVALS)
        return next(ends, ticks_max) if late else fault.until or 0

    @cached_property
    def hit(self) -> Event | None:
        """The sending of the message that the latest fault drops, delays or duplicates."""
        if not isinstance(self.last_fault, OF_MESSAGES):
            return None
        name = str(self.last_fault[0])
        sent = (one for _, one in self.events("message-sent"))
        return next((one for one in sent if one.message == name.partition("*")[0]), None)

    @cached_property
    def arrivals(self) -> list[Event]:
        """Of that message and its copies."""
        if not self.hit:
            return []
        name = self.hit.message
        return [one for _, one in self.deliveries if str(one.message).partition("*")[0] == name]

    @cached_property
    def victims(self) -> set[str]:
        """The faulty nodes, and the smaller side of each partition."""
        parts = [part for one in self.faults for part in one.parts]
        cuts = (one.groups for one in parts if isinstance(one, do.Cut | do.Hold))
        sides = (min(cut, key=lambda side: (len(side), self.client not in side)) for cut in cuts)
        return {getattr(one, "node", "") for one in parts}.union(*sides) - {""}

    @cached_property
    def is_settled(self) -> bool:
        """Whether the run is long enough to show that something does not happen."""
        if self.end == len(self.run.events) and self.run.world.ended in ("quiescence", "goal"):
            return True
        changes = [max(one.onset.tick, self.end_of(one)) for one in self.faults]
        changes += [getattr(one, "at", 0) for one in self.run.scenario.do]
        return max(changes, default=0) + WATCHED_TICKS <= self.last_tick

    @cached_property
    def group(self) -> Group:
        """What the account of the continued run says about its latest faults."""
        return self.account.groups[-1]

    @cached_property
    def relevant(self) -> list[RunFault]:
        """The faults and timings that still matter. One that is over does so if it is the latest,
        has just hit the work that is under way, or has a part in a problem that is not over.
        """
        recent: list[RunFault] = [*self.faults, *self.timings]
        if not self.faults:
            return recent
        changes = {one: max(one.onset.tick, self.end_of(one)) for one in recent}
        since = min(self.now, max(changes.values()))
        if self.open_goals:
            since = min(since, max(self.first_tick, self.now - CALM_TICKS))
        episodes = [one for one in self.group.episodes if one.end is None or one.end > self.now]
        blamed = [self.account.faults[one] for one in self.group._replace(episodes=episodes).blamed]
        blamed += [timing for one in episodes for timing in one.latest.timings]
        causes = {one.parts[:1] for one in blamed} | {self.faults[-1].parts[:1]}
        return [
            one
            for one in recent
            if one.until is None or changes[one] >= since or one.parts[:1] in causes
        ]

    @cached_property
    def seen_words(self) -> tuple[str, str]:
        """What the class has lately seen or reads in the premise, and the lies that it has seen.

        Each has one text in a line.
        """
        true = [one.seat.title for one in self.protocol.places.values()]
        true += [one.label for one in self.requests]
        true += [text(value) for _, one in self.events("node-started") for _, value in one.state]
        false: list[str] = []
        for seq in range(count_after_tick(self.run, self.now - RECENT_TICKS), self.count):
            news = self.run.beside(seq)
            true += [words for one in _steps_at(self.run, seq) for words in (one.label, one.value)]
            true.append(news.get("instance", ""))
            if arrow := news.get("arrow"):
                (false if self.run.events[seq].honest else true).append(arrow["label"])
        views = self.run.views_at(self.count - 1).values() if self.count else ()
        rows = (row for view in views for row in view.rows.values())
        true += [cell.text for row in rows for cell in row.cells.values()]
        return "\n".join(true), "\n".join(false)

    @cached_property
    def requests(self) -> list[Step]:
        """With faults all of them, and else those from shortly before the playhead on."""
        first = 0 if self.faults else count_after_tick(self.run, self.now - REQUEST_TICKS)
        return [_request(self.run, seq) for seq, _ in self.events("request-made") if seq >= first]

    @cached_property
    def client(self) -> str | None:
        """The node that got the latest request."""
        return self.requests[-1].node if self.requests else None

    def arguments(self, request: Step) -> dict[str, Hashable]:
        """Of one of the requests."""
        return dict(dict(self.run.events[request.seq].more)["args"])

    @cached_property
    def working(self) -> list[str]:
        """The honest nodes that are up at the end."""
        last = {one.node: one.kind for _, one in self.events("node-crashed", "node-recovered")}
        return [one for one in self._honest if last.get(one) != "node-crashed"]

    @cached_property
    def first_tick(self) -> int:
        """With faults that of the latest request, and else that of the playhead."""
        return max(map(self.at, self.requests), default=0) if self.faults else self.now

    def seqs_since(self, tick: int) -> range:
        """The numbers of the events from that tick to the end."""
        return range(count_after_tick(self.run, tick - 1), self.end)

    def steps_since(self, tick: int) -> list[Step]:
        """The steps of honest nodes from that tick to the end."""
        seqs = self.seqs_since(tick)
        found = chain.from_iterable(_steps_at(self.run, seq) for seq in seqs)
        kept = (one for one in found if one.node in self._honest and one.seq in seqs)
        return list({(one.seq, one.deed): one for one in kept}.values())

    @cached_property
    def steps(self) -> list[Step]:
        """Those since the first tick."""
        return self.steps_since(self.first_tick)

    @cached_property
    def coming(self) -> list[Step]:
        """Those of the steps that follow the playhead."""
        return [one for one in self.steps if one.seq >= self.count]

    @cached_property
    def expected(self) -> list[Step]:
        """The decisive steps of the usual run."""
        return [one for one in self.usual.steps_since(self.first_tick) if one.is_final]

    def is_on_time(self, goal: Step) -> bool:
        """Whether this step of the usual run is also taken here, at the same tick."""
        return any(s.deed == goal.deed and self.at(s) == self.usual.at(goal) for s in self.steps)

    @cached_property
    def unusual(self) -> list[Step]:
        """The coming decisive steps with a label that the usual run does not have."""
        labels = {one.label for one in self.expected}
        return [one for one in self.coming if one.is_final and one.label not in labels]

    @cached_property
    def ended_otherwise(self) -> set[str]:
        """The nodes whose last decisive step is an unusual one that the class has seen."""
        labels = {one.label for one in self.expected}
        last = {one.node: one for one in self.steps if one.is_final}
        return {s.node for s in last.values() if s.seq < self.count and s.label not in labels}

    @cached_property
    def is_after_faults(self) -> bool:
        """Whether the playhead has left the latest fault's tick, where a hold hides verdicts."""
        return all(one.onset.tick < self.now for one in self.faults)

    @cached_property
    def goals(self) -> list[Step]:
        """The expected steps that do not recur. If some have a value, those and the requester's."""
        labels = Counter(one.deed for one in self.expected)
        kinds = Counter((one.node, kind_of_label(one.label)) for one in self.expected)
        routine = {kind for (_, kind), times in kinds.items() if times > ROUTINE_TIMES}
        rare = (one for one in self.expected if kind_of_label(one.label) not in routine)
        single = [one for one in rare if labels[one.deed] == 1]
        if not any(one.value for one in single):
            return single
        takers = Counter(kind for _, kind in kinds)
        unshared = (one for one in single if takers[kind_of_label(one.label)] == 1)
        own = [one for one in unshared if one.node == self.client]
        return [one for one in single if one.value or one in own]

    @cached_property
    def open_goals(self) -> list[Step]:
        """Those that the class has not seen."""
        seen = ((goal, s) for goal in self.goals for s in self.like(goal) if s.seq < self.count)
        done = {goal for goal, one in seen if one.node == goal.node or self.is_anyones(goal)}
        # `steps` has none of a traitor, not even those from before it turned.
        of_traitors = (one for one in self.goals if one.node not in self._honest)
        done |= {one for one in of_traitors if self.usual.at(one) < self.now}
        return [one for one in self.goals if one not in done]

    def like(self, goal: Step) -> list[Step]:
        """The steps of any node that have the goal's label, or make its value final instead."""
        usual = {one.label for one in self.expected} - {goal.label}
        final = (one for one in self.steps if one.is_final and one.label not in usual)
        return [one for one in final if one.includes(goal) or one.value == goal.value != ""]

    def is_unshared(self, goal: Step) -> bool:
        """Whether only one node usually takes the step."""
        return sum(one.label == goal.label for one in self.goals) == 1

    def is_anyones(self, goal: Step) -> bool:
        """Whether a peer may take the step instead, as the next leader may commit an entry."""
        run = self.usual.run
        seqs = range(goal.seq, -1, -1)
        besides = (run.beside(seq) for seq in seqs if run.events[seq].node == goal.node)
        lasts = next((one["status"]["lasts"] for one in besides if one.get("status")), None)
        is_single = bool(goal.value) and self.is_unshared(goal)
        return is_single and (lasts == Lasting.HOLDING or not in_plural(goal.label))

    def misses(self, goal: Step, instead: list[Step]) -> bool:
        """Whether a goal without a like step is surely not reached. A node may also get there
        under another label, as when it catches up, takes two steps at once or gets an office.
        """
        if not self.is_anyones(goal):
            seqs = self.seqs_since(self.first_tick)
            if goal.node not in {one.node for one in self.run.events[seqs.start :] if one.state}:
                return self.is_settled
            if any(one.node == goal.node for one in self.offices(seqs)):
                return False
        real = self.final_state(goal.node)
        usual = self.usual.final_state(goal.node)
        fields = dict(self.usual.run.events[goal.seq].state)
        may_have = self.is_anyones(goal) or all(real.get(name) == usual[name] for name in fields)
        is_similar = any(goal.label.partition(" ")[0] in one.label for one in instead)
        is_answered = goal.node == self.client and bool(instead) and not self.problem
        is_stopped = bool(self.problem and not instead)
        return self.is_settled and (is_stopped or not (may_have or is_similar or is_answered))

    def final_state(self, node: str) -> dict[str, Hashable]:
        """The node's fields at the end."""
        own = (one for one in self.run.events[: self.end] if one.node == node)
        return dict(field for one in own for field in one.state)

    @cached_property
    def decisions(self) -> dict[str, tuple[Hashable, int]]:
        """The last decision of each node since the first tick, with its event."""
        found = {}
        for seq in self.seqs_since(self.first_tick):
            event = self.run.events[seq]
            if (value := dict(event.state).get("decision")) not in BLANK:
                found[str(event.node)] = value, seq
        return found

    @cached_property
    def verdicts(self) -> dict[str, int]:
        """The event of the last verdict on each property."""
        events = self.events("property-violated", "property-satisfied", "property-pending")
        return {dict(one.more)["property"]: seq for seq, one in events}

    def offices(self, seqs: range) -> list[Step]:
        """The holdings that are offices, such as “leader”."""

        def status_of(step: Step) -> Status:
            declared = self.run.beside(step.seq)["status"].get("office")
            return Status(step.value, lasts=Lasting.HOLDING, office=declared)

        return [one for one in self.holdings(seqs) if is_office(status_of(one))]

    def holdings(self, seqs: range) -> list[Step]:
        """The steps in which a node takes a status that others may want, which is their value."""
        found = []
        for seq in seqs:
            event = self.run.events[seq]
            status = self.run.beside(seq).get("status")
            if status and status["lasts"] == Lasting.HOLDING and status["since"] == event.at:
                name = status["name"]
                found.append(Step(seq, str(event.node), f"becomes {name}", name))
        return found

    def holders(self, value: str, count: int) -> dict[object, int]:
        """The rows of state views that have the value after `count` events, and since which."""
        rows = (row for view in self.run.views_at(count - 1).values() for row in view.rows.values())
        cells = ((r.key, c) for r in rows for c in r.cells.values() if c.text == value != "")
        return {key: cell.wrote or 0 for key, cell in cells if cell.state in (HELD, FINAL)}

    def latest(self, key: str, count: int | None = None) -> tuple[int, Any]:
        """The annotation that is in force after `count` events or at the end, with its event."""
        besides = ((seq, self.run.beside(seq)) for seq in reversed(range(count or self.end)))
        return next(((seq, one[key]) for seq, one in besides if key in one), (0, None))

    @cached_property
    def situation(self) -> str:
        """The protocol's sentence at the end."""
        situation = self.latest("situation")[1]
        return situation["text"] if situation else ""

    @cached_property
    def word(self) -> str:
        """The kind of problem at the end, if there is one: “Stuck”."""
        situation = self.latest("situation")[1]
        return situation["word"] if situation else ""

    @property
    def problem(self) -> str:
        """The situation at the end, if it is a problem."""
        return self.situation if self.word else ""


def looking_ahead(run: Run, count: int, replays: Replays) -> Work[Outlook]:
    """The outlook with its usual run and its account. It uses the `replays`, and adds its own."""
    yield from simulating(run)
    ahead = Outlook(run, count)
    yield from annotating(run, ahead.end)
    ahead.usual = (yield from _usual(ahead, replays)) if ahead.faults else ahead
    if ahead.faults:
        ahead.account = yield from explaining(run, ahead.end, ahead.last_tick)
    return ahead


def _usual(ahead: Outlook, replays: Replays) -> Work[Outlook]:
    """The run without the faults since the latest request, or with as few more left out as
    it takes to end well. An earlier fault may have chosen the node that got the request.
    """
    scenario = ahead.run.scenario
    earlier = sum(one.onset.tick < ahead.first_tick for one in ahead.faults[:-1])
    for kept in range(earlier, -1, -1)[:REPLAYS_MAX]:
        removed = {str(part) for one in ahead.faults[kept:] for part in one.parts}
        rest = [one for one in scenario.do if str(one) not in removed]
        faults = frozenset(str(one) for one in rest if not isinstance(one, do.Request))
        run, _ = replays.get(faults, ahead.run).branch(scenario.doing(rest))
        replays[faults] = run
        yield from simulating(run)
        found = Outlook(run, count_after_tick(run, ahead.now))
        yield from annotating(run, found.end)
        if not found.problem:
            break
    return found


def _request(run: Run, seq: int) -> Step:
    """In its protocol's words, if they are one plain clause; else by the request's title."""
    news = run.beside(seq)
    node = run.events[seq].node or ""
    details = dict(run.events[seq].more)
    marks = (one for one in news.get("marks", ()) if one["seq"] == seq and one["state"] == FINAL)
    label = next(filter(in_plural, (*(one["label"] for one in marks), news.get("note") or "")), "")
    if " " in label and "," not in label:
        return Step(seq, node, label)
    title = request_label(run.scenario.protocol.places, node, details["request"])
    values = "".join(f" “{value}”" for value in details["args"].values())
    if label and "," not in label:
        return Step(seq, node, label + values)
    general = f"is told to {title[:1].lower()}{title[1:]}"
    return Step(seq, node, f"{general}:{values}" if values else general)


def _steps_at(run: Run, seq: int) -> Iterator[Step]:
    """A state view may label an earlier event. Requests are the user's steps, and are left out."""
    news = run.beside(seq)
    for mark in news.get("marks", ()):
        event = run.events[mark["seq"]]
        if mark["label"] and event.node and event.kind != "request-made":
            yield Step(mark["seq"], event.node, mark["label"], mark["text"], mark["state"] == FINAL)
    if news.get("note") and run.events[seq].kind != "request-made":
        yield Step(seq, run.events[seq].node or "", news["note"])
