"""What a state view reads: the nodes after an event, and the messages up to that event."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, Self

from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import View


class Transfer(NamedTuple):
    """A message, and the tick at which it was sent, received or dropped."""

    at: int
    sender: str
    receiver: str
    message: Message


Transfers = Callable[[str, str], Sequence[Transfer]]
"""Gives the messages of a kind of event (“message-sent”) at a node."""
SentOfKind = Callable[[str, type[Message]], Sequence[Transfer]]


class Scene(View):
    """A View that also knows the messages so far. `quiet` and `idle` are always false."""

    _transfers: Transfers
    _sent_of_kind: SentOfKind | None
    _results: dict[str, dict[Any, Any]]

    def __new__(
        cls,
        view: View,
        transfers: Transfers,
        results: dict[str, dict[Any, Any]],
        sent_of_kind: SentOfKind | None = None,
    ) -> Self:
        """`results` is the cache of `by_node`; the caller removes a node that has changed."""
        made = super().__new__(cls, *view)
        made._transfers, made._results, made._sent_of_kind = transfers, results, sent_of_kind
        return made

    def received(self, node: str) -> Sequence[Transfer]:
        """The messages that were delivered to the node, in order, also before a crash."""
        return self._transfers("message-delivered", node)

    def sent(self, node: str, kind: type[Message] | None = None) -> Sequence[Transfer]:
        """The messages that the node has sent, in order; with `kind`, only those of that class.

        Other messages, such as heartbeats, then do not make Parley call the view again.
        """
        if kind and self._sent_of_kind:
            return self._sent_of_kind(node, kind)
        sent = self._transfers("message-sent", node)
        return [one for one in sent if isinstance(one.message, kind)] if kind else sent

    def dropped(self, node: str) -> Sequence[Transfer]:
        """The messages to the node that were dropped, in order."""
        return self._transfers("message-dropped", node)

    def last_received(self, node: str) -> Message | None:
        """The latest message that was delivered to the node."""
        received = self.received(node)
        return received[-1].message if received else None

    def by_node[N: Node[Any], T](self, role: type[N], row_of: Callable[[N], T]) -> dict[str, T]:
        """`{node.id: row_of(node)}` for a role, computed again only for nodes that have changed.

        `row_of` is a function or a method that reads nothing but its node. Later calls return the
        same rows, so copy a row before you change it.
        """
        rows = {}
        for node in self.each(role):
            known = self._results.setdefault(node.id, {})
            if row_of not in known:
                known[row_of] = row_of(node)
            rows[node.id] = known[row_of]
        return rows
