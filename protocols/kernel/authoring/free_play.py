"""What a protocol declares for free play: its normal case, and the button for its usual request.

Parley finds both by their types, so they reserve no name in a protocol's class.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import View
from protocols.kernel.common.errors import Misdeclared

Recipients = Callable[[Any, View], Iterable[Node[Any] | str] | Node[Any] | str]


class FreePlay(NamedTuple):
    """The normal case, which keeps running while the user disturbs it.

    `query` is a link's query without faults; it may have requests that start the protocol.
    `strategy` is what the traitor switch applies. `button=False`: no request is the usual one.
    `instance` is what the diagram calls the instances of a repeated algorithm: “Transaction”.
    `introduction` is the name of the preset whose captions free play offers as “How it works”.
    """

    query: str = ""
    strategy: str = "split"
    button: bool = True
    instance: str = ""
    introduction: str = ""


class UsualRequest(NamedTuple):
    """What `@usual_request` declares."""

    request: str
    label: str
    suffix: str
    choices: dict[str, tuple[str, ...]]
    recipients: Recipients


def usual_request(
    request: str, label: str, suffix: str = "at {node}", /, **choices: tuple[str, ...]
) -> Callable[[Recipients], UsualRequest]:
    """The button for a request. `def f(self, view)` returns the nodes that can take it now, or
    their ids, or a sentence that says why none can.

    The running nodes among them take turns, and so do the choices of each argument; `choices`
    narrows those. `suffix` follows the label and names the recipient: “to {node}”. The label
    may name an argument: “Add {server}”.

    The first declaration is the main button. The next two for other requests are buttons beside it,
    which skip the nodes and choices that would be ignored.

    If a role has at most two requests, and the first has one argument whose choices are at most
    eight nodes of that role, each choice gets its own button. In free play, a click on one node and
    then on another also makes that request.
    """
    if not all(isinstance(text, str) for text in (request, label, suffix)):
        example = '`@usual_request("submit", "Send a command")`'
        raise Misdeclared(f"@usual_request needs a request's name and a label. Write {example}.")
    return lambda recipients: UsualRequest(request, label, suffix, choices, recipients)


def free_play_of(protocol: type) -> FreePlay | None:
    """The class's own declaration; that of a base class may not fit its parameters."""
    return next((one for one in vars(protocol).values() if isinstance(one, FreePlay)), None)


def usual_requests_of(protocol: type) -> list[UsualRequest]:
    """The declarations of the class, then those of its base classes."""
    members = (one for base in protocol.__mro__ for one in vars(base).values())
    return [one for one in members if isinstance(one, UsualRequest)]
