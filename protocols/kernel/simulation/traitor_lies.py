"""What a traitor sends in place of an honest message: by hand, by strategy or by a named lie."""

from __future__ import annotations

from protocols.kernel.authoring.message import Message, lies
from protocols.kernel.authoring.named_lie import fitting_lie
from protocols.kernel.authoring.node import Send
from protocols.kernel.authoring.strategy import Lie
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.common.twins import identity
from protocols.kernel.execution.lie_step import Told, told
from protocols.kernel.scenario.validation import lie_value
from protocols.kernel.simulation.live_run import LiveRun


def sent_by_traitor(live: LiveRun, copy: str, name: str, send: Send) -> Message | None:
    """What the traitor really sends: what the user chose, otherwise what its strategy returns."""
    message, node = send.message, identity(copy)
    if name in live.schedule.says and not live.schedule.says[name].lie:
        fields = live.schedule.says[name].fields
        if fields is None or {key for key, _ in fields} <= set(lies(message, node)):
            return _by_hand(live, name, message)
    strategy = live.scenario.protocol.strategies().get(live.world.traitors[node])
    if strategy is None:  # a twin, or a traitor with a named lie
        return message
    place = live.places[copy]
    self_view = place.thawed(live.machine.state(live.world.states[copy]), None)
    index = live.places[send.to].number
    try:
        said = strategy.forge(Lie(message, send.to, index, self_view, (live.seed, name)))
    except (Exception, SystemExit) as error:
        live.raise_bug(f"in the strategy {strategy.name}", error)
    if said is not None and said != message and _forged(message, said, node):
        wrong = f"The strategy {strategy.name} forges {said!r} in place of {message!r}."
        live.raise_bug("", ProtocolMistake(wrong, *first_line(strategy.forge)))
    return said


def named_lie(live: LiveRun, copy: str, name: str, send: Send) -> tuple[str, list[Told]]:
    """The name of the lie that changes this message, and what the traitor sends; else nothing."""
    world, say = live.world, live.schedule.says.get(name)
    allowed = live.machine.lies[identity(copy)]
    chosen = say.lie if say else world.traitors[identity(copy)]
    if chosen not in allowed:
        return "", []
    node = live.places[copy].thawed(live.machine.state(world.states[copy]), None)
    key, index = (copy, send.to, send.message), live.places[send.to].number
    repetition = 0 if say else world.lies.get(key, 0)
    lie = Lie(send.message, send.to, index, node, (live.seed, name), repetition, bool(say))
    try:
        named = allowed[chosen] if say else fitting_lie(allowed, node, chosen)
        chosen = named.name if named else chosen
        sent = told(named, lie) if named else []
    except (Exception, SystemExit) as error:
        live.raise_bug(f"in the lie `{chosen}`", error)
    if sent:
        world.lies[key] = repetition + 1
    if sent and say:
        live.took_effect(str(say))
    return chosen, sent


def _by_hand(live: LiveRun, name: str, message: Message) -> Message | None:
    say = live.schedule.says[name]
    live.took_effect(str(say))
    kind, fields = type(message), say.fields
    lie = {key: lie_value(kind, key, value) for key, value in fields or ()}
    return None if fields is None else message.but(**lie)


def _forged(honest: Message, said: Message, node: str) -> bool:
    """Whether a lie changes what its sender cannot: a signature, or a field without a domain."""
    pairs = zip(honest.pairs(), said.pairs(), strict=True)
    changed = {name for (name, old), (_, new) in pairs if old != new}
    return type(honest) is not type(said) or not changed <= set(lies(honest, node))
