"""The kinds of question about what faults put at stake.

Their words and options come from the past and from the run without the faults, so they do not hint
at the answer.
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
from protocols.teaching.classroom.outlook import BLANK, Outlook, Step
from protocols.teaching.classroom.reasons import (
    arrival,
    fate_of_hit,
    from_account,
    good_end,
    what_lacked,
    what_sufficed,
    why_late,
)

ONCE: Final = "Exactly once"
REPEATEDLY: Final = "More than once"
ALL: Final = "All of them"
SOME: Final = "Only some of them"
NONE: Final = "None of them"
DIFFERENT: Final = "Different values"
UNDECIDED: Final = "Not all of them decide"
TIMINGS: Final[dict[type, tuple[str, str]]] = {
    do.Drop: ("without delay", "but it takes longer"),
    do.Delay: ("before the late message arrives", "but it takes until the late message arrives"),
    do.Pause: ("during the pause", "but it takes until after the pause"),
}


def after_faults(ahead: Outlook) -> Drafts:
    """First about the latest request, then about whether the system goes on."""
    yield from _double_count(ahead)
    yield from _decision(ahead)
    yield from _how_often(ahead)
    if len(ahead.open_goals) == 1:
        if not ahead.is_anyones(ahead.open_goals[0]):
            yield from general.result_of(ahead, ahead.requests[-1:])
        yield from _survival(ahead, ahead.open_goals[0])
    kinds = (_succession, _fate) if _is_stored_everywhere(ahead) else (_fate, _succession)
    for kind in (*kinds, _schedule, _guarantee):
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
    caused = {one.message for _, one in ahead.events("message-sent") if one.cause == copy.name}
    answers = [one for _, one in ahead.deliveries if one.message in caused]
    for second in (copy, *answers):
        alike = [one for _, one in ahead.deliveries if arrival(one) == arrival(second)]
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
    reason = from_account(ahead, told, fact or fate_of_hit(ahead))
    reason = reason._replace(seq=max([reason.seq, *(one.seq for one in steps)]))
    said = f"What {'do' if are_many else 'does'} {ahead.named(*nodes)} decide?"
    is_obvious = is_open and _is_out_of_reach(ahead, {*nodes})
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
    reported = [one for one in served if one.node == hit.sender and ahead.usual.at(one) <= hit.at]
    is_answer = hit.receiver not in ahead.peers(str(hit.sender))
    if reported and is_answer and not is_copy and ahead.group.reactions:
        return reported[-1]
    if hit.receiver == ahead.client or not (is_copy or _is_only_way(ahead)):
        return None
    goals = ahead.open_goals
    direct = [one for one in goals if ahead.usual.run.events[one.seq].message == hit.message]
    return next(iter(direct or _nearest(ahead, [one for one in goals if one in served])), None)


def _repeatable_by_outage(ahead: Outlook) -> Step | None:
    """If each step is one server's: the last that a crash may forget, or the first held up."""
    goals = [one for one in _served_goals(ahead) if ahead.is_unshared(one)]
    if not {*ahead.open_goals} <= {*goals} or not (ahead.group.reactions or ahead.group.episodes):
        return None
    taken = {(one.deed, ahead.at(one)) for one in ahead.steps}
    on_time = [one for one in goals if (one.deed, ahead.usual.at(one)) in taken]
    held_up = [one for one in goals if one not in on_time]
    if on_time and (isinstance(ahead.last_fault, do.Crash) or not held_up):
        return on_time[-1]
    return next(iter(held_up), None)


def _how_often(ahead: Outlook) -> Drafts:
    """Whether a step of the latest request takes effect twice."""
    is_passing = all(one.onset.tick >= ahead.first_tick and one.until for one in ahead.faults)
    if not (ahead.requests and is_passing and ahead.is_settled):
        return
    goal = _repeatable_by_message(ahead, ahead.hit) if ahead.hit else _repeatable_by_outage(ahead)
    if goal is None or ahead.is_anyones(goal):
        return
    able = ahead.peers(goal.node) if ahead.is_unshared(goal) else [goal.node]
    who = "any node" if len(able) > 1 else ahead.named(goal.node)
    taken = [one for one in ahead.like(goal) if one.node in able]
    if not taken:
        return
    call = ahead.run.events[taken[0].seq]
    again = [
        Step(seq, goal.node, f"gets {one.body.kind} again")
        for seq, one in ahead.deliveries
        if seq > taken[0].seq and one.body
        if (one.sender, one.node, one.body) == (call.sender, goal.node, call.body)
    ]
    # One event may take the step twice, and then has only the label of the second time.
    is_repeated = len(taken) > 1 or taken[0].label == f"{goal.label} again"
    if is_repeated:
        reason = from_account(ahead, taken[:2])
    elif again:
        reason = from_account(ahead, [*taken, again[0]], "It does not take the step a second time.")
    else:
        once = f"{ahead.told(taken[0])} only once, at tick {call.at}."
        reason = from_account(ahead, fact=f"{once} {fate_of_hit(ahead) or good_end(ahead)}")
        reason = reason._replace(seq=max(reason.seq, taken[0].seq))
    said = f"For this request, how often {asked(who, goal.label)}?"
    options = ("Never", ONCE, REPEATEDLY) if goal in ahead.open_goals else (ONCE, REPEATEDLY)
    yield Draft("often", said, options, REPEATEDLY if is_repeated else ONCE, reason)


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
    lost = "No, they end up without it"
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
    """Whether the latest request gets to its last usual step, if possible not at an absent node."""
    goals = [one for one in ahead.open_goals if one.node in ahead.working or ahead.is_anyones(one)]
    spared = [one for one in goals if one.node not in ahead.victims]
    is_cut_off = len(ahead.victims) == 1 and ahead.faults[-1].until is None
    is_absent = is_cut_off or isinstance(ahead.last_fault, do.Pause)
    choices = (spared, goals) if is_absent else (_nearest(ahead, goals), spared)
    for choice in filter(None, choices):
        if draft := _fate_of(ahead, [one for one in choice if one.label == choice[-1].label]):
            yield draft
            return


def _fate_of(ahead: Outlook, goals: list[Step]) -> Draft | None:
    """The goals are one step at several nodes. None if the run gives no clear answer."""
    goal = goals[-1]
    nodes = [one.node for one in goals]
    able = ahead.peers(goal.node) if ahead.is_anyones(goal) else nodes
    firsts = {one.node: one for one in reversed(ahead.like(goal)) if one.node in able}
    taken = sorted(firsts.values())[: len(nodes)]
    variants = {kind_of_label(one.label) for one in taken if one.label != goal.label}
    if kind_of_label(goal.label) in variants:  # at another index, say: neither answer would fit
        return None
    if len(nodes) > 1:
        verb = in_plural(goal.label) or f"get to “{goal.label}”"
        said = f"Which of {ahead.named(*nodes)} {verb}?"
        yes = ALL
        noes = [SOME, NONE]
    else:
        who = "any node" if ahead.is_anyones(goal) else ahead.named(goal.node)
        deed = goal.label.partition(": ")[0]  # the rest says how, which hints at the answer
        said = f"{capitalised(asked(who, deed))}?"
        yes = YES
        noes = [NO]
    early, late, late_tick = _timings(ahead, goal, yes)
    if len(taken) < len(nodes):
        rest = {*able} - firsts.keys()
        instead = [one for one in ahead.unusual if one.node in rest]
        missed = [one for one in goals if one.node in rest]
        if not all(ahead.misses(one, instead) for one in missed):
            return None
        right = SOME if taken else noes[-1]
        fact = f"Only {ahead.named(*firsts)} got that far." if taken else what_lacked(ahead, goal)
        reason = from_account(ahead, instead[:1], fact)
        is_obvious = not instead and _is_out_of_reach(ahead, rest)
    else:
        step = taken[-1]
        right = late if ahead.at(step) >= late_tick else early
        is_held_up = ahead.at(step) > ahead.usual.at(goal)
        fact = why_late(ahead, goal, step) if is_held_up else what_sufficed(ahead, step)
        reason = from_account(ahead, [step], fact)
        is_obvious = _is_foregone(ahead, step) if is_held_up else _is_beside_the_point(ahead)
    return Draft("fate", said, [early, late, *noes], right, reason, is_obvious)


def _timings(ahead: Outlook, goal: Step, yes: str) -> tuple[str, str, int]:
    """The options for an early and a late success, which may be equal, and the first late tick."""
    kind: type = type(ahead.last_fault)
    if kind not in TIMINGS or (goal.node in ahead.victims and not ahead.is_anyones(goal)):
        return yes, yes, 0
    due = ahead.usual.at(goal)
    end = ahead.end_of(ahead.faults[-1])
    early, late = TIMINGS[kind if end > due else do.Drop]
    return f"{yes}, {early}", f"{yes}, {late}", max(end, due + 1)


def _is_foregone(ahead: Outlook, step: Step) -> bool:
    """Whether the step is late only because the message that asks for it is."""
    if not (ahead.arrivals and isinstance(ahead.last_fault, do.Delay)):
        return False
    if ahead.faults[-1].onset.tick < ahead.first_tick:
        return False
    late = ahead.arrivals[0]
    is_direct = step.node == late.node != ahead.client and ahead.at(step) == late.at
    return is_direct or (_is_only_way(ahead) and ahead.at(step) >= late.at)


def _is_beside_the_point(ahead: Outlook) -> bool:
    """Whether nobody expects the fault to hold up the request: a copy, or a call for an old one."""
    hit = ahead.hit
    if hit is None:
        return False
    is_call = hit.receiver != ahead.client and not ahead.has_peers(str(hit.receiver))
    return (is_call and hit.at < ahead.first_tick) or isinstance(ahead.last_fault, do.Copy)


def _is_only_way(ahead: Outlook) -> bool:
    """Whether the latest fault delays the only message that carries the request on."""
    hit = ahead.hit
    if not (hit and isinstance(ahead.last_fault, do.Delay) and ahead.open_goals):
        return False
    sent = (one for _, one in ahead.events("message-sent") if one.at == hit.at)
    is_single = sum(type(one.body) is type(hit.body) for one in sent) == 1
    causes = (one for goal in ahead.open_goals for one in ahead.usual.causes(goal.seq))
    return is_single and any(one.message == hit.message for one in causes)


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


def _schedule(ahead: Outlook) -> Drafts:
    """In a protocol that never rests: the first step that the faults disturb, or the next one."""
    usual = ahead.usual
    nodes = {*ahead.working} - ahead.victims
    halfway = (ahead.now + ahead.last_tick) // 2
    goals = [one for one in ahead.expected if one.node in nodes and usual.at(one) > ahead.now]
    goals = _nearest(ahead, goals)
    if ahead.requests or not (goals and ahead.is_settled and usual.at(goals[-1]) > halfway):
        return
    ticks = {one.deed: ahead.at(one) for one in ahead.coming}
    early = [one for one in goals if usual.at(one) <= halfway]
    disturbed = [one for one in early if ticks.get(one.deed) != usual.at(one)]
    for goal in (*disturbed[:1], goals[0]):
        if draft := _on_schedule(ahead, goal):
            yield draft
            return


def _on_schedule(ahead: Outlook, goal: Step) -> Draft | None:
    """None if the node takes a step under another label at that tick, which may be as good."""
    who = ahead.named(goal.node)
    due = ahead.usual.at(goal)
    slowed = f"No, but {who} goes on later"
    stopped = f"No, and {who} gets no further"
    own = [one for one in ahead.coming if one.node == goal.node and one.is_final]
    kinds = {kind_of_label(one.label) for one in ahead.expected}
    progress = [one for one in own if one.value or kind_of_label(one.label) in kinds]
    later = [one for one in progress if ahead.at(one) >= due]
    step = next((one for one in own if one.label == goal.label), None)
    if step and ahead.at(step) <= due:
        right = YES
        reason = from_account(ahead, [step], what_sufficed(ahead, step))
    elif later and ahead.at(later[0]) > due:
        right = slowed
        reason = from_account(ahead, later[:1], what_lacked(ahead, goal))
    elif ahead.problem and not later:
        right = stopped
        reason = from_account(ahead)
    else:
        return None
    said = f"{capitalised(asked(who, goal.label))} by tick {due}, as it would without faults?"
    return Draft(
        "schedule", said, (YES, slowed, stopped), right, reason, _is_beside_the_point(ahead)
    )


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
    """A property that is violated, or else the first one that may concern the faulty message.

    Nodes that have no task but to notice a crash are asked about liveness, and others about safety.
    """
    only_watches = not ahead.expected and isinstance(ahead.last_fault, do.Crash)
    claims = [one for one in ahead.protocol.properties if one.nature is Nature.SAFETY]
    if ahead.hit:
        words = {ahead.hit.receiver, "twice"}
        claims.sort(key=lambda one: words.isdisjoint(one.sentence.split()))
    if only_watches:
        claims = [one for one in ahead.protocol.properties if one not in claims] + claims
    drafts = [draft for one in claims for draft in general.verdict_on(ahead, one)]
    if failed := [one for one in drafts if one.right == NO and one.reason.text]:
        yield failed[0]
    elif held := [one for one in drafts if one.right == YES]:
        fact = f"{fate_of_hit(ahead)} {good_end(ahead)}"
        yield held[0]._replace(reason=from_account(ahead, fact=fact))
