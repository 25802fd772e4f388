"""The lies that a protocol declares for its roles, and the roles that have none.

A traitor runs the honest handlers, and its lie replaces what they send. So its state is what really
happened, and a protocol without `Fault.TRAITOR` reads it like that of any other node.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.property import Roles, View
from protocols.kernel.authoring.strategy import Lie
from protocols.kernel.common.errors import Misdeclared

Role = type[Node[Any]]
Forge = Callable[[Lie], Message | Sequence[tuple[str, Message]] | None]
Needs = Sequence[str] | Callable[[Any, View], Sequence[str]]
EXAMPLE: Final = "`@lie_of(Coordinator, Decision)`"


class NamedLie(NamedTuple):
    """What `@lie_of` declares."""

    name: str
    doc: str
    forge: Forge
    roles: Roles
    kinds: tuple[type[Message], ...]
    when: Callable[[Any], object] | None
    needs: Needs | None
    replays: bool


class NoLie(NamedTuple):
    """A role without the switch Traitor, where it would apply a strategy or make a twin.

    A selected node of that role shows the `hint`, with a link to the preset of that name.
    """

    role: Role
    hint: str = ""
    preset: str = ""


def lie_of(
    role: Role | Roles,
    *kinds: type[Message],
    when: Callable[[Any], object] | None = None,
    needs: Needs | None = None,
    replays: bool = False,
) -> Callable[[Forge], NamedLie]:
    """What a traitor of that role does with its messages of these kinds. Links use the name.

    `def f(lie)` gets a Lie. It returns `lie.message` to tell the truth, another message, None to
    send nothing, or a list of pairs `(receiver, message)` to send all of these. It cannot forge a
    signed field. The docstring's first sentence begins with a verb: “Sends the opposite vote.”

    `when(node)` limits the lie to a status, such as leader. While it is false, the traitor tells
    the first lie of its role that fits.

    In free play, the switch presses the main button if the node would not lie otherwise. `needs`
    has other requests, or is a function of the node and the View that returns them. Each is the
    name of a usual request or an intervention, and its tick counts from the switch:
    `("write", "request:c2:read@10")`. With `replays`, the switch replays a run that is over.
    """
    roles = role if isinstance(role, tuple) else (role,)
    if not _are_classes(roles, Node) or not _are_classes(kinds, Message):
        raise Misdeclared(f"@lie_of needs a role, and then kinds of message. Write {EXAMPLE}.")
    given: dict[str, object] = {"when": when, "needs": needs}
    if not (when is None or callable(given["when"])):
        example = '`when=lambda me: me.role == "leader"`'
        raise Misdeclared(f"`when` of @lie_of is a function of the node. Write {example}.")
    if not (needs is None or callable(needs) or isinstance(given["needs"], tuple | list)):
        example = '`needs=("write",)`, with the comma'
        raise Misdeclared(f"`needs` of @lie_of is a tuple of requests. Write {example}.")

    def declare(forge: Forge) -> NamedLie:
        doc = " ".join((forge.__doc__ or "").split())
        return NamedLie(forge.__name__, doc, forge, roles, kinds, when, needs, replays)

    return declare


def _are_classes(given: Sequence[object], base: type) -> bool:
    return bool(given) and all(isinstance(one, type) and issubclass(one, base) for one in given)


def lies_of(protocol: type) -> dict[str, NamedLie]:
    """By name: those of the class, then those of its base classes."""
    found: dict[str, NamedLie] = {}
    for one in _all_declared(protocol, NamedLie):
        found.setdefault(one.name, one)
    return found


def roles_without_lie(protocol: type) -> list[NoLie]:
    """The declarations of the class, then those of its base classes."""
    return _all_declared(protocol, NoLie)


def _all_declared[Declared](protocol: type, kind: type[Declared]) -> list[Declared]:
    return [one for base in protocol.__mro__ for one in vars(base).values() if type(one) is kind]


def lies_of_role(protocol: type, role: Role) -> dict[str, NamedLie]:
    """By name, for any status."""
    return {name: one for name, one in lies_of(protocol).items() if issubclass(role, one.roles)}


def fitting_lie(lies: dict[str, NamedLie], node: Node[Any], chosen: str = "") -> NamedLie | None:
    """Of the lies of the node's role, the chosen one if it fits the status, or else the first."""
    in_order = sorted(lies.values(), key=lambda one: one.name != chosen)
    return next((one for one in in_order if one.when is None or one.when(node)), None)
