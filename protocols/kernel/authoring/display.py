"""Lets a protocol define how its messages and roles are shown apart from their classes.

The classes then hold only the rules, and the file with the rules imports no drawing code.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, overload

from protocols.kernel.authoring.message import Arrow, Message, Sending
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.node_status import Status, Waits
from protocols.kernel.common.errors import Misdeclared

type InWords[M: Message] = Callable[[M, Callable[[str], str]], str]
type DrawnAs[M: Message] = Callable[[M, Sending], Arrow]
type PlayerPrompt[N: Node[Any]] = Callable[[N, Any], str]


@dataclass(frozen=True)
class MessageDisplay[M: Message]:
    """One decorator for each display method of Message."""

    kind: type[M]

    def in_words(self, function: InWords[M]) -> InWords[M]:
        return _define(self.kind, "in_words", function)

    def drawn_as(self, function: DrawnAs[M]) -> DrawnAs[M]:
        return _define(self.kind, "drawn_as", function)


@dataclass(frozen=True)
class RoleDisplay[N: Node[Any]]:
    """One decorator for each display method of Node."""

    role: type[N]

    def shown_as[S: Status | None](self, function: Callable[[N], S]) -> Callable[[N], S]:
        return _define(self.role, "shown_as", function)

    def waits_for[W: Waits | None](self, function: Callable[[N], W]) -> Callable[[N], W]:
        return _define(self.role, "waits_for", function)

    def player_prompt(self, function: PlayerPrompt[N]) -> PlayerPrompt[N]:
        return _define(self.role, "player_prompt", function)


@overload
def display_of[M: Message](kind: type[M]) -> MessageDisplay[M]: ...
@overload
def display_of[N: Node[Any]](kind: type[N]) -> RoleDisplay[N]: ...
def display_of(kind: Any) -> MessageDisplay[Any] | RoleDisplay[Any]:
    """Declares a function as a display method of a message or a role: `@display_of(Vote).in_words`.

    A message has `in_words` and `drawn_as`; a role has `shown_as`, `waits_for` and `player_prompt`.
    The function takes the method's arguments, and subclasses inherit it. Raises Misdeclared for a
    class that already has the method, or that other protocols use too.
    """
    if isinstance(kind, type) and issubclass(kind, Message):
        return MessageDisplay(kind)
    if isinstance(kind, type) and issubclass(kind, Node):
        return RoleDisplay(kind)
    said = f"@display_of needs the class of a message or a role, not {kind!r:.60}."
    raise Misdeclared(f"{said} Write `@display_of(Vote).in_words`, for example.")


def _define[Function: Callable[..., Any]](kind: type, method: str, function: Function) -> Function:
    name, package = kind.__name__, kind.__module__.rpartition(".")[0]
    if package.startswith("protocols.") and function.__module__.rpartition(".")[0] != package:
        said = f"Other protocols use {name} too, so its `{method}` cannot be replaced."
        raise Misdeclared(f"{said} Derive a class of your own from {name}.")
    if method in vars(kind):
        raise Misdeclared(f"{name} already has `{method}`. Keep one of the two.")
    setattr(kind, method, function)
    return function
