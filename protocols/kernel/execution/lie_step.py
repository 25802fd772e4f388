"""Applies a named lie to one honest message, and checks that a traitor could send the result."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.message import Message, instance_of, with_instance
from protocols.kernel.authoring.named_lie import NamedLie
from protocols.kernel.authoring.repeating import Repeating
from protocols.kernel.authoring.strategy import Lie
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.common.limits import sends_per_handler_max
from protocols.kernel.common.wording import quoted


class NoMessage(Message):
    """What an honest node sends in place of a traitor's further message."""


NO_MESSAGE: Final = NoMessage()


class Told(NamedTuple):
    """`said` is None for a withheld message. `honest` is None for a true one."""

    to: str
    said: Message | None
    honest: Message | None


def told(named: NamedLie, lie: Lie) -> list[Told]:
    """What the traitor sends, in order. Empty if that is just the honest message.

    Raises ProtocolMistake, and whatever the author's function raises.
    """
    if not isinstance(lie.message, named.kinds):
        return []
    returned: object = named.forge(lie)
    if returned is lie.message:
        return []
    if returned is None:
        returned = []
    try:
        pairs = [(to, _in_instance(said, lie)) for to, said in _checked(returned, lie)]
    except ValueError as error:
        said = f"The lie `{named.name}` {error}."
        raise ProtocolMistake(said, *first_line(named.forge)) from None
    if pairs == [(lie.to, lie.message)]:
        return []
    found = [Told(to, said, NO_MESSAGE) for to, said in pairs]
    own = [place for place, one in enumerate(found) if one.to == lie.to]
    if not own:
        return [Told(lie.to, None, lie.message), *found]
    place = min(own, key=lambda one: found[one].said != lie.message)
    is_true = found[place].said == lie.message
    found[place] = found[place]._replace(honest=None if is_true else lie.message)
    return found


def _checked(returned: object, lie: Lie) -> Iterator[tuple[str, Message]]:
    """Raises ValueError with the rest of a sentence about the lie."""
    node = lie.node
    pairs: Any = [(lie.to, returned)] if isinstance(returned, Message) else returned
    if not isinstance(pairs, list | tuple) or not all(map(_is_pair, pairs)):
        allowed = "a message, None, or a list of pairs (receiver, message)"
        raise ValueError(f"returned {quoted(returned)}. Return {allowed}")
    if len(pairs) > sends_per_handler_max:
        raise ValueError(
            f"sends {len(pairs)} messages. At most {sends_per_handler_max} are allowed"
        )
    for to, said in pairs:
        if to not in node.others:
            raise ValueError(f"sends to {quoted(to)}. The other nodes: {', '.join(node.others)}")
        if type(said) not in node.protocol.messages:
            raise ValueError(f"sends {said.kind}, which is not in `messages`")
        if forged := _signatures(said, node.id) - _signatures(lie.message, node.id):
            field = min(name for name, _ in forged)
            raise ValueError(f"forges the signed field `{field}` of {said!r}")
        yield to, said


def _is_pair(given: object) -> bool:
    return isinstance(given, tuple | list) and len(given) == 2 and isinstance(given[1], Message)


def _signatures(message: Message, sender: str) -> set[tuple[str, object]]:
    """The fields with their values that the sender can only replay."""
    held, found = dict(message.pairs()), set[tuple[str, object]]()
    for name, domain in message.fields:
        if domain and domain.signed:
            found.add((name, held[name]))
        elif domain and domain.sealed:
            found |= {(name, (held[name], one)) for one in held[domain.sealed] if one != sender}
    return found


def _in_instance(said: Message, lie: Lie) -> Message:
    """A new message belongs to the honest one's instance, or else to that of its sender."""
    node = lie.node
    outside = node.outside_instances if isinstance(node, Repeating) else ()
    if instance_of(said) > 1 or isinstance(said, outside):
        return said
    is_outside = isinstance(node, Repeating) and isinstance(lie.message, outside)
    return with_instance(said, node.instance if is_outside else instance_of(lie.message))
