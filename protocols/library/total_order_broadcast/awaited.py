"""The messages that the members still need, so that the situation can name a missing one."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from protocols.kernel import Message, NetworkView, listed

from .deliveries import not_delivered, not_received
from .member import Broadcast, Member
from .notation import sender_of
from .rules import Agreed, IsisMember, Proposal
from .sequencer import Follower, Order, Sequencer


class Awaited(NamedTuple):
    """A message about the broadcast `name` that has been sent or was due, and has not arrived."""

    kind: type[Message]
    name: str
    sender: str
    receiver: str


def awaited(view: NetworkView) -> Iterator[Awaited]:
    """Read from the members' fields, because a crash can also keep a message from being sent."""
    for me in view.each(Member):
        for name in not_received(me, view.each(Member)):
            yield Awaited(Broadcast, name, sender_of(name), me.id)
    yield from _awaited_priorities(view)
    yield from _awaited_numbers(view)


def _awaited_priorities(view: NetworkView) -> Iterator[Awaited]:
    for me in view.each(IsisMember):
        for name in me.queue:
            sender = view.get(sender_of(name), IsisMember)
            if name not in sender.proposals and name not in me.agreed:
                yield Awaited(Agreed, name, sender.id, me.id)
            elif name in sender.proposals and me.id not in sender.proposals[name]:
                yield Awaited(Proposal, name, me.id, sender.id)


def _awaited_numbers(view: NetworkView) -> Iterator[Awaited]:
    for sequencer in view.each(Sequencer):
        for me in view.each(Follower):
            for name in not_delivered(me, view.each(Member)):
                if sequencer.has_received(name) and name not in me.numbers:
                    yield Awaited(Order, name, sequencer.id, me.id)


def on_their_way(view: NetworkView) -> list[Awaited]:
    return [_awaited_of(*one[:3]) for one in view.in_flight(Message)]


def _awaited_of(sender: str, receiver: str, message: Message) -> Awaited:
    assert isinstance(message, Broadcast | Proposal | Agreed | Order)
    return Awaited(type(message), message.name, sender, receiver)


def in_words(view: NetworkView, alike: list[Awaited]) -> str:
    """Messages of one class about one broadcast, without their receivers."""
    kind, name = alike[0][:2]
    senders = [view.name_of(one.sender) for one in alike]
    proposals = f"the proposals of {listed(senders)}" if senders[1:] else f"{senders[0]}'s proposal"
    return {
        Broadcast: f"broadcast {name}",
        Proposal: f"{proposals} for {name}",
        Agreed: f"the agreed priority of {name}",
        Order: f"the number of {name}",
    }[kind]
