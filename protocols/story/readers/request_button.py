"""The buttons for a protocol's usual requests: their recipients and values after each event.

playground/runs/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Any, Final, Self

from protocols.kernel.authoring.free_play import (
    FreePlay,
    UsualRequest,
    free_play_of,
    usual_requests_of,
)
from protocols.kernel.authoring.node import Node
from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.common.wording import listed, quoted
from protocols.kernel.scenario.intervention import Args, Request
from protocols.kernel.scenario.validation import choices
from protocols.kernel.simulation.event import Event
from protocols.story.readers.display_mistakes import is_too_early, raised_in, stop_json
from protocols.story.readers.request_trials import RequestTrials, combinations_of
from protocols.views.past import ROUTINE, Past, concerns_node
from protocols.views.watched_nodes import copied_nodes, follows_unread

CLICKS_AHEAD: Final = 10  # that the page can make before it gets the next button
BUTTONS_MAX: Final = 3  # the main button and the further ones
STARTING: Final = "The nodes have not started yet."
STOPPED: Final = "This button has an error."


def request_button(protocol: Protocol) -> RequestButton | None:
    """None for a protocol without a usual request."""
    usual = usual_request_of(protocol)
    return usual and RequestButton(protocol, usual)


def usual_request_of(protocol: Protocol, name: str = "") -> UsualRequest | None:
    """The request of the main button, or that of any button with this name."""
    return next((one for one in _usual_requests(protocol) if name in ("", one.request)), None)


def _usual_requests(protocol: Protocol) -> list[UsualRequest]:
    """The first declaration of each request that a node has; by default the first request."""
    roles = (place.seat.role for place in protocol.places.values())
    labels = {one.name: one.label for role in roles for one in role.handlers.requests.values()}
    candidates = usual_requests_of(type(protocol)) or [
        UsualRequest(name, label.rstrip("… "), "({node})", {}, lambda _, view: view.nodes.values())
        for name, label in islice(labels.items(), 1)
    ]
    usual: dict[str, UsualRequest] = {}
    for one in candidates:
        if one.request in labels:
            usual.setdefault(one.request, one)
    wanted = (free_play_of(type(protocol)) or FreePlay()).button
    return list(usual.values())[:BUTTONS_MAX] if wanted else []


class RequestButton:
    """Reads the events of a run in order. After a mistake it says so and stops; the run goes on."""

    def __init__(self, protocol: Protocol, usual: UsualRequest) -> None:
        self._protocol, self._usual = protocol, usual
        places = protocol.places.items()
        self._nodes = {node: place.thawed(place.fresh(), None) for node, place in places}
        self._allowed = {
            node: choices(place, usual.request)
            for node, place in places
            if usual.request in place.seat.role.handlers.requests
        }
        self._choices = {node: args | usual.choices for node, args in self._allowed.items()}
        # The node whose last request is the oldest comes first.
        self._turns = [node for node, args in self._choices.items() if all(args.values())]
        self._made = 0
        self._inputs: tuple[object, int] | None = None
        self._stopped = False
        self._found: list[str] | str | None = None  # the recipients, until they may have changed

    def copy(self) -> Self:
        """A copy that can read other events."""
        made = shallow_copy(self)
        made._nodes = copied_nodes(self._nodes)
        return made

    def read(self, event: Event, past: Past) -> dict[str, Any] | None:
        """The button, if the event has changed it. `past` has read the event."""
        if self._stopped:
            return None
        if event.kind == "request-made" and dict(event.more)["request"] == self._usual.request:
            self._count(event.node)
        elif self._inputs and not concerns_node(event):
            return None
        if self._refresh(event, past) or event.kind not in ROUTINE:
            self._found = None
        try:
            self._found = self._found or self._recipients(past)
            return self._offer(self._found, past)
        except (Exception, SystemExit) as error:
            if is_too_early(error, past):
                return self._change_to(STARTING)
            self._stopped = True
            return self._shown(STOPPED) | {"stopped": stop_json(self._mistake(error, event, past))}

    def offer_after(self, requests: Iterable[Request], past: Past) -> str:
        """In place of reading events: the next request without its tick, or "" if there is none."""
        for one in requests:
            if one.name == self._usual.request:
                self._count(one.node)
        places = self._protocol.places.items()
        self._nodes = {node: place.thawed(past.states[node], None) for node, place in places}
        return "".join(self._shown(self._recipients(past))["do"][:1])

    def _count(self, recipient: str | None) -> None:
        self._made += 1
        self._turns = sorted(self._turns, key=lambda node: node == recipient)

    def _refresh(self, event: Event, past: Past) -> bool:
        """Gives the node its new state, and says whether a field that was read has changed."""
        node = event.node or ""
        if node not in self._nodes or follows_unread(self._nodes[node], event, past.states[node]):
            return False
        self._nodes[node] = self._protocol.places[node].thawed(past.states[node], None)
        return True

    def _offer(self, recipients: list[str] | str, _past: Past, /) -> dict[str, Any] | None:
        return self._change_to(recipients)

    def _change_to(self, recipients: list[str] | str) -> dict[str, Any] | None:
        inputs = (recipients, self._made)
        shown = None if inputs == self._inputs else self._shown(recipients)
        self._inputs = inputs
        return shown

    def _mistake(self, error: BaseException, event: Event, past: Past) -> ProtocolMistake:
        """The line that raised the error, or the method's own if its result is of no use."""
        method = self._usual.recipients
        button = f"the button `{method.__name__}`"
        found = raised_in(method, error, f"in {button} at tick {event.at}", past)
        sentence = f"Parley cannot offer {button}: {error}."
        return found or ProtocolMistake(sentence, *first_line(method))

    def _ids(self, found: object) -> set[str]:
        """Of the nodes that the author's method has returned. Raises TypeError or ValueError."""
        ids = set()
        for one in found if isinstance(found, Iterable) and not isinstance(found, str) else [found]:
            node = one.id if isinstance(one, Node) else one
            if not isinstance(node, str) or node not in self._nodes:
                allowed = (
                    "a list of nodes or of their ids, or a sentence that says why none can act"
                )
                raise TypeError(f"{quoted(one)} is no node. Return {allowed}")
            ids.add(node)
        if ids and ids.isdisjoint(self._choices):
            titles = [node.title for node in self._nodes.values() if node.id in ids]
            raise ValueError(f"“{self._usual.request}” is no request of {listed(titles, 'or')}")
        return ids

    def _recipients(self, past: Past) -> list[str] | str:
        """The nodes that get the next requests, or why there is none."""
        found = self._usual.recipients(self._protocol, past.view_of(self._nodes))
        if isinstance(found, str) and found and found not in self._nodes:
            return found
        ids = set() if found == "" else self._ids(found)
        able = [node for node in self._turns if node in ids]
        if not able:
            return "No node can take this request now."
        running = [node for node in able if node not in past.down and node not in past.paused]
        state = "down" if able[0] in past.down else "paused"
        return running or f"{past.titles[able[0]]} is {state}."

    def _shown(self, recipients: list[str] | str) -> dict[str, Any]:
        if isinstance(recipients, str):
            return {"label": self._steady_label(), "do": [], "why_not": recipients}
        nodes = (recipients[click % len(recipients)] for click in range(CLICKS_AHEAD))
        clicks = [(node, self._args(node, self._made + click)) for click, node in enumerate(nodes)]
        do = list(dict.fromkeys(self._request(*click) for click in clicks))
        title = self._label(*clicks[0])
        return {"label": self._steady_label(), "do": do, "why_not": "", "title": title}

    def _label(self, node: str, args: Args, *, has_suffix: bool = True) -> str:
        label = f"{self._usual.label} {self._usual.suffix if has_suffix else ''}".rstrip()
        for name, value in (("node", node), *args):
            shown = self._nodes[value].title if value in self._nodes else str(value)
            label = label.replace(f"{{{name}}}", shown)
        return label

    def _steady_label(self) -> str:
        """The request's own label instead of one that names an argument."""
        if "{" not in self._usual.label:
            return self._usual.label
        role = type(self._nodes[next(iter(self._allowed))])
        return role.handlers.requests[self._usual.request].label.rstrip("… ")

    def _args(self, node: str, number: int) -> Args:
        """Of the request with that number. Raises ValueError for a choice that is not allowed."""
        for name, given in self._usual.choices.items():
            _check_choices(name, given, self._allowed[node][name])
        return tuple((name, each[number % len(each)]) for name, each in self._choices[node].items())

    def _request(self, node: str, args: Args) -> str:
        """The intervention without its tick."""
        return str(Request(node, self._usual.request, args, 0)).removesuffix("@0")


class FurtherButton(RequestButton):
    """Its label may name an argument. It skips the nodes and choices that would be ignored."""

    def __init__(self, protocol: Protocol, usual: UsualRequest, trials: RequestTrials) -> None:
        super().__init__(protocol, usual)
        self._trials = trials
        self._candidates: dict[str, tuple[int, tuple[Args, ...]]] = {}  # with `_made`, by node

    def _offer(self, recipients: list[str] | str, past: Past, /) -> dict[str, Any] | None:
        if isinstance(recipients, str):
            return self._change_to(recipients)
        request, reasons = self._usual.request, []
        for node in recipients:
            found = self._trials.first_accepted(node, past.states[node], request, self._next(node))
            if found.args is not None:
                inputs = ((node, found.args), self._made)
                if inputs == self._inputs:
                    return None
                self._inputs = inputs
                do = [self._request(node, found.args)]
                label = self._label(node, found.args, has_suffix=False)
                return {
                    "label": label,
                    "do": do,
                    "why_not": "",
                    "title": self._label(node, found.args),
                }
            reasons.append(found.why_not)
        return self._change_to(reasons[0])

    def _next(self, node: str) -> tuple[Args, ...]:
        """The node's choices, beginning with those whose turn it is."""
        made, candidates = self._candidates.get(node, (-1, ()))
        if made != self._made:
            turn = self._args(node, self._made)
            candidates = (turn, *combinations_of(self._choices[node]))
            self._candidates[node] = self._made, candidates
        return candidates


class FurtherButtons:
    """The buttons beside the main one."""

    def __init__(self, protocol: Protocol, trials: RequestTrials) -> None:
        further = _usual_requests(protocol)[1:]
        self._buttons = [FurtherButton(protocol, usual, trials) for usual in further]
        self._shown: list[dict[str, Any]] = [{} for _ in further]

    def __bool__(self) -> bool:
        return bool(self._buttons)

    def copy(self) -> Self:
        """A copy that can read other events."""
        made = shallow_copy(self)
        made._buttons = [button.copy() for button in self._buttons]
        return made

    def read(self, event: Event, past: Past) -> list[dict[str, Any]] | None:
        """All of them, if the event has changed one. `past` has read the event."""
        old = self._shown
        pairs = zip(self._buttons, old, strict=True)
        self._shown = [button.read(event, past) or shown for button, shown in pairs]
        return None if self._shown == old else self._shown


def _check_choices(name: str, given: object, allowed: Sequence[str]) -> None:
    if not (isinstance(given, Sequence) and set(map(str, given)) <= set(map(str, allowed))):
        among = f"a tuple of choices from {quoted(allowed)}"
        raise ValueError(f"`{name}` must be {among}, not {quoted(given)}")
