"""Whether a node would ignore a request: its handler runs on the node's state, beside the run.

A request is ignored if its handler changes no field and has no effect. A handler that also reads no
field and does not call `narrate` decides nothing: it stands for a local event, which is possible.
playground/runs/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping, Sequence
from functools import cached_property
from itertools import islice, product
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.node import Desk, Node, State, Toss
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.seat import Place
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import freeze_again, thaw
from protocols.kernel.common.wording import capitalised
from protocols.kernel.scenario.intervention import Args
from protocols.kernel.scenario.validation import choices
from protocols.story.readers.muted import muted

COMBINATIONS_MAX: Final = 64
"""combinations of one request's choices that are tried; with more, the request stays possible"""


class Finding(NamedTuple):
    """The first arguments with which the node acts, or else None and the reason.

    It stays true while the fields with the numbers in `read` have these values.
    """

    args: Args | None
    why_not: str
    read: tuple[tuple[int, Hashable], ...]


class _Acted(BaseException):
    """Ends a trial early. Not an Exception, so an author's `except Exception` lets it pass."""


class RequestTrials:
    """The results depend only on the given state, so copies of a reader can share one instance."""

    def __init__(self, protocol: Protocol) -> None:
        self._protocol = protocol
        self._found: dict[tuple[str, str, bool], tuple[Sequence[Args], Finding]] = {}
        self._endless: set[str] = set()  # requests whose handler Parley had to stop

    @cached_property
    def _combinations(self) -> dict[str, dict[str, tuple[Args, ...]]]:
        return {
            node: {
                request: combinations_of(choices(place, request))
                for request in place.seat.role.handlers.requests
            }
            for node, place in self._protocol.places.items()
        }

    def ignored_by(self, node: str, state: State) -> dict[str, Any]:
        """The JSON of each request that the node would ignore with its first choices."""
        ignored = {}
        for request, combinations in self._combinations[identity(node)].items():
            args, why_not, _ = self.first_accepted(node, state, request, combinations)
            if combinations and args != combinations[0]:
                ignored[request] = {"why_not": why_not, "instead": dict(args or ())}
        return ignored

    def first_accepted(
        self, node: str, state: State, request: str, candidates: Sequence[Args]
    ) -> Finding:
        """Runs the handler again only if a field that it has read has changed."""
        key = (node, request, candidates is self._combinations[identity(node)][request])
        tried, found = self._found.get(key, ((), None))
        if found and (tried is candidates or tried == candidates):
            for number, value in found.read:
                if state[number] is not value and state[number] != value:
                    break
            else:
                return found
        with muted(type(self._protocol)):
            found = self._tried(self._protocol.places[node], state, request, candidates)
        self._found[key] = candidates, found
        return found

    def _tried(
        self, place: Place, state: State, request: str, candidates: Sequence[Args]
    ) -> Finding:
        accepted = None
        reasons: list[str] = []
        read: set[int] = set()
        for count, args in enumerate(candidates):
            node = place.thawed(state, Desk(()))
            reason = None if count == COMBINATIONS_MAX else self._why_ignored(node, request, args)
            read.update(map(node.field_numbers.__getitem__, _fields_read(node)))
            if reason is None:
                accepted, reasons = args, []
                break
            reasons.append(reason)
        values = tuple((number, state[number]) for number in read)
        return Finding(accepted, reasons[0] if reasons else "", values)

    def _why_ignored(self, node: Node[Any], request: str, args: Args) -> str | None:
        """None if the node acts. A handler that raises counts as acting: the run will report it."""
        desk = node.desk
        assert desk is not None
        if request in self._endless:
            return None

        def thaw_unless_acted(value: Hashable) -> Any:
            # What the handler reads after it has acted cannot change the answer.
            if _has_acted(node, desk):
                raise _Acted
            return thaw(value)

        node.__dict__["_thaw"] = thaw_unless_acted
        try:
            node.handlers.requests[request].method(node, *(value for _, value in args))
            is_local_event = not (desk.said or _fields_read(node))
            return None if is_local_event or _has_acted(node, desk) else _reason(node, desk)
        except Interrupted:
            self._endless.add(request)
        except _Acted, Toss, Exception, SystemExit:
            return None
        finally:
            del node.__dict__["_thaw"]  # a cycle would keep the thawed fields in memory
        return None


def combinations_of(choices_by_name: Mapping[str, Sequence[str]]) -> tuple[Args, ...]:
    """The arguments that are tried, and one more if there are more."""
    each = ([(name, value) for value in values] for name, values in choices_by_name.items())
    return tuple(islice(product(*each), COMBINATIONS_MAX + 1))


def _fields_read(node: Node[Any]) -> set[str]:
    return node.__dict__.keys() & node.field_numbers


def _has_acted(node: Node[Any], desk: Desk) -> bool:
    if desk.effects:
        return True
    state, numbers = node.frozen, node.field_numbers
    for name, value in node.__dict__.items():
        if name in numbers and value is not (old := state[numbers[name]]):
            new = freeze_again(value, old)
            if new is not old and new != old:
                return True
    return False


def _reason(node: Node[Any], desk: Desk) -> str:
    """Not the handler's docstring, which describes the step in which the node acts."""
    why = f"{capitalised(str(desk.why)).rstrip('.')}." if desk.why else ""
    return why or str(desk.said) or f"{node.title} would ignore this request now."
