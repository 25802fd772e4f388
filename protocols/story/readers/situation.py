"""The situation after each step of a run: the protocol's own, the general one, or a violation.

playground/runs/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any, Final, NamedTuple, Self

from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.network_view import NetworkView
from protocols.kernel.authoring.property import Nature, Property, Violation
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.situation import WORDS, DeclaredSituation, Problem, Prompt, WayOut
from protocols.kernel.authoring.state_warning import state_warning
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import Interrupted, ProtocolMistake, Refused
from protocols.kernel.common.event_kinds import FAULTS, REPAIRS
from protocols.kernel.common.sentences import as_far_as_fits, without_remark
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.common.wording import quoted
from protocols.kernel.execution.liar_verdicts import among_honest_nodes
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.validation import legal
from protocols.kernel.simulation.event import Event
from protocols.story.facts.periods import periods
from protocols.story.facts.violations import violated_later_in_tick
from protocols.story.readers.delivery_trial import (
    is_stuck_after_heal,
    message_on_its_way,
    with_all_repaired,
)
from protocols.story.readers.display_mistakes import raised_in, stop_json
from protocols.story.readers.general_situation import Verdict, general_situation
from protocols.story.readers.muted import muted
from protocols.story.readers.network_views import Moments
from protocols.story.readers.twin_sentences import Stated
from protocols.story.readers.twin_situation import Outlook, twin_situation

Json = dict[str, Any]
STARTING: Final = "The nodes start."
NETWORK_KEYS: Final = ("net", "loss", "fifo")
ACTIONS: Final = frozenset({"request-made", "node-recovered", "network-healed"})
"""what a user does to make a system work again"""
TOLERANCE_TICKS: Final = 40
"""by which a problem may come earlier or later, and is still the same one"""


class ProblemKey(NamedTuple):
    """What makes a problem the same in another run. Its sentence does not count.

    `broken` has the violated properties; the first is the one that the sentence is about.
    """

    word: str
    kind: tuple[str, ...]
    broken: tuple[str, ...]

    @property
    def name(self) -> tuple[str, ...]:
        """The word, and the property or else the kind. Further violations do not change it."""
        return self.word, *(self.broken[:1] or self.kind)

    def is_among(self, others: Iterable[ProblemKey | None]) -> bool:
        """Whether one of them is this problem, perhaps at more nodes or with more violations."""
        return any(one and self._is_part_of(one) for one in others)

    def _is_part_of(self, other: ProblemKey) -> bool:
        if self.broken:
            return self.broken[0] in other.broken and set(self.kind) - {""} <= set(other.kind)
        # The same harm may be a violation in one run, and allowed in another.
        is_alike = other.word == self.word or (other.word == "Broken" and any(self.kind))
        return is_alike and set(self.kind) <= set(other.kind)


class Question(NamedTuple):
    """Asks for the causes of the problem after the event with the number `asked`, at that tick.

    `is_at_end`: the problem is a liveness property that a run has not reached by its end.
    `violated_at`: the problem is a violation of safety, whose causes are those at that tick.
    """

    asked: int
    at: int
    problem: ProblemKey
    is_at_end: bool
    violated_at: int | None


class Violated(NamedTuple):
    """A safety property, the tick and sentence with which its violation began, and its last one.

    `is_answered`: the user has made a request or repaired something since it began.
    `needs_liar`: the honest nodes alone do not violate it.
    `origin` is the tick of its causes. If it ends and returns by itself, they stay the same.
    `is_disturbed`: a fault or an action has come since that tick.
    """

    at: int
    origin: int
    first_reason: str
    reason: str
    is_over: bool = False
    is_answered: bool = False
    needs_liar: bool = False
    is_disturbed: bool = False


class SituationReader:
    """After a mistake in the protocol's method it says so, and shows the general situation.

    `problem` is what is shown now. `question` asks for its causes: anew after each fault or repair,
    and when the nodes come to rest. `subjects` are those of its sentence. `covered` is the problem
    that would be shown if the violations that are over gave way, as they do at the next request or
    repair.
    """

    def __init__(self, moments: Moments, *, is_live: bool) -> None:
        """Reads nothing yet."""
        self.problem: ProblemKey | None = None
        self.covered: ProblemKey | None = None
        self.question: Question | None = None
        self.subjects: tuple[str, ...] = ()
        self._questions: dict[ProblemKey, Question] = {}  # since the last fault or repair
        self._moments, self._is_live = moments, is_live
        self._protocol = moments.past.machine.protocol
        self._declared = declared_in(type(self._protocol), DeclaredSituation)
        self._state_warning = state_warning(self._protocol)
        self._violated: dict[str, Violated] = {}
        self._was_repaired = False  # whether the user's last change was a repair
        self._never_reached: dict[str, str] = {}  # the first liveness property, with its reason
        self._disturbances = (
            0  # faults and actions from the first fault on; random loss counts once
        )
        self._verdict, self._outlook = Verdict(), Outlook()
        self._stated: str | Problem = STARTING
        self.shown: Json = {}

    def copy(self, moments: Moments) -> Self:
        """A copy that follows a copy of the moments."""
        made = shallow_copy(self)
        made._moments, made._violated = moments, dict(self._violated)
        return made

    @property
    def moments(self) -> Moments:
        """What it follows."""
        return self._moments

    def note(self, event: Event) -> None:
        """Reads an event that may be a fault, an action or a violation."""
        is_action, is_fault = event.kind in ACTIONS, event.kind in FAULTS or event.by == "you"
        if is_fault or event.kind in REPAIRS:
            self._questions = {}
        if self._violated and (is_fault or is_action):
            disturbed = self._violated.items()
            self._violated = {name: old._replace(is_disturbed=True) for name, old in disturbed}
        if is_action:
            self._disturbances += bool(self._disturbances)
            self._was_repaired = event.kind != "request-made"
            answered = self._violated.items()
            self._violated = {name: one._replace(is_answered=True) for name, one in answered}
        elif is_fault or event.by in ("loss", "late"):
            self._disturbances += event.by != "loss" or not self._disturbances
            self._was_repaired = False
        elif event.kind == "property-violated":
            name, reason = (dict(event.more).get(key, "") for key in ("property", "reason"))
            if any(p.name == name and p.nature is Nature.SAFETY for p in self._protocol.properties):
                self._violated[name] = Violated(event.at, event.at, reason, reason)
            elif not self._is_live:
                self._never_reached = self._never_reached or {name: reason}

    def read(self, events: Sequence[Event], number: int) -> Json | None:
        """The situation after this event, if it has changed."""
        moments, stopped = self._moments, {}
        broken = self._broken() if self._violated else {}
        view = moments.moment(frozenset(broken))
        if not moments.is_starting:
            stopped = self._state(view)
            if view.paused and not broken and _word(self._stated) in ("", "Waiting"):
                self._stated = self._stuck_without_pauses() or self._stated
        stated = self._with_violations(self._stated, broken)
        if isinstance(stated, str) and events[number].kind == "run-ended" and not self._is_live:
            stated = self._at_end(stated, view, events)
        if isinstance(stated, str):
            stated = self._unreported_violation(events, number) or stated
        self._ask(stated, broken, number, is_idle=view.idle)
        self.covered = self._covered_by(broken) if broken and self._is_live else None
        self.subjects = self._subjects_of(stated, broken)
        shown = self._json(self._with_state_warning(stated)) | stopped
        if isinstance(stated, Prompt):
            shown |= {"prompt": stated.action}
        if isinstance(stated, str) and view.traitors and view.idle:
            lies = self._protocol._collusion(view)
            shown |= {"collusion": lies} if lies and not view.lost(Message) else {}
        changed, self.shown = shown != self.shown, shown
        return shown if changed else None

    def _state(self, view: NetworkView) -> Json:
        """Renews what is stated. Returns the JSON for a mistake in the protocol's method."""
        stopped = {}
        is_unexpected = view.traitors and not self._moments.past.expects_traitors
        try:
            said = self._of_both_copies(view) if is_unexpected else [self._own(view)]
        except (Exception, SystemExit) as error:
            said, stopped = [None], {"stopped": stop_json(self._mistake(error))}
        needs_trials = is_unexpected and not view.broken
        self._stated = self._general(view, said) if needs_trials or not said[0] else said[0]
        return stopped

    def _stuck_without_pauses(self) -> Problem | None:
        """A run that would be stuck if its pauses ended now does not wait for their end."""
        resumed = shallow_copy(self)
        resumed._moments = self._moments.resumed()
        view = resumed._moments.moment()
        if not view.idle and (self._declared is None or resumed._moments.twin_views()):
            return None  # a trial of a run that goes on costs too much for each step
        with muted(type(self._protocol)):
            resumed._state(view)  # the run reports a mistake if it gets there
        stated = resumed._stated
        if not (isinstance(stated, Problem) and stated.word == "Stuck"):
            return None
        # Its interventions might need a paused node, so the causes give the button.
        return stated._replace(way_out=None) if stated.way_out and stated.way_out.do else stated

    def _own(self, view: NetworkView) -> str | Problem | None:
        if self._declared is None:
            return None
        if view.broken and self._moments.past.liars:  # as in `_of_both_copies`
            return Problem("Broken")
        stated = _checked(self._declared.describe(self._protocol, view), self._protocol)
        if _word(stated) == "Stuck" and self._waits_for_held_messages(view):
            held = "A partition holds back messages. Nothing more happens until it heals."
            stated = Problem("Waiting", held, view.repair(heal=True))
        if _word(stated) in ("Waiting", "Stuck") and self._suits_trial(stated, view):
            stated = message_on_its_way(self._declared.describe, self._protocol, view) or stated
        if view.paused and isinstance(stated, Problem) and _only_repairs(stated.way_out):
            stated = stated._replace(way_out=None)  # only the causes tell whether a pause must end
        return None if _word(stated) == "Broken" and not view.broken else stated

    def _waits_for_held_messages(self, view: NetworkView) -> bool:
        assert self._declared is not None
        if not (view.idle and view.partitioned and view.in_flight(Message)):
            return False
        return not is_stuck_after_heal(self._declared.describe, self._protocol, view)

    def _covered_by(self, broken: Iterable[str]) -> ProblemKey | None:
        if self._moments.past.twins or not all(self._violated[name].is_over for name in broken):
            return None
        try:
            stated = self._own(self._moments.moment())
        except Interrupted:
            raise
        except Exception, SystemExit:
            return None  # the run reports the mistake if it gets there
        return _key_of(stated) if isinstance(stated, Problem) else None

    def _suits_trial(self, stated: object, view: NetworkView) -> bool:
        """While messages are delivered on trial, no timer fires and no traitor lies.

        So the trial would end each wait that a short timeout or only a traitor causes.
        """
        way_out = stated.way_out if isinstance(stated, Problem) else None
        if way_out and way_out.extends_timeout:
            return False
        if not (view.liars or self._moments.past.liars):
            return True
        has_others = view.down or view.paused or view.partitioned
        return bool(has_others) and not self._stays_after_repairs(stated, view)

    def _stays_after_repairs(self, stated: object, view: NetworkView) -> bool:
        assert self._declared is not None
        try:
            with muted(type(self._protocol)):
                again = self._declared.describe(self._protocol, with_all_repaired(view))
        except Interrupted:
            raise
        except Exception, SystemExit:
            return False  # no run need ever be in that state
        if not (isinstance(stated, Problem) and isinstance(again, Problem)):
            return False
        return again._replace(way_out=None) == stated._replace(way_out=None)

    def _of_both_copies(self, view: NetworkView) -> list[Stated]:
        if view.broken:  # the protocol would blame a cause that it knows, and offer its remedy
            return [Problem("Broken")]
        return [self._own(self._moments.with_one_copy(second=one)) for one in (False, True)]

    def _general(self, view: NetworkView, own: Sequence[Stated]) -> str | Problem:
        moments, count = self._moments, self._disturbances
        try:
            if moments.past.twins and not moments.past.expects_traitors:
                stated, self._outlook = twin_situation(moments, view, own, count, self._outlook)
            else:
                stated, self._verdict = general_situation(moments, view, count, self._verdict)
        except Interrupted:
            raise
        except Exception, SystemExit:
            # Authors write properties and `result_of` for the end of a tick. If they fail there
            # too, the run reports it.
            return self._stated
        return stated

    def _broken(self) -> dict[str, str]:
        """The sentence of each violation that is shown.

        In a live run, one that is over gives way once the user goes on.
        """
        for one in self._protocol.properties:
            if old := self._violated.get(one.name):
                self._violated[one.name] = self._judged(one, old)
        in_order = sorted(self._violated.items(), key=lambda p: (p[1].is_over, p[1].needs_liar))
        return {
            name: f"At tick {one.at}: {one.first_reason}" if one.is_over else str(one.reason)
            for name, one in in_order
            if not (self._is_live and one.is_over and one.is_answered)
        }

    def _judged(self, one: Property, old: Violated) -> Violated:
        try:
            reason = one.judge(self._protocol, self._moments.moment())
        except Interrupted:
            raise
        except Exception, SystemExit:
            return old  # as in `_general`
        if not reason:
            return old._replace(is_over=True)
        liars = self._moments.past.liars
        honest = liars and among_honest_nodes(one, self._protocol, self._moments.moment(), liars)
        reason, needs_liar = honest or reason, bool(liars and not honest)
        # After a repair, old timers and messages can bring a violation back for a moment.
        is_same = self._was_repaired or not old.is_over
        judged = old._replace(
            reason=reason,
            is_over=False,
            is_answered=old.is_answered and is_same,
            needs_liar=needs_liar,
        )
        if old.is_over:
            judged = judged._replace(at=self._moments.now, first_reason=reason)
        if old.is_over and old.is_disturbed:
            judged = judged._replace(origin=self._moments.now, is_disturbed=False)
        return judged

    def _unreported_violation(self, events: Sequence[Event], number: int) -> str:
        """The sentence of a violation that exists now, and has its event at the end of the tick.

        Until then, a protocol's own sentence assumes that its properties hold.
        """
        for one in violated_later_in_tick(self._protocol, events, number):
            if reason := self._judged(one, Violated(0, 0, "", "")).reason:
                return as_far_as_fits(reason)
        return ""

    def _with_violations(self, stated: str | Problem, broken: dict[str, str]) -> str | Problem:
        if not (broken or self._never_reached):
            return stated
        own = stated if isinstance(stated, Problem) else Problem("Broken")
        if broken:
            own = own if own.word == "Broken" else Problem("Broken")
            return own._replace(sentence=own.sentence or next(iter(broken.values())))
        explains = own.word in ("Waiting", "Stuck")
        reason = next(iter(self._never_reached.values()))
        return own._replace(word="Broken") if explains else Problem("Broken", reason)

    def _subjects_of(self, stated: str | Problem, broken: dict[str, str]) -> tuple[str, ...]:
        if isinstance(stated, str):
            return ()
        name = next(iter(broken), None)
        if name is None or stated.sentence != broken[name]:  # the protocol has its own sentence
            return stated.subjects
        one = self._violated[name]
        reason = one.first_reason if one.is_over else one.reason
        return reason.subjects if isinstance(reason, Violation) else ()

    def _with_state_warning(self, stated: str | Problem) -> str | Problem:
        """Warns of a given state with every violation, and at the start if it is unreachable."""
        warning = self._state_warning
        if warning is None:
            return stated
        if isinstance(stated, Problem):
            warned = stated._replace(sentence=_followed_by(stated.sentence, warning.headline))
            return warned if stated.word == "Broken" else stated
        is_due = warning.reason and self._moments.now <= 0
        return _followed_by(stated, warning.headline) if is_due else stated

    def _at_end(self, sentence: str, view: NetworkView, events: Sequence[Event]) -> str:
        """A run with an end says how long it was out of service, then what it has not reached."""
        protocol = self._protocol
        if not self._moments.past.twins:  # periods know only the first copies
            sentence = protocol.outage_of(view, periods(protocol.places, events)) or sentence
        pending = [one.title for one in protocol.properties if one.name in self._moments.pending]
        return _followed_by(sentence, f"{pending[0]} is not reached.") if pending else sentence

    def _ask(
        self, stated: str | Problem, broken: dict[str, str], number: int, *, is_idle: bool
    ) -> None:
        if isinstance(stated, str):
            self.problem = self.question = None
            return
        names, now = tuple(broken or self._never_reached), self._moments.now
        problem = _key_of(stated, names)
        violated_at = self._violated[names[0]].origin if broken else None
        known = self._questions.get(problem)
        if known and known.violated_at != violated_at:
            known = None
        if known and now > known.at:
            has_returned = problem != self.problem and now - known.at > TOLERANCE_TICKS
            known = None if is_idle or has_returned else known
        self.problem, is_at_end = problem, bool(names and not broken)
        self.question = known or Question(number, now, problem, is_at_end, violated_at)
        self._questions = self._questions | {problem: self.question}

    def _json(self, stated: str | Problem) -> Json:
        if isinstance(stated, str):
            return {"word": "", "text": str(stated), "way_out": None}
        assert self.question
        subjects = {"subjects": list(stated.subjects)} if stated.subjects else {}
        return subjects | {
            "word": stated.word,
            "text": str(as_far_as_fits(stated.sentence, word=stated.word)),
            "way_out": stated.way_out and way_out_json(stated.way_out),
            "kind": list(self.question.problem.kind),
            "broken": list(self.question.problem.broken),
            "asked": self.question.asked,
        }

    def _mistake(self, error: BaseException) -> ProtocolMistake:
        """Also stops using the method."""
        assert self._declared is not None
        method, self._declared = self._declared.describe, None
        what = f"the situation `{method.__name__}`"
        found = raised_in(
            method, error, f"in {what} at tick {self._moments.now}", self._moments.past
        )
        return found or ProtocolMistake(f"Parley cannot show {what}: {error}.", *first_line(method))


def way_out_json(way_out: WayOut) -> Json:
    """The button as the page gets it."""
    label, do, parameters, _ = way_out
    return {"label": label, "do": list(do), "parameters": parameters, "remove": []}


def _key_of(stated: Problem, broken: tuple[str, ...] = ()) -> ProblemKey:
    kind = stated.kind if isinstance(stated.kind, tuple) else (stated.kind,)
    return ProblemKey(stated.word, tuple(map(str, kind)), broken)


def _followed_by(text: str, warning: str) -> str:
    return f"{without_remark(text)} {warning}"


def _only_repairs(way_out: WayOut | None) -> bool:
    if way_out is None or way_out.parameters:
        return False
    return all(one.startswith(("heal", "recover:")) for one in way_out.do)


def _word(stated: object) -> str:
    return stated.word if isinstance(stated, Problem) else ""


def _checked(stated: object, protocol: Protocol) -> str | Problem | None:
    """What the author's method has returned. Raises TypeError or ValueError."""
    if stated is None or isinstance(stated, str):
        return stated
    if not isinstance(stated, Problem):
        raise TypeError(f"it returned {quoted(stated)}. Return a sentence, a Problem or None")
    if stated.word not in WORDS:
        raise ValueError(f"the word of a Problem is {', '.join(WORDS)}, not {quoted(stated.word)}")
    if not (stated.sentence or stated.word == "Broken"):
        raise ValueError(f"a Problem with the word {stated.word} needs a sentence")
    for subject in stated.subjects:
        if str(subject).partition(".")[0] not in protocol.places:
            allowed = 'ids of nodes, or "node.field", in a tuple'
            raise ValueError(f"the subjects of a Problem are {allowed}, not {quoted(subject)}")
    if stated.way_out is not None:
        _check_way_out(stated.way_out, protocol)
    return stated


def _check_way_out(way_out: object, protocol: Protocol) -> None:
    if not isinstance(way_out, WayOut) or type(way_out.do) not in (tuple, list):
        example = '`WayOut("Restart A", ("recover:a",))`'
        raise TypeError(f"a way out is written {example}, not {quoted(way_out)}")
    known = {one.name: one for one in protocol.parameters}
    try:
        for one in way_out.do:
            legal(protocol, parse_intervention(f"{one}@0"))
        for name, _, value in (
            pair.partition("=") for pair in way_out.parameters.split("&") if pair
        ):
            if name in known:
                known[name].parse(value)
            elif name not in NETWORK_KEYS:
                raise ValueError(f"there is no parameter “{name}”. Known: {', '.join(known)}")
    except Refused as refused:
        raise ValueError(f"its way out is not possible: {refused}".rstrip(".")) from None
