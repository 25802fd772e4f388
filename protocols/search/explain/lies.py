"""Finds which of a strategy's lies a violation needs, by replays in which the others are true."""

from __future__ import annotations

from typing import Final

from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.seat import titles_of
from protocols.kernel.authoring.strategy import person
from protocols.kernel.common.wording import listed
from protocols.kernel.execution.lie_step import NO_MESSAGE
from protocols.kernel.scenario import intervention as do
from protocols.kernel.simulation.event import Event, honest_name, lie_named
from protocols.run import Run
from protocols.search.counterexample.shrink import violates, with_interventions, without_unneeded
from protocols.story.words.events import named

LIES_MAX: Final = 200
"""of more lies only the first is told, because each may cost a replay"""


def deciding_lies(run: Run, name: str, end: int) -> dict[int, str]:
    """Sentences by the numbers of their events, about lies that together violate that property.

    Only the first `end` events count. A sentence names all receivers of its lie, needed or not.
    Lies that the scenario writes out are not told here.
    """
    titles = titles_of(run.scenario.protocol.places)

    def words(message: Message | None) -> str:
        assert message is not None
        return f"“{message.in_words(titles.__getitem__) or named(message)}”"

    def content(lie: Event) -> tuple[object, ...]:
        return lie.kind, lie.at, lie.node, lie.body, lie.honest

    told = {}
    for lie in (run.events[seq] for seq in _needed(run, name, end)):
        alike = [seq for seq in range(end) if content(run.events[seq]) == content(lie)]
        receivers = listed(dict.fromkeys(titles[str(run.events[seq].receiver)] for seq in alike))
        instead = "" if lie.honest is NO_MESSAGE else f" instead of {words(lie.honest)}"
        what = words(lie.body) + instead
        told[alike[0]] = f"{titles[str(lie.node)]} lies to {receivers}: {what}."
    return told


def _needed(run: Run, name: str, end: int) -> list[int]:
    """Without any one of them the property holds. Withheld messages stay withheld."""
    scenario = run.scenario
    written = {one.message for one in scenario.do if isinstance(one, do.Say)}
    given = [
        one._replace(strategy=person.__name__) if isinstance(one, do.Traitor) else one
        for one in scenario.do
    ]
    lies: dict[do.Intervention, int] = {}
    for seq, event in enumerate(run.events[:end]):
        if event.honest is None or honest_name(event) in written:
            continue
        named_lie = lie_named(event) and do.Say(str(honest_name(event)), (), lie_named(event))
        if event.kind == "message-withheld":
            given.append(named_lie or do.Say(str(event.message), None))
        elif named_lie:
            lies.setdefault(named_lie, seq)
        elif event.kind == "message-sent" and event.body is not None:
            lies[do.Say(str(event.message), do.changed_fields(event.honest, event.body))] = seq

    def suffice(some: tuple[do.Intervention, ...]) -> bool:
        return violates(with_interventions(scenario, (*given, *some)), name)

    if not (0 < len(lies) <= LIES_MAX and suffice(tuple(lies))):
        return [*lies.values()][:1]
    return [lies[one] for one in without_unneeded(tuple(lies), suffice)]
