"""“Who is guilty?”: after a violation of safety, the pairs of messages that prove a lie.

Only messages that honest nodes have received count, because traitors would not show theirs.
playground/runs/wire/view_shapes.py describes the JSON.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from itertools import islice
from typing import Any, Final, Self

from protocols.kernel.authoring.evidence import DeclaredEvidence
from protocols.kernel.authoring.message import Message, instance_of
from protocols.kernel.authoring.property import Nature
from protocols.kernel.common.author_lines import first_line
from protocols.kernel.common.errors import ProtocolMistake
from protocols.kernel.common.twins import identity
from protocols.kernel.common.values import shallow_copy
from protocols.kernel.common.wording import listed, quoted
from protocols.kernel.simulation.event import Event
from protocols.story.readers.display_mistakes import raised_in, stop_json
from protocols.views.past import Past

Json = dict[str, Any]
COMPARED_MESSAGES_MAX: Final = 200
"""earlier ones with which a message is compared; all pairs of a long run would take minutes"""


class GuiltReader:
    """Keeps nothing until the first violation, and then reads the run again from its beginning."""

    def __init__(self, declared: DeclaredEvidence, past: Past) -> None:
        self._declared, self._past = declared, past
        properties = past.machine.protocol.properties
        self._safety = {one.name for one in properties if one.nature is Nature.SAFETY}
        self._shown: Json = {}
        self._start_again()

    def _start_again(self) -> None:
        self._traitors = self._past.traitors
        # By sender, kind and instance: the different messages, each with its name in the run.
        self._received: dict[tuple[str, str, int], dict[Message, str]] = {}
        self._proofs: dict[str, Json] = {}  # the first against each node
        # Nodes without a disk that have restarted. The rules let them contradict themselves.
        self._excused = frozenset[str]()
        self._has_compared_all = True

    def copy(self, past: Past) -> Self:
        """A copy that follows a copy of the past."""
        made = shallow_copy(self)
        made._past, made._received, made._proofs = past, dict(self._received), dict(self._proofs)
        return made

    def read(self, events: Sequence[Event], number: int) -> Json | None:
        """The verdict after this event, if it has changed. The past must have read the event."""
        event, past = events[number], self._past
        if "stopped" in self._shown or not (self._shown or self._violates_safety(event)):
            return None
        unread: Iterable[Event] = (event,)
        if not self._shown or self._traitors != past.traitors:
            self._start_again()
            # A live run forgets its old events.
            unread = islice(past.replay() if past.replay else events, number + 1)
        elif event.kind not in ("message-delivered", "node-recovered"):
            return None
        try:
            for one in unread:
                self._note(one)
            shown = self._verdict()
        except (Exception, SystemExit) as error:
            mistake = self._mistake(error, event.at)
            shown = {"text": mistake.sentence, "proofs": [], "stopped": stop_json(mistake)}
        changed, self._shown = shown != self._shown, shown
        return shown if changed else None

    def _violates_safety(self, event: Event) -> bool:
        return event.kind == "property-violated" and dict(event.more)["property"] in self._safety

    def _note(self, event: Event) -> None:
        if event.kind == "node-recovered":
            seat = self._past.machine.places[event.node or ""].seat
            if not any(field.durable for field in seat.role.fields):
                self._excused |= {seat.id}
        elif event.kind == "message-delivered" and isinstance(event.body, self._declared.kinds):
            sender, receiver = identity(event.sender or ""), identity(event.receiver or "")
            if receiver not in self._traitors and sender not in (*self._proofs, *self._excused):
                self._compare(sender, event.body, event.message or "")

    def _compare(self, sender: str, message: Message, name: str) -> None:
        key = (sender, type(message).__name__, instance_of(message))
        earlier = self._received.get(key, {})
        if message in earlier:
            return
        if len(earlier) > COMPARED_MESSAGES_MAX:
            earlier, self._has_compared_all = dict(islice(earlier.items(), 1, None)), False
        self._received[key] = earlier | {message: name}  # copies of this reader share `earlier`
        for old, old_name in earlier.items():
            if said := self._accuse(sender, old, message) or self._accuse(sender, message, old):
                self._proofs[sender] = {"node": sender, "messages": [old_name, name], "text": said}
                return

    def _accuse(self, sender: str, one: Message, other: Message) -> str | None:
        who = self._past.titles[sender]
        said: object = self._declared.accuse(self._past.machine.protocol, who, one, other)
        if not (said is None or isinstance(said, str)):
            raise TypeError(f"it returned {quoted(said)}. Return a sentence or None")
        return said

    def _verdict(self) -> Json:
        titles = self._past.titles
        if guilty := [node for node in titles if node in self._proofs]:
            who = listed([titles[node] for node in guilty])
            text = f"Messages that honest nodes have received prove {who} guilty."
        else:
            kinds = listed([one.__name__ for one in self._declared.kinds])
            text = f"The {kinds} messages that honest nodes have received prove nobody guilty."
        if excused := [titles[node] for node in titles if node in self._excused - set(guilty)]:
            text += f" After a restart without a disk, messages of {listed(excused)} prove nothing."
        if not self._has_compared_all:
            text += f" Each was compared with only {COMPARED_MESSAGES_MAX} earlier messages."
        return {"text": text, "proofs": [self._proofs[node] for node in guilty]}

    def _mistake(self, error: BaseException, tick: int) -> ProtocolMistake:
        method = self._declared.accuse
        what = f"the evidence `{method.__name__}`"
        found = raised_in(method, error, f"in {what} at tick {tick}", self._past)
        return found or ProtocolMistake(f"Parley cannot show {what}: {error}.", *first_line(method))
