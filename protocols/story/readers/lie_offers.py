"""What the page offers of the named lies: for a node, for one message, and the requests they need.

playground/runs/wire/view_shapes.py describes the JSON. A lie that raises here is not
offered; the run reports the mistake if somebody tells it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any, Final, NamedTuple, Self

from protocols.kernel.authoring.message import Message
from protocols.kernel.authoring.named_lie import NamedLie, fitting_lie
from protocols.kernel.authoring.node import Node, State
from protocols.kernel.authoring.strategy import Lie
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import Interrupted, ProtocolMistake, Refused
from protocols.kernel.common.event_kinds import NODE_EVENTS
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.common.wording import listed, quoted
from protocols.kernel.execution.lie_step import told
from protocols.kernel.scenario.intervention import Request
from protocols.kernel.scenario.intervention_grammar import parse_intervention
from protocols.kernel.scenario.validation import legal
from protocols.kernel.simulation.event import Event
from protocols.story.readers.muted import muted
from protocols.story.readers.request_button import usual_request_of
from protocols.story.words.events import request_label
from protocols.views.past import Past

Json = dict[str, Any]
WAIT_TICKS: Final = 30
"""after the switch, for a button that the lie needs and that cannot be pressed yet"""
MESSAGES_KEPT_MAX: Final = 64
"""of one node in one state, with the lie that would change each"""


class Wanted(NamedTuple):
    """The requests that a traitor's lie needs since that tick, each with the ticks before it."""

    node: str
    since: int
    requests: tuple[tuple[str, int], ...]
    is_declared: bool


class Speaker(NamedTuple):
    """A node in a state, and the names of the lies about the messages that it has sent in it."""

    state: State
    node: Node[Any]
    lies: dict[tuple[str, Message], str]


class LieOffers:
    """Reads each event after the past has read it."""

    def __init__(self, past: Past, seed: int, *, is_live: bool) -> None:
        self._past, self._seed, self._is_live = past, seed, is_live
        self._protocol, self._lies = past.machine.protocol, past.machine.lies
        self._kinds = tuple(
            {kind: 0 for own in self._lies.values() for one in own.values() for kind in one.kinds}
        )
        self._speakers: dict[str, Speaker] = {}
        self._chosen: dict[str, str] = {}  # the strategies of the traitors
        self._shown: dict[str, str] = {}
        self._buttons: dict[str, Sequence[Json]] = {}
        self._wanted: tuple[Wanted, ...] = ()

    def copy(self, past: Past) -> Self:
        """A copy that follows a copy of the past."""
        made = shallow_copy(self)
        made._past, made._speakers = past, {}
        return made

    def of_message(self, event: Event) -> Json:
        """The lie that would change this honest message."""
        message, copy = event.body, event.node or ""
        if event.honest or message is None or not isinstance(message, self._kinds):
            return {}
        speaker, to = self._speaker(copy), identity(event.receiver or "")
        name = speaker.lies.get((to, message))
        if name is None:
            if len(speaker.lies) >= MESSAGES_KEPT_MAX:
                speaker.lies.clear()
            index, key = self._protocol.places[to].number, (self._seed, event.message or "")
            lie = Lie(message, to, index, speaker.node, key, is_single=True)
            fits = (one for one in self._lies[identity(copy)].values() if self._changes(one, lie))
            name = speaker.lies[to, message] = next((one.name for one in fits), "")
        return {"could_lie": name} if name else {}

    def of_step(self, event: Event, news: Json) -> Json:
        """The lie that fits the node's new state, and the requests that a traitor needs.

        `news` has the buttons that the event has changed. Raises ProtocolMistake.
        """
        found: Json = {}
        for key in news.keys() & {"button", "further_buttons"}:
            self._buttons = self._buttons | {key: [news[key]] if key == "button" else news[key]}
        node, is_turn = event.node or "", event.kind == "node-turned"
        if is_turn:
            self._chosen = self._chosen | {node: dict(event.more)["strategy"]}
            self._wanted = tuple(one for one in self._wanted if one.node != node)
        if self._lies.get(node) and (event.state or event.kind in NODE_EVENTS):
            lies, chosen = self._lies[node], self._chosen.get(node, "")
            fitting = self._tried(fitting_lie, lies, self._speaker(node).node, chosen)
            name = fitting.name if fitting else ""
            if is_turn or name != self._shown.get(node, ""):
                self._shown, found["fitting_lie"] = self._shown | {node: name}, name
            if is_turn and self._is_live and chosen in lies:
                self._wanted += (self._needs(fitting or lies[chosen], node, event.at),)
        return found | self._presses(event.at) if self._wanted else found

    def _speaker(self, copy: str) -> Speaker:
        state, known = self._past.states[copy], self._speakers.get(copy)
        if known is None or known.state is not state:
            node = self._protocol.places[copy].thawed(state, None)
            known = self._speakers[copy] = Speaker(state, node, {})
        return known

    def _changes(self, named: NamedLie, lie: Lie) -> bool:
        fits = self._tried(fitting_lie, {named.name: named}, lie.node)
        return bool(fits and self._tried(told, named, lie))

    def _tried[Result](self, function: Callable[..., Result], *args: Any) -> Result | None:
        try:
            with muted(type(self._protocol)):
                return function(*args)
        except Interrupted:
            raise
        except Exception, SystemExit:
            return None

    def _needs(self, named: NamedLie, node: str, now: int) -> Wanted:
        if named.needs is None:
            usual = usual_request_of(self._protocol)
            return Wanted(node, now, ((usual.request, 0),) if usual else (), is_declared=False)
        needs = named.needs
        if callable(needs):
            nodes = {one: self._speaker(one).node for one in self._protocol.places}
            try:
                needs = needs(nodes[node], self._past.view_of(nodes))
            except (Exception, SystemExit) as error:
                context = f"in `needs` of the lie `{named.name}`"
                raise self._past.machine.mistake(error, context) from error
        try:
            return Wanted(node, now, tuple(map(self._checked, needs)), is_declared=True)
        except (Refused, TypeError, ValueError) as error:
            said = f"The lie `{named.name}` needs {quoted(needs)}, which is not possible: {error}"
            raise ProtocolMistake(said, *first_line(named.forge)) from None

    def _checked(self, written: object) -> tuple[str, int]:
        text, _, ticks = str(written).partition("@")
        if ":" in text:
            request = legal(self._protocol, parse_intervention(f"{text}@0"))
            if not isinstance(request, Request):
                raise ValueError(f"{text} is no request.")
            text = str(request).removesuffix("@0")
        elif not usual_request_of(self._protocol, text):
            raise ValueError(f"“{text}” has no button. Write request:NODE:{text}.")
        return text, int(ticks or 0)

    def _presses(self, now: int) -> Json:
        self._wanted = tuple(one for one in self._wanted if now <= one.since + WAIT_TICKS)
        found = {one: pressed for one in self._wanted if (pressed := self._pressed(one, now))}
        self._wanted = tuple(one for one in self._wanted if one.requests and one not in found)
        return {"presses": [*found.values()]} if found else {}

    def _pressed(self, wanted: Wanted, now: int) -> Json | None:
        """None while one of the buttons cannot be pressed."""
        offers = (one for each in self._buttons.values() for one in each if one["do"])
        buttons = {one["do"][0].split(":")[2]: one for one in offers}
        clicks, labels, do = Counter[str](), Counter[str](), []
        for text, ticks in wanted.requests:
            if ":" in text:
                made, label = text, self._label(*text.split(":")[1:3])
            elif button := buttons.get(text):
                made, label = button["do"][clicks[text] % len(button["do"])], button["label"]
                clicks[text] += 1
            else:
                return None
            labels[label] += 1
            do.append(f"{made}@{now + 1 + ticks}")
        if not do:
            return None
        named = listed(f"“{label}”{_times(count)}" for label, count in labels.items())
        note = f"Parley pressed {named} for you."
        return {"node": wanted.node, "do": do, "note": note, "always": wanted.is_declared}

    def _label(self, node: str, request: str) -> str:
        """That of its button below the diagram, unless this names an argument."""
        usual = usual_request_of(self._protocol, request)
        if usual and "{" not in usual.label:
            return usual.label
        return request_label(self._protocol.places, node, request)


def _times(count: int) -> str:
    return {1: "", 2: " twice"}.get(count, f" {count} times")
