"""The sentences before a question: the faults and requests that its answer depends on."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from protocols.kernel.authoring.strategy import person, title_of
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import sides_of
from protocols.story.facts.fault_moments import fault_moments
from protocols.story.words.faults import sides_named
from protocols.story.words.lies import lie_clause
from protocols.story.words.onsets import onset_clause
from protocols.teaching.classroom.outlook import Outlook

LIES_MAX: Final = 6
"""messages of traitors that a premise names"""

MORE: Final = "More faults or requests follow."


def premise_of(ahead: Outlook, characters_max: int) -> str:
    """In the order of the run. What traitors do is left out first, and then what is past."""
    whole = " ".join(sentence for _, sentence in _sentences(ahead, tells_lies=True))
    if len(whole) <= characters_max:
        return whole
    said, ending = _sentences(ahead, tells_lies=False), list[str]()
    while said and sum(len(sentence) + 1 for _, sentence in said) > characters_max - len(MORE):
        if said[0][0] < ahead.count:  # the class has seen it
            del said[0]
        else:
            del said[-1]
            ending = [MORE]
    return " ".join([*(sentence for _, sentence in said), *ending])


def _sentences(ahead: Outlook, *, tells_lies: bool) -> list[tuple[int, str]]:
    """With their events. Beside faults, only the requests that are still to come."""
    scenario = ahead.run.scenario
    said: list[tuple[int, str]] = []
    for request in ahead.requests:
        if not (ahead.faults and ahead.count):
            said.append((request.seq, f"{ahead.told(request)}."))
        elif request.seq >= ahead.count:
            said.append((request.seq, f"{ahead.told(request)} at tick {ahead.at(request)}."))
    lies = {node: rest for node, *rest in _lies(ahead)} if tells_lies else {}
    parts = {str(part) for one in ahead.relevant for part in one.parts}
    for fault in fault_moments(scenario, {one: ahead.run.world.effective[one] for one in parts}):
        is_timed = fault.tick > ahead.now and str(fault.parts[0]).endswith(f"@{fault.tick}")
        sentence = onset_clause(scenario, fault) + (f" at tick {fault.tick}" if is_timed else "")
        turned = (one.node for one in fault.parts if isinstance(one, do.Traitor | do.Twin))
        own = [lies.pop(node) for node in turned if node in lies]
        if len(fault.parts) == len(own) == 1 and (ending := own[0][1]):
            said.append((fault.seq, f"{sentence} {ending}."))
        else:
            said += [(fault.seq, f"{one}.") for one in (sentence, *(lie for lie, _ in own))]
    return sorted(said, key=lambda one: one[0])


def _lies(ahead: Outlook) -> Iterator[tuple[str, str, str]]:
    """To whom a twin talks, and what a traitor is going to send, or else its strategy.

    Yields the node, a sentence, and the same as an ending for “… becomes a traitor”, if it has one.
    """
    turns = [one for _, one in ahead.events("node-turned")]
    # A traitor stops lying by taking the strategy `person`, which must not hide the one before.
    turns.sort(key=lambda one: dict(one.more).get("strategy") != person.__name__)
    for node, event in {str(one.node): one for one in turns}.items():
        messages = ahead.events("message-sent")
        sends = [(seq, one) for seq, one in messages if seq >= ahead.count and one.node == node]
        who, name = capitalised(ahead.named(node)), dict(event.more).get("strategy", "")
        sent = defaultdict[str, list[str]](list)
        for seq, one in sends:
            sent[ahead.run.beside(seq)["arrow"]["label"]].append(str(one.receiver))
        if sides := sides_of(event):
            yield node, capitalised(sides_named(ahead.protocol, node, sides)), ""
        elif len(sends) <= LIES_MAX and any(one.honest for _, one in sends):
            lies = ", ".join(f"“{label}” to {ahead.named(*to)}" for label, to in sent.items())
            yield node, f"{who} sends {lies}", f"and sends {lies}"
        elif clause := lie_clause(ahead.protocol, name):
            yield node, f"{who} {clause}", f"and {clause}"
        elif strategy := ahead.protocol.strategies().get(name):
            words = f"the strategy “{title_of(strategy)}”"
            yield node, f"{who} has {words}", f"with {words}"
