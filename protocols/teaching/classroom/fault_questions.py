"""The kinds of question about what faults put at stake.

Their words and options come from the past and from the run without the faults, so they do not hint
at the answer. Only another ending, and a violated property, are taken from the continued run.
"""

from __future__ import annotations

from typing import Final

from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import order, text
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import Event
from protocols.story.facts.guesses import in_plural, kind_of_label
from protocols.teaching.classroom import general_questions as general
from protocols.teaching.classroom.draft import NO, YES, Draft, Drafts, Reason, asked
from protocols.teaching.classroom.known_words import known_label
from protocols.teaching.classroom.outlook import BLANK, Outlook, Step
from protocols.teaching.classroom.reasons import from_account, kind_of, what_was_missed, why_then

SLIP_TICKS: Final = 2
"""by which a step may move without a class being able to foresee it"""

ONCE: Final = "Exactly once"
REPEATEDLY: Final = "More than once"
ALL: Final = "All of them"
SOME: Final = "Only some of them"
NONE: Final = "None of them"
DIFFERENT: Final = "Different values"
UNDECIDED: Final = "Not all of them decide"
FINE: Final = "It carries on, or has finished its work"
BLOCKED: Final = "Some node is left waiting"
HARMED: Final = "Nodes disagree or data is lost"
OUTCOMES: Final = {"Waiting": BLOCKED, "Stuck": BLOCKED, "Lost": HARMED, "Inconsistent": HARMED}
TIMINGS: Final[dict[type, tuple[str, str]]] = {
    do.Drop: ("without delay", "but it takes longer"),
    do.Delay: ("before the late message arrives", "but not before the late message arrives"),
    do.Pause: ("during the pause", "but it takes until after the pause"),
}


def after_faults(ahead: Outlook) -> Drafts:
    """First about the latest request, then about whether the system goes on."""
    yield from _double_count(ahead)
    yield from _decision(ahead)
    yield from _other_ending(ahead)
    yield from _how_often(ahead)
    if len(ahead.open_goals) == 1:
        if not ahead.is_anyones(ahead.open_goals[0]):
            yield from general.result_of(ahead, ahead.requests[-1:])
        yield from _survival(ahead, ahead.open_goals[0])
    kinds = (_succession, _fate) if _is_stored_everywhere(ahead) else (_fate, _succession)
    for kind in (*kinds, _progress, _guarantee, _second_handling, _outcome):
        yield from kind(ahead)


def _is_stored_everywhere(ahead: Outlook) -> bool:
    """Whether the class sees the value of the latest request at every working node."""
    if not (ahead.open_goals and ahead.count):
        return False
    return {*ahead.working} <= ahead.holders(ahead.open_goals[-1].value, ahead.count).keys()


def _double_count(ahead: Outlook) -> Drafts:
    """Whether a node that collects messages counts a copy, or the answer to a copy, once more."""
    if len(ahead.arrivals) != 2:
        return
    copy = ahead.arrivals[1]
    caused = {one.message for one in ahead.sent_on(copy)}
    answers = [one for _, one in ahead.deliveries if one.message in caused]
    for second in (copy, *answers):
        near = (one for _, one in ahead.deliveries if abs(one.at - second.at) <= SLIP_TICKS)
        alike = [one for one in near if one.node == second.node and kind_of(one) == kind_of(second)]
        same = [one for one in alike if one.sender == second.sender]
        counted = [one for one in same if one.state]
        is_collected = len(same) == 2 and len(alike) > len(same) and len(counted) == 1
        if not (is_collected and second.at > ahead.now and second.body):
            continue
        who = ahead.named(str(second.node))
        sender = ahead.named(str(second.sender))
        said = f"Does {who} count the {second.body.kind} from {sender} twice?"
        if second is not copy:
            said = f"{capitalised(sender)} answers both copies. {said}"
        fact = f"{capitalised(who)} has heard from {sender} already, so the second changes nothing."
        steps = [one for one in ahead.coming if one.node == second.node]
        steps = [one for one in steps if ahead.at(one) >= second.at]
        # If the answers lead to no step, the step that the copy asks for matters more.
        is_obvious = not steps and second is not copy and not ahead.has_peers(str(second.node))
        yield Draft("count", said, (YES, NO), NO, from_account(ahead, steps[:1], fact), is_obvious)
        return


def _decision(ahead: Outlook) -> Drafts:
    """What the nodes decide that have yet to."""
    nodes = general.deciders(ahead)
    if ahead.victims.isdisjoint(ahead.decisions):
        nodes = [one for one in nodes if one not in ahead.victims] or nodes
    are_many = len(nodes) > 1
    if not nodes or (ahead.requests and nodes != [ahead.client]):
        return
    steps = sorted(
        Step(seq, node, f"decides {text(value)}", text(value))
        for node, (value, seq) in ahead.decisions.items()
        if node in nodes
    )
    by_value = {one.value: one for one in steps}
    is_open = len(steps) < len(nodes)
    if is_open and (len(by_value) > 1 or not ahead.is_settled):
        return
    values = _values_to_offer(ahead, nodes[0])
    options = [*values] or ["The same value" if are_many else "Some value"]
    options += [DIFFERENT, UNDECIDED] if are_many else [general.NO_DECISION]
    if is_open:
        right = options[-1]
        told = []
    elif len(by_value) > 1:
        right = DIFFERENT
        told = [*by_value.values()][:2]
    else:
        right = steps[0].value if values else options[0]
        step = _nearest(ahead, steps)[-1]
        own = [one for one in ahead.steps if one.node == step.node and one.seq < step.seq]
        told = [*own[-1:], step]
    is_too_late = ahead.group.rows[-1].is_late
    fact = "The late message misses its round, so it counts as lost." if is_too_late else ""
    is_agreed = not is_open and len(by_value) == 1
    reason = from_account(ahead, told, fact, is_success=is_agreed)
    reason = reason._replace(seq=max([reason.seq, *(one.seq for one in steps)]))
    said = f"What {'do' if are_many else 'does'} {ahead.named(*nodes)} decide?"
    is_harmless_copy = is_agreed and isinstance(ahead.last_fault, do.Copy) and not ahead.unusual
    is_obvious = is_harmless_copy or (is_open and _is_out_of_reach(ahead, {*nodes}))
    yield Draft(f"{nodes[0]}.decision", said, options, right, reason, is_obvious)


def _values_to_offer(ahead: Outlook, node: str) -> list[str]:
    """None if a coin decides, or if there is only one value, which would stand out."""
    if ahead.events("coin-tossed") or ahead.usual.events("coin-tossed"):
        return []
    values = general.possible_decisions(ahead, node)
    if len(values) == 1:
        initial = [field for _, one in ahead.events("node-started") for field in one.state]
        inputs = {name for name, value in initial if value in values}
        values |= {value for name, value in initial if name in inputs and value not in BLANK}
    values |= {value for value, _ in ahead.decisions.values()}
    return [text(one) for one in sorted(values, key=order)] if len(values) > 1 else []


def _other_ending(ahead: Outlook) -> Drafts:
    """Without requests: all nodes end with another verb than usual, as “abort” for “commit”."""
    goals = [one for one in ahead.open_goals if one.node not in ahead.victims]
    nodes = [one.node for one in goals if one.label == goals[-1].label]
    steps = [one for one in ahead.unusual if one.node in nodes]
    if ahead.requests or len(nodes) < 2 or sorted(nodes) != sorted(one.node for one in steps):
        return
    verbs = sorted({in_plural(one.label) for one in (goals[-1], *steps)})
    if len(verbs) == 2 and all(map(str.isalpha, verbs)):
        said = f"What do {ahead.named(*nodes)} do?"
        reason = from_account(ahead, steps[-1:])
        yield Draft("ending", said, [*verbs, "keep waiting"], in_plural(steps[0].label), reason)


def _nearest(ahead: Outlook, steps: list[Step]) -> list[Step]:
    """Those at the receiver of the faulty message, or else all."""
    return [one for one in steps if ahead.hit and one.node == ahead.hit.receiver] or steps


def _served_goals(ahead: Outlook) -> list[Step]:
    """The goals that nodes of another role take for the client."""
    return [one for one in ahead.goals if one.node not in ahead.peers(str(ahead.client))]


def _repeatable_by_message(ahead: Outlook, hit: Event) -> Step | None:
    """The goal that a missing answer reports, or that a copy or a late call asks for."""
    is_copy = isinstance(ahead.last_fault, do.Copy)
    served = _served_goals(ahead)
    servers = ahead.peers(str(hit.sender))
    reported = [one for one in served if one.node in servers and ahead.usual.at(one) <= hit.at]
    calls = [one for _, one in ahead.deliveries if one.sender == hit.receiver]
    asked_for = {kind_of(one) for one in calls if ahead.first_tick <= one.at <= hit.at}
    is_asked_again = any(one.at > hit.at and kind_of(one) in asked_for for one in calls)
    crosses_roles = hit.receiver not in servers
    if reported and crosses_roles and is_asked_again and not is_copy and ahead.group.reactions:
        return reported[-1]
    later = (one for _, one in ahead.events("message-sent") if one.at > hit.at)
    is_resent = ahead.arrivals and crosses_roles and kind_of(hit) in map(kind_of, later)
    if hit.receiver == ahead.client or not (is_copy or (is_resent and ahead.group.reactions)):
        return None
    is_passed_on = any(map(ahead.sent_on, ahead.arrivals))
    goals = [one for one in ahead.open_goals if is_passed_on or one.node == hit.receiver]
    direct = [one for one in goals if ahead.usual.run.events[one.seq].message == hit.message]
    return next(iter(direct or _nearest(ahead, [one for one in goals if one in served])), None)


def _repeatable_by_outage(ahead: Outlook) -> Step | None:
    """If each step is one server's: the last that a crash may forget, or the first held up."""
    goals = [one for one in _served_goals(ahead) if ahead.is_unshared(one)]
    if not {*ahead.open_goals} <= {*goals} or not (ahead.group.reactions or ahead.group.episodes):
        return None
    goals = [one for one in goals if one.node in ahead.victims] or goals
    on_time = [one for one in goals if ahead.is_on_time(one)]
    held_up = [one for one in goals if one not in on_time]
    is_involved = ahead.victims & {ahead.client, *(one.node for one in goals)}
    is_unconfirmed = not held_up and is_involved and ahead.group.reactions
    if on_time and (isinstance(ahead.last_fault, do.Crash) or is_unconfirmed):
        return on_time[-1]
    return next(iter(held_up), None)


def _how_often(ahead: Outlook) -> Drafts:
    """Whether a step of the latest request takes effect twice."""
    is_passing = all(one.onset.tick >= ahead.first_tick and one.until for one in ahead.faults)
    if not (ahead.requests and is_passing and ahead.is_settled):
        return
    goal = _repeatable_by_message(ahead, ahead.hit) if ahead.hit else _repeatable_by_outage(ahead)
    if goal is None or ahead.is_anyones(goal) or not (label := known_label(ahead, goal)):
        return
    able = ahead.peers(goal.node) if ahead.is_unshared(goal) else [goal.node]
    who = "any node" if len(able) > 1 else ahead.named(goal.node)
    taken = [one for one in ahead.like(goal) if one.node in able]
    if not taken or any(one.node in able and one not in taken for one in ahead.unusual):
        return  # a repetition may have another label
    # One event may take the step for both copies, and then has only the label of the second time.
    is_relabelled = taken[0].label != goal.label
    if is_relabelled and not (ahead.problem and sum(bool(one.state) for one in ahead.arrivals) > 1):
        return
    if len(taken) > 1 or is_relabelled:
        right = REPEATEDLY
        reason = from_account(ahead, taken[:2])
    elif any(one.seq == taken[0].seq for one in ahead.group.reactions):
        right = ONCE
        reason = from_account(ahead, taken, "That is the only time.", is_success=True)
    else:
        right = ONCE
        once = f"{ahead.told(taken[0])} only once, at tick {ahead.at(taken[0])}."
        why = ahead.group.saved or _why_not_again(ahead, taken[0])
        reason = from_account(ahead, fact=f"{once} {why}", is_success=True)
        reason = reason._replace(seq=max(reason.seq, taken[0].seq))
    said = f"For this request, how often {asked(who, label)}?"
    yield Draft("often", said, (ONCE, REPEATEDLY), right, reason)


def _why_not_again(ahead: Outlook, step: Step) -> str:
    """The last message on the way to the step that arrives twice, or else the good end."""
    for call in ahead.causes(step.seq):
        same = [
            one for _, one in ahead.deliveries if (one.node, one.body) == (call.node, call.body)
        ]
        if call in same[:-1] and call.at >= ahead.first_tick:
            why = f": {same[-1].why}" if same[-1].why not in (call.why, "", None) else ""
            receiver = ahead.named(str(call.node))
            return f"A second {kind_of(call)} to {receiver} does not repeat it{why}."
    return "" if ahead.problem else ahead.situation


def _survival(ahead: Outlook, goal: Step) -> Drafts:
    """Whether the peers get the value that a faulty node holds and was about to make final."""
    if not (ahead.requests and ahead.count and ahead.is_settled and goal.node in ahead.victims):
        return
    arguments = ahead.arguments(ahead.requests[-1])
    seen = ahead.holders(goal.value, ahead.count)
    if len(arguments) != 1 or goal.node not in seen:
        return
    holders = ahead.holders(goal.value, ahead.end)
    others = [one for one in ahead.peers(goal.node) if one not in ahead.victims]
    keepers = [one for one in others if one in holders]
    is_lost = not keepers and not ahead.like(goal)
    if all(one in seen for one in others) or not (is_lost or keepers == others):
        return
    kept = "Yes, the other nodes keep it"
    lost = "No, the other nodes end up without it"
    right, where = (lost, "missing at") if is_lost else (kept, "at")
    fact = f"In the end, {goal.value} is {where} {ahead.named(*others)}."
    since = max(holders.get(one, 0) for one in others)
    successor = min(ahead.offices(range(ahead.count, ahead.end)), default=None)
    if successor and keepers and since < successor.seq and not ahead.problem:
        stored = f"{goal.value} reaches {ahead.named(*others)} by tick {ahead.tick_of(since)}."
        reason = Reason(f"{stored} Then {ahead.told(successor)} and keeps it.", successor.seq)
    else:
        reason = from_account(ahead, fact=fact)
        reason = reason._replace(seq=max(reason.seq, since))
    [(name, value)] = arguments.items()
    yield Draft("survival", f"Does {name} {value} survive?", (kept, lost), right, reason)


def _fate(ahead: Outlook) -> Drafts:
    """Whether the latest request gets to its last usual step, where the faults may change that."""
    goals = [one for one in ahead.open_goals if one.node in ahead.working or ahead.is_anyones(one)]
    goals = [one for one in goals if known_label(ahead, one)]
    spared = [one for one in goals if one.node not in ahead.victims]
    changed = [one for one in goals if not ahead.is_on_time(one)]
    own = [one for one in goals if one.node == ahead.client]
    if ahead.hit:
        choices = [_nearest(ahead, goals), goals]
    elif any(one in spared for one in changed):
        choices = [spared, goals, own]
    else:
        choices = [changed, own, spared or goals]
    drafts = filter(None, (_fate_of(ahead, one) for one in choices if one))
    yield from sorted(drafts, key=lambda one: one.is_obvious)[:1]


def _fate_of(ahead: Outlook, goals: list[Step]) -> Draft | None:
    """About the last goal, at all nodes that share it. None if the run gives no clear answer."""
    goal = goals[-1]
    goals = [one for one in goals if one.label == goal.label]
    nodes = [one.node for one in goals]
    able = ahead.peers(goal.node) if ahead.is_anyones(goal) else nodes
    firsts = {one.node: one for one in reversed(ahead.like(goal)) if one.node in able}
    taken = sorted(firsts.values())[: len(nodes)]
    variants = {kind_of_label(one.label) for one in taken if one.label != goal.label}
    if kind_of_label(goal.label) in variants:  # at another index, say: neither answer would fit
        return None
    label = known_label(ahead, goal)
    if len(nodes) > 1:
        verb = in_plural(label) or f"get to “{label}”"
        said = f"Which of {ahead.named(*nodes)} {verb}"
        yes = ALL
        noes = [SOME, NONE]
    else:
        who = "any node" if ahead.is_anyones(goal) else ahead.named(goal.node)
        said = capitalised(asked(who, label))
        yes = YES
        noes = [NO]
    earlier = (one for one in ahead.steps_since(ahead.now) if ahead.at(one) < ahead.first_tick)
    if any(one.label == goal.label for one in earlier):
        said += f" after tick {ahead.first_tick}"
    early, late, late_tick = _timings(ahead, goal, yes)
    if len(taken) < len(nodes):
        rest = {*able} - firsts.keys()
        if rest <= ahead.ended_otherwise and all(one.seq < ahead.count for one in taken):
            return None
        instead = [one for one in ahead.unusual if one.node in rest]
        missed = [one for one in goals if one.node in rest]
        if not all(ahead.misses(one, instead) for one in missed):
            return _held_back(ahead, goal) if len(able) == 1 else None
        right = SOME if taken else noes[-1]
        fact = f"Only {ahead.named(*firsts)} got that far." if taken else ""
        if not (instead or ahead.problem):
            fact = f"{fact} {what_was_missed(ahead, rest)}".strip()
        reason = from_account(ahead, instead[:1], fact)
        is_obvious = not instead and _is_out_of_reach(ahead, rest)
    else:
        step = taken[-1]
        slip = ahead.at(step) - ahead.usual.at(goal)
        is_foregone = slip > 0 and _is_foregone(ahead, step)
        is_close = slip > 0 and (slip <= SLIP_TICKS or 0 < late_tick - ahead.at(step) <= SLIP_TICKS)
        if is_foregone or is_close:
            early = late = yes
        right = late if ahead.at(step) >= late_tick else early
        reason = why_then(ahead, goal, step)
        is_untouched = slip <= 0 and _is_bystander(ahead, goal)
        # Beside a violation, it matters little that the request ends.
        is_obvious = is_foregone or is_untouched or ahead.word == "Broken"
    return Draft("fate", f"{said}?", [early, late, *noes], right, reason, is_obvious)


def _held_back(ahead: Outlook, goal: Step) -> Draft | None:
    """Whether a node waits for a late message, where it then takes several steps as one."""
    if not isinstance(ahead.last_fault, do.Delay):
        return None
    end = ahead.end_of(ahead.faults[-1])
    steps = [one for one in ahead.coming if one.node == goal.node and ahead.at(one) < end]
    if ahead.usual.at(goal) >= end or not steps or any(one.is_final for one in steps):
        return None
    label = known_label(ahead, goal)
    said = f"{asked(ahead.named(goal.node), label)} before the late message arrives?"
    return Draft("wait", capitalised(said), (YES, NO), NO, from_account(ahead, steps[:1]))


def _timings(ahead: Outlook, goal: Step, yes: str) -> tuple[str, str, int]:
    """The options for an early and a late success, which may be equal, and the first late tick."""
    kind: type = type(ahead.last_fault)
    due = ahead.usual.at(goal)
    end = ahead.end_of(ahead.faults[-1])
    is_absent = goal.node in ahead.victims and not ahead.is_anyones(goal)
    if kind not in TIMINGS or is_absent or (kind is do.Pause and end <= due):
        return yes, yes, 0
    early, late = TIMINGS[kind if end > due else do.Drop]
    return f"{yes}, {early}", f"{yes}, {late}", max(end, due + 1)


def _is_foregone(ahead: Outlook, step: Step) -> bool:
    """Whether the step is late only because its node is paused, or the one call for it is late."""
    if isinstance(ahead.last_fault, do.Pause):
        return step.node in ahead.victims
    is_direct = ahead.run.events[step.seq] in ahead.arrivals and step.node != ahead.client
    return is_direct and ahead.first_tick <= ahead.now


def _is_bystander(ahead: Outlook, goal: Step) -> bool:
    """Whether nobody expects the faults to hold up the goal: they have no more part in it."""
    if hit := ahead.hit:
        is_old = hit.at < ahead.first_tick
        cause = next((one for _, one in ahead.deliveries if one.name == hit.cause), hit)
        is_closed = cause.sender == hit.receiver or not ahead.has_peers(str(hit.receiver))
        is_unrelated = is_old and (is_closed or goal.node == hit.sender)
        return is_unrelated or isinstance(ahead.last_fault, do.Copy)
    ticks = range(max(ahead.now, ahead.first_tick + 1), ahead.usual.at(goal) + 1)
    if isinstance(ahead.last_fault, do.Pause) and ahead.first_tick < ahead.now:
        ticks = ticks[1:]  # what a node has sent before its pause still arrives
    senders = {one.sender for _, one in ahead.usual.deliveries if one.at in ticks}
    return ahead.victims.isdisjoint({*senders, goal.node} if ahead.is_anyones(goal) else senders)


def _is_out_of_reach(ahead: Outlook, nodes: set[str]) -> bool:
    """Whether a lasting fault keeps the latest request from these nodes under any protocol."""
    if not ahead.client or ahead.faults[-1].until is not None:
        return False
    if isinstance(ahead.last_fault, do.Cut) and not ahead.last_fault.oneway:
        side = next((one for one in ahead.last_fault.groups if ahead.client in one), ())
        is_stranded = ahead.client in ahead.victims - nodes
        if len(side) == 1 or is_stranded or nodes.isdisjoint(side):
            return True
    return not all(map(ahead.has_peers, ahead.victims - {ahead.client}))


def _progress(ahead: Outlook) -> Drafts:
    """In a protocol that never rests: whether a node keeps up, or else whether it goes on."""
    usual = ahead.usual
    nodes = {*ahead.working} - ahead.victims
    halfway = (ahead.now + ahead.last_tick) // 2
    # Messages that are under way when a node fails may bring one more step, which shows nothing.
    since = ahead.now if ahead.hit else ahead.now + SLIP_TICKS + 1
    seen = {one.deed for one in ahead.steps if one.seq < ahead.count}
    goals = [one for one in ahead.expected if one.node in nodes and usual.at(one) >= since]
    goals = _nearest(ahead, [one for one in goals if one.deed not in seen])
    is_endless = goals and ahead.is_settled and usual.at(goals[-1]) > halfway
    if ahead.requests or not is_endless or isinstance(ahead.last_fault, do.Copy):
        return
    goal = goals[0]
    who = ahead.named(goal.node)
    kinds = {kind_of_label(one.label) for one in ahead.expected}
    own = [s for s in ahead.coming if s.node == goal.node and s.is_final and ahead.at(s) >= since]
    steps = [one for one in own if one.value or kind_of_label(one.label) in kinds]
    end = ahead.end_of(ahead.faults[-1])
    if ahead.hit:
        end = max(end, usual.at(goal) + SLIP_TICKS + 1)
        is_by_arrival = ahead.arrivals and ahead.arrivals[0].at == end
        when = "before the late message arrives" if is_by_arrival else f"before tick {end}"
    elif usual.at(goal) + SLIP_TICKS < end:
        when = "while the fault lasts"
    else:
        when = "in the long run"
        end = ahead.last_tick
        steps = steps if steps and ahead.at(steps[-1]) > halfway else []
    goes_on = bool(steps) and ahead.at(steps[0]) < end
    if steps or ahead.problem:
        # The faults may prevent the usual next step itself, so the example is a past one.
        kind = kind_of_label(goal.label)
        earlier = (one for one in ahead.steps if one.node == goal.node and one.seq < ahead.count)
        past = [one for one in earlier if kind_of_label(one.label) == kind]
        example = f" (like the earlier “{past[-1].label}”)" if past else ""
        said = f"Does {who} make more progress{example} {when}?"
        reason = from_account(ahead, steps[:1], is_success=goes_on)
        yield Draft("progress", said, (YES, NO), YES if goes_on else NO, reason)


def _succession(ahead: Outlook) -> Drafts:
    """Whether a faulty node is replaced in its office. By whom is often a matter of chance."""
    held = max(ahead.offices(range(ahead.count)), default=None)
    if held is None or held.node not in ahead.victims:
        return
    later = ahead.holdings(range(ahead.count, ahead.end))
    promoted = [one for one in later if identity(one.node) != held.node]
    steps = [one for one in promoted if one.value == held.value]
    if steps or (ahead.is_settled and not promoted):  # the office may have a second name
        said = f"Does another node become the {held.value}?"
        reason = from_account(ahead, steps[:1])
        yield Draft("succession", said, (YES, NO), YES if steps else NO, reason)


def _guarantee(ahead: Outlook) -> Drafts:
    """A property that is violated, or else the first one, if nodes only elect or watch each other.

    Nodes that have no task but to notice a crash are asked about liveness, and others about safety.
    """
    only_watches = not ahead.expected and isinstance(ahead.last_fault, do.Crash)
    claims = [one for one in ahead.protocol.properties if one.nature is Nature.SAFETY]
    if only_watches:
        claims = [one for one in ahead.protocol.properties if one not in claims] + claims
    drafts = [draft for one in claims for draft in general.verdict_on(ahead, one)]
    is_election = ahead.offices(range(ahead.count)) and all(map(ahead.has_peers, ahead.working))
    has_no_task = not any(one.value or not is_election for one in ahead.goals)
    if failed := [one for one in drafts if one.right == NO and one.reason.text]:
        yield failed[0]
    elif has_no_task and not (ahead.problem or isinstance(ahead.last_fault, do.Copy)):
        reason = from_account(ahead, fact=ahead.group.saved or ahead.situation)
        is_untested = bool(ahead.hit) and not ahead.group.reactions
        held = [one for one in drafts if one.right == YES]
        yield from (one._replace(reason=reason, is_obvious=is_untested) for one in held[:1])


def _second_handling(ahead: Outlook) -> Drafts:
    """Whether the receiver of a copy does again what it does for the original."""
    if len(ahead.arrivals) != 2 or ahead.arrivals[1].at <= ahead.now:
        return
    first, copy = ahead.arrivals
    who = ahead.named(str(copy.node))
    if sent := ahead.sent_on(first):
        kind = kind_of(sent[-1])  # a link's acknowledgement comes first
        said = f"The original makes {who} send {kind}. Does the copy make it send another?"
        is_repeated = kind in map(kind_of, ahead.sent_on(copy))
    else:
        said = f"Does the {kind_of(copy)} message take effect twice at {who}?"
        is_repeated = bool(copy.state) and dict(copy.state).keys() == dict(first.state).keys()
    if is_repeated or sent or not copy.state:
        ignores = "sends none for the copy" if sent else "learns nothing new from the copy"
        effect = "handles the copy too" if is_repeated else ignores
        why = f": {copy.why}" if copy.why and (is_repeated or copy.why != first.why) else ""
        reason = from_account(ahead, fact=f"{capitalised(who)} {effect}{why}.")
        yield Draft("copy", said, (YES, NO), YES if is_repeated else NO, reason)


def _has_ended(ahead: Outlook) -> bool:
    """Whether the class sees already how things stand in the end."""
    shown = ahead.latest("situation", ahead.count)[1]
    is_same = (shown["word"] if shown else "") == ahead.word
    is_unrepaired = all(ahead.end_of(one) <= ahead.now for one in ahead.faults)
    return ahead.is_after_faults and is_unrepaired and is_same and not ahead.coming


def _outcome(ahead: Outlook) -> Drafts:
    """Whether a problem lasts. A violated property has a question of its own."""
    right = OUTCOMES.get(ahead.word) if ahead.word else FINE
    lasting = (part for one in ahead.faults if one.until is None for part in one.parts)
    # While a majority carries on, the nodes behind a partition wait: two options would be right.
    is_ambiguous = right == FINE and any(isinstance(one, do.Cut | do.Hold) for one in lasting)
    if right and ahead.is_settled and not (is_ambiguous or _has_ended(ahead)):
        reason = from_account(ahead, fact="" if ahead.problem else ahead.situation)
        is_obvious = ahead.word == "Waiting" or not (ahead.group.episodes or ahead.group.reactions)
        said = "Where does the system stand in the end?"
        yield Draft("outcome", said, (FINE, BLOCKED, HARMED), right, reason, is_obvious)
