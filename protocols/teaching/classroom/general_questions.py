"""The kinds of question that need no fault."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Hashable
from typing import Final

from protocols.kernel.authoring.property import Nature, Property
from protocols.kernel.common.values import order, text
from protocols.kernel.common.wording import capitalised
from protocols.run import why_unjudged
from protocols.story.facts.guesses import in_plural
from protocols.teaching.classroom.draft import NO, YES, Draft, Drafts, Reason, asked
from protocols.teaching.classroom.known_words import known_label
from protocols.teaching.classroom.outlook import BLANK, REQUEST_TICKS, Outlook, Step
from protocols.teaching.classroom.reasons import why_never, why_step

NO_DECISION: Final = "No decision"
HARMS: Final = {
    "Lost": "Is anything lost that a client was told is stored?",
    "Inconsistent": "Do the nodes end up with states that contradict each other?",
}
CODED_VALUE: Final = re.compile(r"\w\W\w")
"""a cell that only its state view explains, such as “1+S4”"""


def without_faults(ahead: Outlook) -> Drafts:
    """The most telling one first."""
    yield from _decision(ahead)
    yield from result_of(ahead, ahead.requests)
    yield from _harm(ahead)
    yield from _last_step(ahead)
    yield from _next_holder(ahead)
    drafts = [draft for one in ahead.protocol.properties for draft in verdict_on(ahead, one)]
    yield from (one for one in drafts if one.right != YES)
    yield from [one for one in drafts if one.right == YES][:1]


def deciders(ahead: Outlook) -> list[str]:
    """The nodes that have yet to decide, of the role with the most nodes."""
    done = {node for node, (_, seq) in ahead.decisions.items() if seq < ahead.count}
    nodes = [one for one in ahead.working if one in ahead.usual.decisions and one not in done]
    peers: list[str] = max(map(ahead.peers, nodes), key=len, default=[])
    return [one for one in nodes if one in peers]


def possible_decisions(ahead: Outlook, node: str) -> set[Hashable]:
    """The usual decisions, and the values that the role, a message or a request allows."""
    values = {value for value, _ in ahead.usual.decisions.values()}
    values |= set(ahead.protocol.places[node].seat.role.options.get("decision", ())) - set(BLANK)
    if len(values) == 1:
        domains = (one.domain for kind in ahead.protocol.messages for one in kind.fields)
        wider = (set(one.values) for one in domains if one and values <= set(one.values))
        values = next(wider, values)
    values.update(ahead.arguments(one).get("value") for one in ahead.requests)
    return values - set(BLANK)


def _decision(ahead: Outlook) -> Drafts:
    if not (nodes := deciders(ahead)):
        return
    node = nodes[0]
    value, seq = ahead.decisions[node]
    right = text(value)
    options = [*map(text, sorted(possible_decisions(ahead, node), key=order)), NO_DECISION]
    own = [one.seq for one in ahead.coming if one.node == node and right in one.label.split()]
    whys = (why_step(ahead, one, f"decides {right}") for one in (*own, seq))
    reason = Reason(next(filter(None, whys), ""), seq)
    said = f"What does {ahead.named(node)} decide?"
    yield Draft(f"{node}.decision", said, options, right, reason)


def result_of(ahead: Outlook, requests: list[Step]) -> Drafts:
    """The latest value that one of them returns: the step that follows it ends with that value."""
    for request in reversed(requests):
        later = (one for one in ahead.coming if one.node == request.node and one.seq > request.seq)
        step = next((one for one in later if one.is_final and one.value), None)
        if step is None or step.value in request.label.split():
            continue
        verb = step.label.removesuffix(f" {step.value}")
        if verb == step.label or len(verb.split()) > 2 or not in_plural(verb):
            continue
        marks = (one for seq in range(ahead.end) for one in ahead.run.beside(seq).get("marks", ()))
        values = {one["text"] for one in marks if one["label"].endswith(f" {one['text']}")}
        options = [*sorted(values | {step.value}), "Nothing"]
        reason = Reason(ahead.problem or why_step(ahead, step.seq), step.seq, bool(ahead.problem))
        said = f"What {asked(ahead.named(step.node), verb)}?"
        yield Draft("result", said, options, step.value, reason)
        return


def _harm(ahead: Outlook) -> Drafts:
    """A loss or an inconsistency that violates no property, and that the class has not seen."""
    since, situation = ahead.latest("situation")
    if ahead.problem and since >= ahead.count and (said := HARMS.get(situation["word"])):
        yield Draft("harm", said, (YES, NO), YES, Reason(ahead.problem, since, is_problem=True))


def _last_step(ahead: Outlook) -> Drafts:
    """The last step that a request or the start leads to."""
    if ahead.problem or ahead.offices(ahead.seqs_since(ahead.now)):
        return
    clients = {one.node for one in ahead.requests}
    has_task = bool(clients) or ahead.now < REQUEST_TICKS
    times = Counter(one.deed for one in ahead.steps)
    goals = [one for one in ahead.expected if one.value]
    goals = goals or [one for one in ahead.expected if in_plural(one.label) or one.node in clients]
    pairs = [
        (step, goal)
        for step in reversed(ahead.steps)
        for goal in goals
        if step.node == goal.node and step.includes(goal) and not CODED_VALUE.search(goal.value)
    ]
    seen = {goal for step, goal in pairs if step.seq < ahead.count}
    for step, goal in pairs:
        is_task = has_task and times[goal.deed] == 1
        is_repeated = ahead.at(step) > ahead.at(goal) and step.value == goal.value
        if goal not in seen and (is_task or is_repeated) and (label := known_label(ahead, goal)):
            said = f"{capitalised(asked(ahead.named(step.node), label))}?"
            reason = Reason(why_step(ahead, step.seq), step.seq)
            yield Draft("whether", said, (YES, NO), YES, reason)
            return


def _next_holder(ahead: Outlook) -> Drafts:
    held = {one.value: one.node for one in ahead.offices(range(ahead.count))}
    coming = ahead.offices(range(ahead.count, ahead.end))
    step = next((one for one in coming if held.get(one.value) != one.node), None)
    if step and ahead.has_peers(step.node):
        titles = {one: ahead.protocol.places[one].seat.title for one in ahead.peers(step.node)}
        options = [*titles.values(), "Nobody"]
        reason = Reason(why_step(ahead, step.seq, step.label), step.seq)
        yield Draft("next", f"Who is the next {step.value}?", options, titles[step.node], reason)


def verdict_on(ahead: Outlook, claim: Property) -> Drafts:
    """Whether the property holds, unless the class has seen the verdict."""
    seq = ahead.verdicts.get(claim.name)
    verdict = None if seq is None else ahead.run.events[seq]
    is_safety = claim.nature is Nature.SAFETY
    is_met = verdict.kind == "property-satisfied" if verdict else is_safety
    is_known = seq is not None and seq < ahead.count and (is_safety or is_met)
    if claim.nature is Nature.WITNESS or is_known or not (is_safety or verdict):
        return
    if seq is not None and why_unjudged(ahead.run, seq):
        return
    no = NO if is_safety or ahead.is_settled or not ahead.run.scenario.live else "Not yet"
    if is_met:
        reason = Reason("", seq or ahead.end - 1)
    elif is_safety and seq is not None:
        violation = str(dict(ahead.run.events[seq].more)["reason"])
        reason = Reason(violation, seq, violation == ahead.problem)
    else:
        reason = why_never(ahead)
    ask = "Does this stay true" if is_safety else "Does this come true"
    said = f"{ask}: “{claim.sentence.rstrip('.')}”?"
    yield Draft(f"property.{claim.name}", said, (YES, no), YES if is_met else no, reason)
