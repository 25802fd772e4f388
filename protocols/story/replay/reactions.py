"""Compares a run with its replays: which steps only faults bring about, and whether it goes on.

For example, take `raft/?n=3&seed=8&live=1&until=60&do=crash:s1@20`. The other two servers go on
as they do in the replay without the crash, so `Comparison` judges the crash harmless.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from itertools import takewhile, zip_longest
from typing import Final

from protocols.kernel.authoring.fault import Fault, counted_nodes
from protocols.kernel.common.twins import identity
from protocols.kernel.scenario.intervention import Traitor, Twin, kind_of
from protocols.kernel.scenario.validation import MENU
from protocols.story.facts.account import BLOCKED, FaultSet, Finding, Group, NoEffect, Step, Weight
from protocols.story.facts.guesses import name_in_labels, nodes_in
from protocols.story.readers.situation import TOLERANCE_TICKS
from protocols.story.replay.causes import (
    EARLIER_FAULTS_EVENTS_MAX,
    minimal_sets,
    with_needed_faults,
)
from protocols.story.replay.history import CALM_TICKS, History
from protocols.story.replay.replays import Replay, Unanswered

REACTIONS_MAX: Final = 3
ROUTINE_FACTOR: Final = 2
COMPARED_EVENTS_MAX: Final = 30_000
"""from the first fault that a replay leaves out; ten minutes of free play have up to 24,000"""


def no_effect(history: History, fault: int, now: int) -> NoEffect | None:
    """Describes a fault that has had no effect so far; gives None for any other.

    The run must be the same without the fault, both beside the other faults and alone.
    It looks ahead, so that it does not say so of a fault whose effect is on its way.
    """
    onset, last = history.faults[fault].onset.tick, now + TOLERANCE_TICKS
    is_final = history.faults[fault].until is not None
    for kept in (history.everything, frozenset({fault})):
        if history.work_since(history.everything - kept) > COMPARED_EVENTS_MAX:
            return None
        pair = [history.replay(one, onset) for one in (kept, kept - {fault})]
        if not (_have_same_deeds(pair, onset, last) and _have_same_problems(pair, onset, last)):
            return None
        is_final &= pair[0].at(now).state == pair[1].at(now).state
    before = history.replay(history.everything, onset).at(onset - 1)
    is_idle = (
        before.is_idle
        and not (before.pending or before.problem)
        and all(one.at < onset for one in history.requests)
    )
    is_twin = any(isinstance(one, Twin) for one in history.faults[fault].parts)
    ticks = history.replay(history.everything, onset).between(onset, now) if is_twin else ()
    channels = frozenset(channel for one in ticks for channel in one.channels)
    has_changed_state = not is_final and (is_twin or history.has_erased(fault))
    return NoEffect(None, is_final, is_idle, has_changed_state, channels)


def changes_deeds(history: History, fault: int, last: int) -> bool:
    """Tells whether any node acts otherwise without the fault, up to that tick."""
    onset, everything = history.faults[fault].onset.tick, history.everything
    pair = (history.replay(one, onset) for one in (everything, everything - {fault}))
    return bool(history.hits[fault]) or not _have_same_deeds([*pair], onset, last)


def _have_same_deeds(pair: Sequence[Replay], first: int, last: int) -> bool:
    deeds = (((t.at, t.deeds) for t in one.between(first, last) if t.deeds) for one in pair)
    return all(one == other for one, other in zip_longest(*deeds))


def _have_same_problems(pair: Sequence[Replay], first: int, last: int) -> bool:
    ticks = {tick.at for one in pair for tick in one.between(first, last) if tick.problems}
    return all(pair[0].at(one).problem == pair[1].at(one).problem for one in ticks)


def steps_between(replay: Replay, first: int, last: int) -> list[Step]:
    """Lists the steps in these ticks that the account may tell of."""
    return [one for tick in replay.between(first, last) for one in tick.steps]


class Comparison:
    """Compares a run up to the tick `now` with its replay without its last group of faults.

    Raises Unanswered if the replay would be too long, or fails.
    """

    def __init__(self, history: History, group: Group, steps: Sequence[Step], now: int) -> None:
        """Starts both replays. `steps` are the run's in its watched ticks since the group began."""
        members = frozenset(one.fault for one in group.rows)
        if history.work_since(members) > COMPARED_EVENTS_MAX:
            raise Unanswered
        self._history, self._group, self._steps, self._now = history, group, steps, now
        self._onset, self._ahead = history.faults[min(members)].onset.tick, now + TOLERANCE_TICKS
        self._first = max(self._onset, history.watched[-1][0])  # of the latest watched ticks
        self._real = history.replay(history.everything, self._first)
        self._other = history.replay(history.everything - members, self._onset)
        latest = self._other.at(self._ahead).latest
        self._usual = {kind for kind, at in latest.items() if at >= self._onset}
        self._expected = self._decisive(self._other, self._ahead)
        self._never_rests = any(one.at > self._ahead - CALM_TICKS for one in self._expected[-1:])
        decisive = (one for one in steps if one.is_honest and one.weight >= Weight.DECISIVE)
        self._progress = [one for one in decisive if one.kind in self._usual]
        state, has_rounds = self._real.at(now), bool(history.scenario.protocol.rounds())
        self._is_finished = has_rounds and state.is_idle and not (state.pending or group.episodes)
        self._is_at_rest = state.is_idle and not state.pending

    def judged(self) -> Group:
        """Gives the group with all that the comparison shows."""
        group = self._group
        lasting = [one for one in group.episodes if one.end is None]
        pending = None if lasting else self._pending()
        is_troubled = group.episodes or group.blockers or pending
        is_tested = not (is_troubled or self._has_only_truthful_traitors())
        reactions = self._reactions()
        return group._replace(
            reactions=reactions,
            is_uneventful=not (reactions or group.episodes or self._has_problem_ahead()),
            is_harmless=is_tested and self._is_tolerated() and self._goes_on(),
            has_progress=any(o.word in BLOCKED and self._has_progress_after(o.at) for o in lasting),
            pending=pending,
            is_finished=self._is_finished,
            is_stalled=self._is_at_rest
            and bool(self._expected)
            and not self._decisive(self._real, self._now),
        )

    def _acts_since(self) -> int:
        """Gives the tick by which every fault has begun and has met its first message, if any."""
        history, acting = self._history, self._group.acting
        hits = (hit.at for one in acting for hit in history.hits[one][:1])
        return max([history.faults[acting[-1]].onset.tick, *hits])

    def _has_only_truthful_traitors(self) -> bool:
        faults, hits = self._history.faults, self._history.hits
        return all(
            not hits[one] and {*map(type, faults[one].parts)} == {Traitor}
            for one in self._group.acting
        )

    def _new_steps(self) -> list[Step]:
        """Lists the run's steps of the kinds that the replay lacks.

        Of each kind it keeps the first ones, and the first ones about each faulty node.
        """
        firsts: dict[object, int] = {}
        parts = [part for one in self._group.acting for part in self._history.faults[one].parts]
        places = self._history.scenario.protocol.places
        nodes = [node for part in parts if (node := getattr(part, "node", ""))]
        faulty = {node: name_in_labels(places[node].seat.title) for node in nodes}

        def is_first(step: Step) -> bool:
            named = nodes_in(faulty, step.label) if faulty else ()
            return firsts.setdefault((step.kind, named), step.at) == step.at

        is_expected = Fault.TRAITOR in self._history.scenario.protocol.faults
        kinds = Twin if is_expected else Twin | Traitor  # traitors whose own steps are true
        traitors = {one.node for one in parts if isinstance(one, kinds)}
        # Steps during a problem that lasts would seem to follow from its causes, or to solve it.
        stop = next((one.at for one in self._group.episodes if one.end is None), self._now)
        # Nor is it news that nodes time out and try again until a repair.
        repaired = (one for one in self._group.episodes if one.is_repaired and one.word in BLOCKED)
        futile = next((range(one.at + 1, one.end or 0) for one in repaired), range(0))
        return [
            one
            for one in self._steps
            if one.weight > Weight.LABEL or one.at not in futile
            if one.is_honest or identity(one.nodes[0]) in traitors
            if one.at <= stop or one.weight is Weight.HOLDER
            if one.kind not in self._usual and is_first(one)
        ]

    def _reactions(self) -> list[Step]:
        """Chooses the new steps that the account tells of.

        These are the first, the weightiest, and the last or else the first progress after a
        problem.
        """
        new = self._new_steps()
        early = list(takewhile(lambda one: one.weight < Weight.LABEL, new))
        new = [one for one in new if one.weight >= Weight.LABEL]
        timeouts = [one for one in early if one.weight is Weight.TIMEOUT]
        timeouts = timeouts[-1:] if new else timeouts[:1]
        messages = [s for s in early if s.weight is Weight.MESSAGE and all(s > t for t in timeouts)]
        statuses = {one.kind[0] for one in new if one.weight is Weight.HOLDER}
        holders = [s for s in self._steps if s.weight is Weight.HOLDER and s.kind[0] in statuses]
        if holders and holders[-1].kind not in self._usual:  # or an earlier one would seem to stay
            new = sorted({*new, holders[-1]})
        # Beside a problem, a message or a bare timeout would seem to explain it.
        if not (self._group.episodes or new[1:] or any(o.weight is Weight.HOLDER for o in new)):
            new = sorted([*new, *messages[:1]])
        new = [*timeouts, *new] if new or not self._group.episodes else []
        ends = [
            one.end
            for one in self._group.episodes
            if one.end and (one.word in BLOCKED or (one.is_repaired and one.word == "Inconsistent"))
        ]
        signs = sorted([*self._progress, *(one for one in holders if one.is_office)])
        # What follows a later request may belong to that one.
        spans = [
            range(end, min(end + TOLERANCE_TICKS + 1, self._next_request(end))) for end in ends
        ]
        after = (one for one in signs if any(one.at in span for span in spans))
        if back := next((one for one in after if one.label or one.is_office), None):
            new = [*(one for one in new if one.at < back.at or one.weight is Weight.HOLDER), back]
        new = list({(one.at, one.label or one.name): one for one in new}.values())
        if len(new) > REACTIONS_MAX:
            last = back or max(new[:0:-1], key=_weight)
            new = [new[0], max((one for one in new[1:] if one != last), key=_weight), last]
        return sorted(map(self._with_all_nodes, new))

    def _has_progress_after(self, tick: int) -> bool:
        # What follows a fault at once may have been on its way before.
        onset = self._history.faults[self._group.acting[-1]].onset.tick
        after = max(max(tick, onset) + self._history.scenario.network.hi, self._acts_since())
        later = (one for one in self._progress if one.at > after and one.weight < Weight.HOLDER)
        history = self._history
        faults = [history.faults[one] for one in self._group.acting]
        later = (one for one in later if not self._catches_up(one, after))
        if history.requests:
            routine = _routine(self._progress)
            later = (one for one in later if one.kind not in routine)
        if all(one.until == one.onset.tick for one in faults):  # no later request meets them
            stop = self._next_request(faults[-1].onset.tick)
            later = (one for one in later if one.at < stop)
        return any(later)

    def _catches_up(self, step: Step, blocked_at: int) -> bool:
        """Tells whether the step comes just after a fault's end, and may only make up for it."""
        faults = (self._history.faults[one] for one in self._group.acting)
        ends = (one.until for one in faults if one.until and one.until > one.onset.tick)
        if not any(end <= step.at <= end + CALM_TICKS for end in ends):
            return False
        earlier = (one for one in self._progress if one.at <= blocked_at)
        return self._never_rests or any(one.label == step.label for one in earlier)

    def _next_request(self, tick: int) -> int:
        return next((one.at for one in self._history.requests if one.at > tick), self._ahead)

    def _with_all_nodes(self, step: Step) -> Step:
        if step.weight is Weight.HOLDER and not step.label:  # they may have followed each other
            return step
        same = (
            one
            for one in self._steps
            if (one.at, one.is_honest) == (step.at, step.is_honest) and _deed(one) == _deed(step)
        )
        return step._replace(nodes=tuple(dict.fromkeys(one.nodes[0] for one in same)))

    def _goes_on(self) -> bool:
        """Tells whether the run goes on despite the faults.

        A protocol that never rests must make progress. Another must have done what there was to do.
        The ticks ahead can only withhold this, and are never told.
        """
        real, now, ahead, group = self._real, self._now, self._ahead, self._group
        after = self._acts_since()
        # A fault without an effect so far may block a new request, which is tried only when calm.
        latest = max(after, self._history.faults[group.rows[-1].fault].onset.tick)
        is_calm = latest + CALM_TICKS <= now or real.at(now).is_idle
        if not (is_calm or any(one.at > latest for one in self._progress)):
            return False
        if self._has_problem_ahead():
            return False
        if self._never_rests:
            coming = (one for one in self._decisive(real, ahead) if one.kind in self._usual)
            arrival = after + self._history.scenario.network.hi
            return any(o.at > arrival for o in self._progress) and any(o.at > now for o in coming)
        since = [real.at(now), *real.between(max(after + 1, self._first), now)]
        if real.at(ahead).pending or all(one.pending for one in since):
            return False
        due = [one for one in self._expected if one.at <= now and one.weight is Weight.DECISIVE]
        taken = {one.label for one in self._steps if one.is_honest and one.at >= self._first}
        return self._is_finished or not due or due[-1].label in taken

    def _has_problem_ahead(self) -> bool:
        ticks = self._real.at(self._ahead), *self._real.between(self._now, self._ahead)
        return any(one.problem for one in ticks)

    def _pending(self) -> str | None:
        """Says what the run does not reach now or soon, although its replay has reached it."""
        is_due = not (self._other.at(self._now).pending or self._other.at(self._ahead).pending)
        stays = is_due and all(one.pending for one in self._real.between(self._now, self._ahead))
        return self._real.at(self._now).pending if stays else None

    def _decisive(self, replay: Replay, last: int) -> list[Step]:
        return [one for tick in replay.between(self._first, last) for one in tick.decisive]

    def _is_tolerated(self) -> bool:
        """Tells whether the group's own faults are within the protocol's budget."""
        protocol = self._history.scenario.protocol
        budget, before = protocol.budget(), self._other.at(self._onset - 1).used
        used = {kind: n - before.get(kind, 0) for kind, n in self._real.at(self._now).used.items()}
        used[Fault.TIMER] = self._real.at(self._now).used.get(Fault.TIMER, 0)  # of no group
        parts = (part for row in self._group.rows for part in self._history.faults[row.fault].parts)
        hits = [
            (str(p[0]), MENU.get(kind_of(p)) or Fault.TRAITOR) for p in parts if hasattr(p, "node")
        ]
        # A node that lies again was counted before the onset.
        traitors = {node for node, kind in hits if kind is Fault.TRAITOR}
        used[Fault.TRAITOR] = max(used.get(Fault.TRAITOR, 0), len(traitors))
        has_bug = protocol.mutation in protocol.mutations
        is_unexpected = has_bug or any(kind not in protocol.faults for _, kind in hits)
        return not (is_unexpected or budget.broken(used, sorted(counted_nodes(budget, hits))))


def _routine(steps: Sequence[Step]) -> set[tuple[str, ...]]:
    """Finds the kinds of step that are far more frequent than another, such as “finds a block”."""
    ticks = Counter(kind for kind, _ in {(one.kind, one.at) for one in steps})
    return {kind for kind, count in ticks.items() if count > ROUTINE_FACTOR * min(ticks.values())}


def _deed(step: Step) -> object:
    return step.label or (step.name, step.sent)


def _weight(step: Step) -> Weight:
    return step.weight


def blockers(history: History, group: FaultSet, tick: int) -> Finding | None:
    """Finds the faults with which a request after this tick would wait. Raises Unanswered."""
    last, kept = tick + TOLERANCE_TICKS, history.everything - group

    def obstacle(faults: FaultSet) -> str:
        replay = history.with_new_request(faults, tick)
        if replay is None and faults == history.everything:
            return ""
        # Without some faults, an earlier request may still wait, and leave no room for a new one.
        replay = replay or history.replay(faults, tick)
        soon = replay.at(tick + CALM_TICKS)
        if not (soon.problem or soon.pending) and any(
            one.decisive for one in replay.between(tick + 1, soon.at)
        ):
            return ""
        ticks = [replay.at(last - CALM_TICKS), *replay.between(last - CALM_TICKS, last)]
        stays = all(one.problem and one.problem.word in BLOCKED for one in ticks)
        earliest = soon if soon.problem == ticks[0].problem else ticks[0]
        return earliest.sentence if stays else ""

    # With a twin, a wait means that some honest node is left behind, not that the request waits.
    has_twin = any(isinstance(part, Twin) for one in history.faults for part in one.parts)
    if has_twin or not (foreseen := obstacle(history.everything)):
        return None
    sets = minimal_sets(history, group, lambda some: bool(obstacle(kept | some)))
    found = Finding(tick, history.faults, "all", sets, kept=kept, foreseen=foreseen)
    found = with_needed_faults(
        history, found, lambda faults: bool(obstacle(faults)), EARLIER_FAULTS_EVENTS_MAX
    )
    return found if found.causes else None
