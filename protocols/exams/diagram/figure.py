"""Puts together what the page and the exports show of a diagram."""

from __future__ import annotations

from typing import Final

from protocols.exams.diagram import cuts, questions, routes
from protocols.exams.diagram.analysis import Analysis
from protocols.exams.diagram.events import DrawnMessage
from protocols.exams.diagram.names import slot
from protocols.exams.diagram.settings import PROCESS_IDS
from protocols.exams.diagram.shapes import (
    Crossing,
    Figure,
    FigureAnswer,
    FigureEvent,
    FigureMessage,
)
from protocols.kernel import listed, quantity

LABELS: Final[dict[Crossing, str]] = {
    "": "",
    "orphan": "sent after the cut, received before it",
    "in transit": "in transit",
}
DOINGS: Final = {"local": "has a local event", "crash": "crashes", "restart": "restarts"}


def figure(found: Analysis) -> Figure:
    """With hidden answers it has only the diagram, the cut, the selection and the questions."""
    diagram, shown = found.diagram, found.settings.shows_answers
    indexes = found.by_letter(range(len(diagram.events)))
    places = {index: place for place, index in enumerate(indexes)}
    size = f"{quantity(len(indexes), 'event')}, {quantity(len(diagram.messages), 'message')}"
    return {
        "processes": list(found.titles),
        "events": [_event(found, index) for index in indexes],
        "messages": [_message(found, one, places) for one in diagram.messages],
        "cut": list(found.cut) if found.cut else None,
        "cut_rows": [routes.cut_row(diagram, *pair) for pair in enumerate(found.cut or ())],
        "size": size,
        "headline": questions.headline(found),
        "repair": questions.repair(found) if shown else None,
        "answers": [one if shown else _unanswered(one) for one in questions.answers(found)],
    }


def _unanswered(one: FigureAnswer) -> FigureAnswer:
    return {"question": one["question"], "answer": "", "reasons": []}


def _event(found: Analysis, index: int) -> FigureEvent:
    event, clocks, settings = found.diagram.events[index], found.clocks[index], found.settings
    shown = settings.shows_answers
    return {
        "key": _event_key(found, index),
        "seq": event.seq,
        "text": "",
        "letter": found.letters[index],
        "process": event.process,
        "row": event.row,
        "kind": event.kind,
        "sentence": _sentence(found, index),
        "lamport": str(clocks.lamport) if shown and settings.shows_lamport else "",
        "vector": questions.written(clocks.vector) if shown and settings.shows_vector else "",
        "order": found.order_of(index) if shown or index == found.selected else "",
    }


def _event_key(found: Analysis, index: int) -> str:
    event = found.diagram.events[index]
    return f"{PROCESS_IDS[event.process]}{event.number}"


def _message_key(found: Analysis, message: DrawnMessage) -> str:
    return _event_key(found, message.send) + PROCESS_IDS[message.receiver]


def _sentence(found: Analysis, index: int) -> str:
    event, title = found.diagram.events[index], found.title_at(index)
    if event.send is not None:
        sender, letter = found.title_at(event.send), found.letters[event.send]
        label = slot(_event_key(found, event.send) + PROCESS_IDS[event.process])
        return f"{title} receives the message {label}that {sender} sent at {letter}"
    receivers = [
        f"{slot(_message_key(found, one))}to {found.titles[one.receiver]}"
        + (" (never received)" if one.receipt is None else "")
        for one in found.diagram.messages
        if one.send == index
    ]
    return f"{title} sends {listed(receivers)}" if receivers else f"{title} {DOINGS[event.kind]}"


def _message(found: Analysis, message: DrawnMessage, places: dict[int, int]) -> FigureMessage:
    crossing: Crossing = ""
    if found.cut and found.settings.shows_answers:
        if message in cuts.orphans(found.diagram, found.cut):
            crossing = "orphan"
        elif message in cuts.in_transit(found.diagram, found.cut):
            crossing = "in transit"
    return {
        "key": _message_key(found, message),
        "seq": message.seq,
        "text": "",
        "send": places[message.send],
        "receiver": message.receiver,
        "receipt": None if message.receipt is None else places[message.receipt],
        "end_row": routes.end_row(found.diagram, message),
        "bend": routes.bend(found.diagram, message),
        "crossing": crossing,
        "label": LABELS[crossing],
    }
