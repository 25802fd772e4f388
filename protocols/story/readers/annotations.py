"""What the page shows beside an event, and what can be derived from the events before it.

That is the node's status and what it waits for, if they have changed, the look of an arrow, the
words at the lifeline, a key moment, the situation, the faults, “Try this”, the buttons, the
requests that a node would ignore, the changes of the state views, the earlier event that a reason
refers to, where quiet ticks begin and end, and for a violation the events and the cells that
contradict each other, and who is guilty, the messages that a twin withholds, the named lies that
are possible, and the properties that are not judged. It is computed on demand and is no part of the
event.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Container, Iterator, Mapping, Sequence
from functools import partial
from itertools import takewhile
from typing import Any, Final, Self

from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.diagram import DeclaredPhases, Phase
from protocols.kernel.authoring.evidence import DeclaredEvidence
from protocols.kernel.authoring.free_play import FreePlay, free_play_of
from protocols.kernel.authoring.message import Message, Sending, instance_of
from protocols.kernel.authoring.node import Node, Reason
from protocols.kernel.authoring.node_status import Status, Waits
from protocols.kernel.authoring.property import Violation
from protocols.kernel.authoring.state_view import HELD, MISSING, StateView
from protocols.kernel.common.event_kinds import HANDLED, SENT_OR_WITHHELD, TIMER_EFFECTS
from protocols.kernel.common.pauses import pause
from protocols.kernel.common.twins import identity, is_second_copy
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.common.wording import quoted
from protocols.kernel.execution.lie_step import NO_MESSAGE
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.simulation.event import Event, channel_of, lie_named
from protocols.kernel.simulation.world_state import Onset
from protocols.story.facts.account import Step
from protocols.story.facts.guesses import DIGITS, in_plural, nodes_in, shape_of
from protocols.story.facts.violations import is_only_pending
from protocols.story.readers import journal
from protocols.story.readers.guilt import GuiltReader
from protocols.story.readers.lie_offers import LieOffers
from protocols.story.readers.moments import EventMoments, is_by_user, present_faults
from protocols.story.readers.network_views import Moments
from protocols.story.readers.premises import Premises, PremisesAhead, Unjudged
from protocols.story.readers.quiet import QuietTicks
from protocols.story.readers.quorums import quorum_json
from protocols.story.readers.request_button import FurtherButtons, request_button
from protocols.story.readers.request_trials import RequestTrials
from protocols.story.readers.situation import SituationReader
from protocols.story.readers.step_labels import StepLabels
from protocols.story.readers.steps import handled_message, held_by, step_of
from protocols.story.readers.tries import Tries
from protocols.story.readers.unsent_requests import UnsentRequests
from protocols.story.readers.view_changes import ViewChanges
from protocols.story.readers.wait_ends import WaitEnds
from protocols.story.words.labels import NOT_SENT_IF_HONEST, instead_of
from protocols.views.default_view import views_of
from protocols.views.palette import Palette
from protocols.views.past import ROUTINE, Past, Replay
from protocols.views.tracker import ViewTracker
from protocols.views.view_state import MarkedCell, ViewState

CHECKPOINT_EVENTS: Final = 512
ARROWS_MAX: Final = 256
"""looks of arrows in the cache of one run"""
REPEATED: Final = HANDLED | TIMER_EFFECTS | {"message-sent"}
Shown = dict[str, Any]
NOTHING: Final[Shown] = {"waits": None, "status": None}


class Annotations:
    """Reads the events of one run, from the first one to the last that was asked for.

    In a live run, events below `first_laid_out` that have yet to be read say only that they change
    a state view, and not how. Nothing else depends on that.
    """

    def __init__(
        self,
        machine: StateMachine,
        events: Sequence[Event],
        replay: Replay | None = None,
        *,
        delay_min: int = 1,
        delay_max: int = 0,
        seed: int = 1,
        effective: Mapping[str, Onset] | None = None,
        moved: Container[str | None] = (),
    ) -> None:
        """`events` and `effective`, as in World, may still grow. For `replay`, which a live run
        has, see Past. `delay_min` is the network's shortest delay, and `delay_max` its longest, by
        default the protocol's. `moved` names the messages that are delayed, which their events do
        not show.
        """
        delay_max = delay_max or machine.protocol.network.hi
        self._first_reader = partial(
            _Reader, machine, seed, is_live=bool(replay), delay_min=delay_min, delay_max=delay_max
        )
        self._effective = {} if effective is None else effective
        self._moved = moved
        self.journal: list[journal.Entry] = []  # of the events that have been read
        self.named: list[journal.Named] = []
        self.first_laid_out = 0
        self._replay = replay
        self._events = events
        self._news: list[Shown] = []
        self._reader: _Reader | None = None
        self._machine = machine
        self._ahead: PremisesAhead | None = None
        self._checkpoints: dict[int, _Reader] = {}  # by the number of events that they have read

    def beside(self, number: int) -> Shown:
        """The annotations of the event with that number. The caller must not change them."""
        news, events = self._news, self._events
        if not 0 <= number < len(events):
            number = range(len(events))[number]
        while (count := len(news)) <= number:
            pause()
            reader = self._reader or self._reader_after(count)
            self._reader = None  # if reading raises, the next call starts from a checkpoint
            # A client gets the whole views with the first event that is laid out.
            if count and (count % CHECKPOINT_EVENTS == 0 or count == self.first_laid_out):
                self._checkpoints[count] = reader.copy()
            news.append(reader.read(events, count, omits=count < self.first_laid_out))
            self._reader = reader
            if reader.entries:
                self.journal += reader.entries
            if reader.named and reader.named.seq == count:
                self.named.append(reader.named)
        return news[number]

    def unjudged_after(self, count: int) -> Unjudged:
        """After all events, or after one that satisfies a property. It annotates no event."""
        known = len(self._news)
        if count < known:
            return dict(self._news[count - 1].get("unjudged", {}))
        if count == known and self._reader:
            return self._reader.premises.unjudged
        ahead, self._ahead = self._ahead, None  # if reading raises, the next call starts anew
        if ahead is None or not known <= ahead.count <= count:
            start = max((at for at in self._checkpoints if at <= count), default=0)
            first = self._checkpoints[start].premises if start else None
            ahead = PremisesAhead(first or Premises(Moments(Past(self._machine))), start)
        found = ahead.unjudged_after(self._events, count)
        self._ahead = ahead
        return found

    def views_at(self, number: int) -> dict[str, ViewState]:
        """The views that are shown after the event with that number, by their ids."""
        count = range(len(self._events))[number] + 1
        current = self._reader if count == len(self._news) else None
        views = (current or self._reader_after(count)).views
        return {one.id: one.state for one in views if one.state}

    def laid_out(self, start: int, stop: int) -> Iterator[Shown]:
        """What each of these events changes in the views. The first one has them whole."""
        if start >= stop:
            return
        reader = self._reader_after(start + 1)
        yield {one.id: one.whole() for one in reader.views}
        for number in range(start + 1, stop):
            yield reader.read(self._events, number, omits=False).get("views", {})

    def adopt(self, other: Annotations, count: int) -> None:
        """Takes over what another run knows about the first `count` events, which both share."""
        self._news, self.first_laid_out = other._news[:count], other.first_laid_out
        self.journal = other.journal[: bisect_left(other.journal, count, key=lambda one: one.seq)]
        self.named = [one for one in other.named if one.seq < count]
        self._checkpoints = {at: one for at, one in other._checkpoints.items() if at <= count}

    def checkpoint(self) -> None:
        """Lets a branch go on after the last annotated event without reading an earlier one."""
        count = len(self._news)
        self._checkpoints[count] = (self._reader or self._reader_after(count)).copy()

    def situation_after(self, count: int) -> SituationReader:
        """That of the checkpoint after so many events. The caller must not change it."""
        return self._checkpoints[count].situation

    def forget(self, start: int, stop: int, kept: Container[int]) -> None:
        """Frees the annotations of these events, and the checkpoints that no one needs."""
        self._news[start:stop] = [NOTHING] * (stop - start)
        self._checkpoints = {
            at: one
            for at, one in self._checkpoints.items()
            if at in kept or at == self.first_laid_out >= stop
        }

    def _reader_after(self, count: int) -> _Reader:
        start = max((at for at in self._checkpoints if at <= count), default=0)
        reader = self._checkpoints[start].copy() if start else self._first_reader()
        reader.follow(self._replay, self._effective, self._moved)
        for number in range(start, count):
            pause()
            reader.read(self._events, number, omits=True)
        return reader


class _Reader:
    """Annotates one event after the other."""

    def __init__(
        self, machine: StateMachine, seed: int, *, is_live: bool, delay_min: int, delay_max: int
    ) -> None:
        protocol = machine.protocol
        self._past = Past(machine)
        self._is_live = is_live
        self._moments = Moments(self._past, (delay_min, delay_max))
        self.situation = SituationReader(self._moments, is_live=is_live)
        self.premises = Premises(self._moments)
        self._event_moments = EventMoments(protocol, is_live=is_live)
        self.entries: tuple[journal.Entry, ...] = ()  # of the last event
        self._shown: tuple[object, ...] = (None, None)  # the journal's question and button
        self.named: journal.Named | None = None  # the latest
        self._subjects: tuple[object, frozenset[str]] = (None, frozenset())  # of a problem, so far
        self._hit = frozenset[object]()  # the channels in the journal, since the latest fault
        self._in_flight: dict[str | None, Shown] = {}  # the arrows, by their messages
        self._moved: Container[str | None] = ()
        # The latest message of each kind from a twin to a node, until the other copy withholds it.
        self._from_twins: dict[tuple[str, str, str], Event] = {}
        self._survived = ""
        self._effective: Mapping[str, Onset] = {}
        self._tries = Tries(self._moments) if is_live else None
        self._noun = (free_play_of(type(protocol)) or FreePlay()).instance
        self._instance = 1  # the latest of which a message was sent
        self._now = dict.fromkeys(machine.places, NOTHING)
        self._button = request_button(protocol)
        trials = RequestTrials(protocol)
        self._further = FurtherButtons(protocol, trials) or None
        self._trials = trials if is_live else None
        self._ignored: dict[str, Shown] = {}  # by node
        has_lies = any(machine.lies.values())
        self._lies = LieOffers(self._past, seed, is_live=is_live) if has_lies else None
        self._labels = StepLabels(type(protocol))
        self._unsent = UnsentRequests()
        self._wait_ends = WaitEnds(has_liveness=bool(self._moments.pending))
        self._quiet = QuietTicks(machine, delay_max, is_live=is_live)
        self._phases = declared_in(type(protocol), DeclaredPhases)
        evidence = declared_in(type(protocol), DeclaredEvidence)
        self._guilt = GuiltReader(evidence, self._past) if evidence else None
        self._may_repeat = any(
            hasattr(one.seat.role, "_only_repeats") for one in machine.places.values()
        )
        self._delivery: Event | None = None
        self._arrows: dict[tuple[Message, str, str, Message | None, bool], Shown] = {}
        # Where colour has no other meaning, it tells the kinds of message apart.
        self._by_kind = all(
            not k.tint and k.drawn_as is Message.drawn_as for k in protocol.messages
        )
        self.views = [
            self._view(view, node)
            for view in views_of(type(protocol))
            for node in _subjects(machine, view.per)
        ]

    def copy(self) -> Self:
        made = shallow_copy(self)
        made._past, made._now, made._arrows = self._past.copy(), dict(self._now), {}
        made._moments = self._moments.copy(made._past)
        made.situation = self.situation.copy(made._moments)
        made.premises = self.premises.copy(made._moments)
        made._event_moments, made._quiet = shallow_copy(self._event_moments), self._quiet.copy()
        made._in_flight, made._from_twins = dict(self._in_flight), dict(self._from_twins)
        made._tries = self._tries and self._tries.copy(made._moments)
        made._guilt = self._guilt and self._guilt.copy(made._past)
        made._button = self._button.copy() if self._button else None
        made._further = self._further and self._further.copy()
        made._lies = self._lies and self._lies.copy(made._past)
        made._ignored, made._unsent = dict(self._ignored), shallow_copy(self._unsent)
        made._wait_ends = shallow_copy(self._wait_ends)
        made.views = [view.copy(made._past) for view in self.views]
        return made

    def follow(
        self, replay: Replay | None, effective: Mapping[str, Onset], moved: Container[str | None]
    ) -> None:
        """A checkpoint may come from another run with the same beginning."""
        self._past.replay, self._effective, self._moved = replay, effective, moved

    def read(self, events: Sequence[Event], number: int, *, omits: bool) -> Shown:
        """Most events of a long run change no field and have no words. Few readers need those."""
        event, past = events[number], self._past
        kind, self.entries = event.kind, ()
        if event.node in past.traitors:
            self._unsent.read(event)
        is_special = event.state or event.honest or past.twins or type(event.why) is not str
        if is_special or kind not in REPEATED:
            return self._read_fully(events, number, omits=omits)
        news: Shown = {}
        if kind == "message-sent":
            arrow = news["arrow"] = self._arrow(event)
            self._follow_message(event, number, arrow)
            if self._lies:
                news |= self._lies.of_message(event)
        elif kind in HANDLED and (label := self._labels.of_idle_step(past, event)) is not None:
            if label != "" or kind != "timer-fired":
                return self._read_fully(events, number, omits=omits)
            news["note"] = ""
        elif kind == "message-delivered":
            self._delivery = event
            del self._in_flight[event.message]
        elif event.countdown:
            news["countdown"] = _countdown(*event.countdown)
        if past.read_message(event) and any(v.tracker.reads_message(event) for v in self.views):
            self._add_views(news, events, number, omits=omits)
        return self._completed(news, events, number, None)

    def _read_fully(self, events: Sequence[Event], number: int, *, omits: bool) -> Shown:
        event = events[number]
        kind, node = event.kind, event.node
        before = self._past.states[node] if node and self._labels.concerns(event) else None
        held = held_by(self._past, node) if before is not None or event.state else None
        news = self._changes(event)
        if before is not None:
            news |= self._labels.read(self._past, before, event, number)
            news |= self._labels.quorum(self._past, before, event)
        if event.countdown:
            news["countdown"] = _countdown(*event.countdown)
        if kind == "message-delivered":
            self._delivery = event
        elif kind == "message-duplicated":
            original = next(events[at] for at in range(number, -1, -1) if events[at].kind != kind)
            news["arrow"] = self._arrow(original)
        elif kind in SENT_OR_WITHHELD:
            news["arrow"] = self._arrow(event)
            news |= self._of_lie(event, news["arrow"]["label"])
        elif kind == "property-violated":
            news["between"] = contradicting(self._past.machine, events, number)
        if self._past.twins:
            self._add_withheld(news, events, number)
        if isinstance(event.why, Reason) and node:
            cause = _last_change(events, number, node, event.why.field)
            news |= {"recalls": cause} if cause else {}
        step = None if held is None or not news else step_of(self._past, event, number, news, held)
        self._add_story(news, event, number, step)
        news |= self._unsent.explained(news, event, self._past.titles)  # not for the account
        if node or not is_only_pending(self._past.machine.protocol, event, is_live=self._is_live):
            self._add_views(news, events, number, omits=omits)
        return self._completed(news, events, number, step)

    def _of_lie(self, event: Event, label: str) -> Shown:
        """Says of a lie what an honest node would have sent, and of another message a possible lie.

        Only a named lie has an `honest_label`.
        """
        said, honest = event.body, event.honest
        if said is None or honest is None:
            return self._lies.of_message(event) if self._lies else {}
        if honest is NO_MESSAGE:
            return {"instead": NOT_SENT_IF_HONEST}
        cause = handled_message(event, self._delivery)
        sending = Sending(*channel_of(event), cause, self._past.titles.__getitem__)
        arrow = honest.drawn_as(sending)
        if arrow.quiet:  # such a label may only say that the message is routine
            arrow = honest.drawn_as(sending._replace(is_lie=True))
        honest_label = str(arrow.label or honest.kind)
        news = {"instead": instead_of(said, honest, label or said.kind, honest_label)}
        return news | {"honest_label": honest_label} if lie_named(event) else news

    def _completed(
        self, news: Shown, events: Sequence[Event], number: int, step: Step | None
    ) -> Shown:
        event = events[number]
        if quiet := self._quiet.read(event, news, step):
            news.update(quiet)
        if self._noun or not self._moments.skip(event):
            self._add_situation(news, events, number)
            problem = self.situation.problem
            if served := self._wait_ends.read(event, number, news, problem, self._moments):
                self.entries += (served,)
        if self.premises.read(events, number):
            news["unjudged"] = self.premises.unjudged
        guilt = self._guilt and self._guilt.read(events, number)
        return news | {"guilt": guilt} if guilt else news

    def _add_withheld(self, news: Shown, events: Sequence[Event], number: int) -> None:
        """A message that the twin's other copy has sent is not missing, so it is left out."""
        event = events[number]
        twin = identity(event.node or "")
        if event.kind == "message-sent" and event.body is not None and twin in self._past.twins:
            self._from_twins[*channel_of(event), event.body.kind] = event
        for receiver, message in event.withheld:
            sent = self._from_twins.pop((twin, receiver, message.kind), None)
            if sent and sent.body == message and sent.node != event.node:
                continue
            unsent = event._replace(
                sender=event.node, receiver=receiver, body=message, cause=event.name
            )
            arrow = self._arrow(unsent)
            news.setdefault("withheld", []).append({"to": receiver, "arrow": arrow})
            if not _is_sent_in_same_tick(unsent, events, number):
                missing = Event(event.at, "message-withheld", twin, None, twin, receiver)
                self._note_hit(missing._replace(honest=message), number, arrow, is_single=False)

    def _add_story(self, news: Shown, event: Event, number: int, step: Step | None) -> None:
        """Before the views add their marks: key moments must not depend on views."""
        if step or event.by or event.kind not in ROUTINE:
            if moment := self._event_moments.read(event, step):
                news["moment"] = moment
            if is_by_user(event):
                self._hit = self._hit if event.kind == "request-made" else frozenset()
                protocol, now = self._past.machine.protocol, Onset(number, event.at)
                self._add_survived(news, present_faults(protocol, self._effective, now))
        if event.message:
            self._follow_message(event, number, news.get("arrow"))

    def _add_survived(self, news: Shown, sentence: str) -> None:
        if sentence != self._survived:
            news["survived"] = self._survived = sentence

    def _follow_message(self, event: Event, number: int, sent: Shown | None) -> None:
        arrow = sent or self._in_flight.pop(event.message)
        if sent and event.body is not None:
            self._in_flight[event.message] = sent
        is_single = event.message in self._moved if sent else event.by == "you"
        traffic, is_paused = self._moments.traffic, event.receiver in self._past.paused
        is_held = traffic.held and channel_of(event) in traffic.held
        waits = sent and (is_paused or is_held) and channel_of(event) not in traffic.cut
        if is_single or waits or event.by or event.honest:
            self._note_hit(event, number, arrow, is_single=is_single)

    def _note_hit(self, event: Event, number: int, arrow: Shown, *, is_single: bool) -> None:
        is_quiet = arrow["weight"] == "quiet"
        lie = event.honest and lie_named(event)
        first = (event.by, lie, event.sender, event.receiver, is_quiet)
        channel = (first, (first, False) in self._hit)
        if is_single or channel not in self._hit:
            self._hit = self._hit if is_single else self._hit | {channel}
            self.entries += (journal.Hit(number, event.at, event, arrow["label"], is_quiet),)

    def _note_unusual(self, event: Event, number: int) -> None:
        self.situation.note(event)
        if event.kind == "node-crashed" and event.node and event.state:
            self.entries += (journal.Erased(number, event.at, event.node),)

    def _add_situation(self, news: Shown, events: Sequence[Event], number: int) -> None:
        event = events[number]
        kind, moments = event.kind, self._moments
        if event.by or kind not in ROUTINE:
            self._note_unusual(event, number)
        if kind == "request-made" and self._tries:
            self._tries.note(event)
        if self._noun and event.body is not None and instance_of(event.body) > self._instance:
            self._instance = instance_of(event.body)
            news["instance"] = f"{self._noun} {self._instance}"
            moments.outdate()
        if not moments.read(events, number) and number:
            return
        self.premises.note_moment()
        if situation := self.situation.read(events, number):
            news["situation"] = situation
            self._note_situation(situation, number, event.at)
            self._note_subjects(number, event.at)
        if self._tries:
            instance = self._noun and f"{self._noun} {self._instance}"
            if saved := self._tries.follow(self._effective, number, self.situation.shown):
                self._add_survived(news, saved)
                self.entries += (journal.Saved(number, event.at, saved),)
            if tries := self._tries.read(instance):
                news["tries"] = tries

    def _note_situation(self, situation: Shown, number: int, tick: int) -> None:
        question, way_out = shown = self.situation.question, situation["way_out"]
        if shown != self._shown:
            self._shown = shown
            self.entries += (journal.Shown(number, tick, question, situation["text"], way_out),)

    def _note_subjects(self, number: int, tick: int) -> None:
        problem, subjects = self.situation.problem, frozenset(self.situation.subjects)
        name, known = self._subjects
        if name != (problem and problem.name):
            self._subjects = problem and problem.name, subjects
        elif new := subjects - known:
            self._subjects = name, known | new
            self.named = journal.Named(number, tick, tuple(sorted(new)))

    def _add_views(self, news: Shown, events: Sequence[Event], number: int, *, omits: bool) -> None:
        if self._past.twins and events[number].kind == "node-started":
            self._copy_views(events[number].node or "")
        for view in self.views:
            if found := view.read(number, events[number], omits=omits and self._is_live):
                change, cells = found
                if change:
                    news.setdefault("views", {})[view.id] = change
                if cells and (marks := list(_marks(cells, events, number))):
                    news.setdefault("marks", []).extend(marks)

    def _view(self, declared: StateView, node: str | None) -> ViewChanges:
        return ViewChanges(ViewTracker(declared, node, self._past), is_live=self._is_live)

    def _copy_views(self, node: str) -> None:
        """A second copy gets the views that each node of its role has."""
        if is_second_copy(node):
            own = [one.tracker.declared for one in self.views if one.tracker.node == identity(node)]
            self.views += [self._view(one, node) for one in own]

    def _changes(self, event: Event) -> Shown:
        """What has changed of the event's node, and of the buttons for the usual requests."""
        self._past.read(event)
        changed = event.state or event.kind in ("node-started", "node-crashed", "node-recovered")
        news = self._node_news(event.node, event.at) if event.node and changed else {}
        if self._trials and event.node and changed:
            ignored = self._trials.ignored_by(event.node, self._past.states[event.node])
            if ignored != self._ignored.get(event.node, {}):
                news["ignored"] = self._ignored[event.node] = ignored
        if button := self._button and self._button.read(event, self._past):
            news["button"] = button
        if further := self._further and self._further.read(event, self._past):
            news["further_buttons"] = further
        return news | self._lies.of_step(event, news) if self._lies else news

    def _node_news(self, node: str, now: int) -> Shown:
        past, old = self._past, self._now.get(node, NOTHING)
        stated = (past.waits, past.statuses[node])
        if stated == old.get("stated"):
            return {}
        new = self._now[node] = {
            "stated": stated,
            "waits": _waiting(past.waits, old["waits"], now, past.titles),
            "status": _status(past.statuses[node], old["status"], now, past.palette),
        }
        return {key: new[key] for key in NOTHING if new[key] != old[key]}

    def _arrow(self, event: Event) -> Shown:
        message, cause = event.body or event.honest, handled_message(event, self._delivery)
        assert message is not None
        is_lie = bool(event.body and event.honest)
        key = (message, event.sender or "", event.receiver or "", cause, is_lie)
        shown = self._arrows.get(key)
        if shown is None:
            if len(self._arrows) >= ARROWS_MAX:
                self._arrows.clear()
            sending = Sending(*channel_of(event), cause, self._past.titles.__getitem__, is_lie)
            arrow = message.drawn_as(sending)
            colour = str(arrow.colour or (message.kind if self._by_kind else ""))
            colour = self._past.palette.name_of(colour)
            shown = self._arrows[key] = {
                "label": str(arrow.label),
                "colour": colour,
                "hue": self._past.palette[colour],
                "weight": "quiet" if arrow.quiet else "reply" if arrow.reply else "request",
            }
            protocol = self._past.machine.protocol
            if phase := self._phases and self._phases.phase_of(protocol, message, sending):
                shown["phase"] = _phase(phase, self._past.palette)
        if self._may_repeat and not event.honest and self._past.is_repetition(event):
            return {key: shown[key] for key in shown if key != "phase"} | {"weight": "quiet"}
        return shown | {"weight": "reply"} if event.honest and shown["weight"] == "quiet" else shown


def _is_sent_in_same_tick(unsent: Event, events: Sequence[Event], number: int) -> bool:
    later = (events[at] for at in range(number + 1, len(events)))
    sent = (o for o in takewhile(lambda o: o.at == unsent.at, later) if o.kind == "message-sent")
    return any((channel_of(one), one.body) == (channel_of(unsent), unsent.body) for one in sent)


def _countdown(deadline: int, longest: int) -> Shown:
    return {"deadline": deadline, "longest": longest}


def _phase(phase: object, palette: Palette) -> Shown:
    if not isinstance(phase, Phase):
        raise TypeError(f"@message_phase returns a Phase or None, not {quoted(phase)}")
    words = {"name": str(phase.name), "detail": str(phase.detail)}
    return words | {"hue": palette[str(phase.colour)], "replaces_label": bool(phase.replaces_label)}


def _subjects(machine: StateMachine, role: type[Node[Any]] | None) -> list[str | None]:
    if role is None:
        return [None]
    return [node for node, place in machine.places.items() if issubclass(place.seat.role, role)]


def _marks(cells: Sequence[MarkedCell], events: Sequence[Event], number: int) -> Iterator[Shown]:
    """Puts each cell on a lifeline, at the step that did what its words say.

    Of a forgotten event it reads only what a long run keeps: its node, and a field's last change.
    """
    for cell, subject, is_fact in cells:
        seq = cell.wrote if cell.final is None else cell.final
        look = {"text": cell.text, "hue": cell.hue, "state": str(cell.state)}
        if subject:
            node, _, field = subject.partition(".")
            seq = _number_of_last_change(events, number, node, field)
            if seq not in (cell.wrote, cell.final):  # an older value would look like this step's
                look = {"text": "", "hue": None, "state": str(HELD)}
        elif cell.state == MISSING:  # no step has made what is missing
            continue
        if seq is not None and cell.note and events[seq].node is not None:
            words = {"label": cell.note, "plural": in_plural(cell.note)}
            is_apart = cell.broken and not subject and cell.wrote not in (None, seq)
            wrote = {"wrote": cell.wrote} if is_apart else {}
            fact = {"is_fact": True} if is_fact else {}
            yield {"seq": seq, **look, **words, **wrote, **fact, "broken": cell.broken}


def _number_of_last_change(
    events: Sequence[Event], number: int, node: str, field: str
) -> int | None:
    name = _last_change(events, number, node, field)
    changes = (at for at in range(number - 1, -1, -1) if events[at].state)
    return next((at for at in changes if events[at].name == name), None) if name else None


def _waiting(
    found: Waits | None, old: Shown | None, now: int, titles: Mapping[str, str]
) -> Shown | None:
    """The wait as JSON; it is the same wait while only the numbers in its text change."""
    if found is None:
        return None
    goes_on = old is not None and shape_of(DIGITS, old["what"]) == shape_of(DIGITS, found.what)
    since = old["since"] if old is not None and goes_on else now
    shown = {"what": found.what, "of": list(found.of), "since": since}
    if found.quorum is None:
        return shown
    return shown | {"quorum": quorum_json(found.quorum, titles, is_awaited=True)}


def _status(found: Status | None, old: Shown | None, now: int, palette: Palette) -> Shown | None:
    """The status as JSON; it is the same one while only its detail and its reason change."""
    if found is None:
        return None
    shown = {**found._asdict(), "lasts": str(found.lasts or ""), "hue": palette[found.colour]}
    shown["colour"] = palette.name_of(found.colour)
    if found.office is None:
        del shown["office"]
    goes_on = old is not None and all(old[key] == shown[key] for key in ("name", "lasts"))
    return {**shown, "since": old["since"] if old is not None and goes_on else now}


def contradicting(machine: StateMachine, events: Sequence[Event], number: int) -> list[str]:
    """The names of the events that contradict each other in a violation.

    For each node, or field of a node, that the property names: the last event that changed it. A
    field with its initial value has no such event. If the property names none, these are the nodes
    that its sentence names, otherwise those that changed in its tick.
    """
    reason = dict(events[number].more).get("reason", "")
    named = reason.subjects if isinstance(reason, Violation) else ()
    titles = {node: place.seat.title for node, place in machine.places.items()}
    subjects = named or nodes_in(titles, reason) or _changed(events, number)
    parts = (subject.partition(".") for subject in subjects)
    names = (_last_change(events, number, node, field) for node, _, field in parts)
    return list(dict.fromkeys(name for name in names if name is not None))


def _changed(events: Sequence[Event], number: int) -> tuple[str, ...]:
    at = events[number].at
    found: dict[str, None] = {}
    while number >= 0 and events[number].at == at:
        event = events[number]
        if event.node is not None and event.state:
            found[event.node] = None
        number -= 1
    return tuple(found)


def _last_change(events: Sequence[Event], number: int, node: str, field: str) -> str | None:
    for at in range(number - 1, -1, -1):
        event = events[at]
        if event.node != node or (field and event.kind == "node-started"):
            continue
        if any(field in ("", changed) for changed, _ in event.state):
            return event.name
    return None
