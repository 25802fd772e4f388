"""The JSON of a drawn diagram. `python manage.py wirejs` writes these types for the browser.

What the link hides is left out here, so no page and no export can show it.
"""

from __future__ import annotations

from typing import Literal, TypedDict

Order = Literal["", "selected", "before", "after", "concurrent"]
Crossing = Literal["", "orphan", "in transit"]


class FigureEvent(TypedDict):
    """`order` is relative to the selected event. A clock that is not shown is empty.

    `key` names it in a link, and `text` is the sender's label.
    """

    key: str
    seq: int
    text: str
    letter: str
    process: int
    row: int
    kind: Literal["send", "receipt", "local", "crash", "restart"]
    sentence: str
    lamport: str
    vector: str
    order: Order


class FigureMessage(TypedDict):
    """`send` and `receipt` are indexes of events. `label` says how the message crosses the cut.

    The middle of its arrow lies `bend` rows below the straight line. `key` names it in a link, and
    `text` is the sender's label.
    """

    key: str
    seq: int
    text: str
    send: int
    receiver: int
    receipt: int | None
    end_row: float
    bend: float
    crossing: Crossing
    label: str


class FigureAnswer(TypedDict):
    """A question about the diagram, its short answer, and paragraphs that give the reason."""

    question: str
    answer: str
    reasons: list[str]


class FigureHeadline(TypedDict):
    """The big sentence. `word` comes before it, and is empty unless the cut is inconsistent.

    `is_hint`: it says what the user can do, so an export leaves it out.
    """

    word: str
    text: str
    is_hint: bool


class CutRepair(TypedDict):
    """The button that makes the cut consistent, and the cut that it leads to."""

    label: str
    cut: list[int]


class Figure(TypedDict):
    """A drawn diagram with its answers. `events` are in the order of their letters.

    `cut` has the number of included events of each process, and `cut_rows` where it is drawn.
    The page gets it without the sender's words, and with slots for them: see names.py.
    """

    processes: list[str]
    events: list[FigureEvent]
    messages: list[FigureMessage]
    cut: list[int] | None
    cut_rows: list[float]
    size: str
    headline: FigureHeadline
    repair: CutRepair | None
    answers: list[FigureAnswer]
