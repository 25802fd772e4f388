"""What Python in the browser may reply, as JSON Schema for static/js/sandbox/schema.js.

A visitor's code can replace any function of its interpreter, so the page checks every reply.
"""

from __future__ import annotations

from functools import cache
from typing import Annotated, Any, Final, Literal, NotRequired, TypedDict

from msgspec import Meta
from msgspec.json import schema_components

from playground.runs.wire.frames import FrameTrace
from playground.runs.wire.protocol_shapes import Description
from protocols import KINDS, limits
from protocols.exercises.worksheet import Worksheet
from protocols.frontends.browser.example import ExampleRun

SLUG: Final = "[a-z0-9][a-z0-9-]*"
LINK: Final = rf"^{SLUG}/(\?\S*)?$"
"""after a "/", such a text can only be an address of this site"""
FILE_MAX_CHARS: Final = 4_000_000
CHART_MAX_CHARS: Final = 200_000
LABEL_MAX_CHARS: Final = 200
TRIES_MAX: Final = 3
Link = Annotated[str, Meta(pattern=LINK)]
File = Annotated[str, Meta(max_length=FILE_MAX_CHARS)]
Chart = Annotated[str, Meta(max_length=CHART_MAX_CHARS)]


class Refused(TypedDict):
    code: str
    sentence: str
    hint: str
    full: NotRequired[bool]


class Mistake(TypedDict):
    sentence: str
    file: str
    line: Annotated[int, Meta(ge=0)]
    mayRetry: NotRequired[bool]


class Opened(TypedDict):
    revision: int
    scenario: Link


class BugOffer(TypedDict):
    name: str
    value: str
    label: str


class Nearest(TypedDict):
    scenario: Link
    problems: list[str]
    offer: NotRequired[BugOffer]


class ToldLine(TypedDict):
    text: str
    seq: int


class Explained(TypedDict):
    scenario: Link
    property: str
    told: list[ToldLine]


class Attack(Explained):
    faults: int
    steps: int


class Shrunk(Explained):
    before: int
    after: int
    left_out: list[str]


class SearchCounts(TypedDict):
    seconds: float
    walks: int
    states: int
    clean: int


class Progress(SearchCounts):
    method: Literal["walks", "macro-steps", "exhaustive"]
    rate: int
    best: Attack | None


class Finding(SearchCounts):
    verdict: Literal["found", "none", "gave up"]
    said: str
    minimal: bool
    found: Attack | None


class Measured(TypedDict):
    name: str
    unit: str
    runs: int
    mean: float
    min: float
    p50: float
    p95: float
    max: float
    theory: float | None


class Point(TypedDict):
    value: str
    measures: list[Measured]


class Sweep(TypedDict):
    parameter: str
    seeds: int
    formulas: list[dict[str, str]]
    points: list[Point]


class LabLine(TypedDict, total=False):
    """The fields that the page reads from the lines of a search or a measurement."""

    progress: Progress
    finding: Finding
    shrunk: Shrunk
    done: int
    of: int
    point: Point
    sweep: Sweep
    charts: dict[str, Chart]


class CheckResult(TypedDict):
    title: str
    passed: bool
    complete: bool
    headline: str
    explanation: str
    scenario: Annotated[str, Meta(pattern=f"^$|{LINK}")]


REPLIES: Final[dict[str, Any]] = {
    "output": File,
    "stopped": str,
    "refusal": Refused,
    "mistake": Mistake,
    "load result": Description,
    "warnings result": list[Mistake],
    "nearest result": Nearest,
    "command result": Opened,
    "turn result": FrameTrace | Literal["delayed"] | None,
    "close result": None,
    "lab line": LabLine,
    "lab result": None,
    "worksheet result": Worksheet,
    "check line": CheckResult,
    "check result": None,
    "example result": ExampleRun,
    **{
        f"{name} {key}": shape
        for name in ("svg", "mermaid", "text", "json", "view", "slide", "storyboard")
        for key, shape in (("line", int), ("result", File))
    },
}
"""by the reply's key; before `line` and `result` stands the name of the function that was called"""

OPTIONAL_TICK: Final = {
    "anyOf": [{"type": "integer", "minimum": 0, "maximum": limits.ticks_max + 1}, {"type": "null"}]
}
INTERVENTIONS: Final = {"items": {"type": "string", "pattern": r"^[^\s&?#]+$"}}
"""the page writes them into a link"""
BOUNDS: Final[dict[tuple[str, str], dict[str, Any]]] = {
    ("Description", "slug"): {"pattern": f"^{SLUG}$"},
    ("Description", "compare"): {"items": {"type": "string", "pattern": f"^{SLUG}$"}},
    ("Description", "first_scenario"): {"pattern": LINK},
    ("Description", "free_play"): {"pattern": LINK},
    ("Description", "introduction"): {"pattern": LINK},
    ("FrameTrace", "until"): {"minimum": 0, "maximum": limits.ticks_max},
    ("MessageDescription", "label"): {"maxLength": LABEL_MAX_CHARS},
    ("Preset", "query"): {"pattern": LINK},
    ("SuggestedAction", "query"): {"pattern": LINK},
    ("Challenge", "link"): {"pattern": LINK},
    ("Broken", "mended"): {"pattern": LINK},
    ("Header", "slug"): {"pattern": f"^{SLUG}$"},
    ("Header", "text"): {"pattern": LINK},
    ("Header", "nodes"): {"maxItems": limits.nodes_max},
    ("WireEvent", "kind"): {"enum": KINDS},
    ("WireEvent", "at"): {"minimum": 0, "maximum": limits.ticks_max},
    ("WireEvent", "speed"): {"minimum": 1, "maximum": limits.clock_speed_max},
    ("WireEvent", "instance"): {"maxLength": LABEL_MAX_CHARS},
    ("WireEvent", "tries"): {"maxItems": TRIES_MAX},
    ("TryThis", "at"): OPTIONAL_TICK,
    ("TryThis", "do"): INTERVENTIONS,
    ("TryThis", "parameters"): {"pattern": r"^[^\s?#]*$"},
    ("TryThis", "undo_since"): OPTIONAL_TICK,
    ("WayOut", "do"): INTERVENTIONS,
    ("WayOut", "parameters"): {"pattern": r"^[^\s?#]*$"},
    ("WayOut", "remove"): INTERVENTIONS,
    ("Repair", "do"): INTERVENTIONS,
    ("AccountLine", "changes"): INTERVENTIONS,
    ("EventMoment", "changes"): INTERVENTIONS,
    # One event may remove all groups of a view and add as many.
    ("ViewChange", "groups"): {"maxItems": 2 * limits.view_groups_max},
    ("ViewShapes", "lines"): {"maxItems": limits.view_groups_max},
    ("ViewShapes", "texts"): {"maxItems": limits.view_groups_max},
    ("ViewStop", "line"): {"minimum": 0},
    ("ExampleRun", "light"): {"maxLength": FILE_MAX_CHARS},
    ("ExampleRun", "dark"): {"maxLength": FILE_MAX_CHARS},
    ("Worksheet", "before"): {"maxLength": FILE_MAX_CHARS},
    ("Worksheet", "after"): {"maxLength": FILE_MAX_CHARS},
}
"""what types from other modules leave open, because the server's own data needs no check"""


@cache
def reply_shapes() -> dict[str, Any]:
    """The schemas of REPLIES by their keys, and those that a `$ref` names."""
    schemas, named = schema_components(REPLIES.values(), ref_template="{name}")
    for (shape, field), bounds in BOUNDS.items():
        named[shape]["properties"][field] |= bounds
    return named | dict(zip(REPLIES, schemas, strict=True))
