"""What the browser is told about a protocol before any run, for forms, menus and legends."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from playground.runs.wire.run_shapes import Network, Value
from playground.runs.wire.view_shapes import ViewDescription


class EssayPart(TypedDict):
    """A heading and its paragraphs."""

    heading: str
    paragraphs: list[str]


class ParameterDescription(TypedDict):
    """A declared parameter; `lo` and `hi` for numbers, `choices` for choices.

    `labels`: a choice's text where it differs from what stands in the link. `added`: a link leaves
    out the default value. A choice with an `example` also takes an initial state as a text, and
    `nodes` names the parameter that follows from such a text, if any. The `named` choices stand
    for such texts.
    """

    name: str
    label: str
    type: Literal["int", "choice", "switch", "decimal"]
    lo: NotRequired[int | float | str | None]
    hi: NotRequired[int | float | str | None]
    choices: NotRequired[list[Value] | None]
    labels: NotRequired[dict[str, str]]
    default: Value
    help: str
    added: NotRequired[bool]
    example: NotRequired[str]
    nodes: NotRequired[str]
    named: NotRequired[list[str]]


class StateField(TypedDict):
    """A field of a node's state; a durable one survives a crash. `display`: how to show it.

    A ghost is a history variable: only the property checks read it. With `flushed_of`, the field
    holds what is on the disk of that buffered field.
    """

    name: str
    durable: bool
    default: Value
    display: str
    flushed_of: NotRequired[str]


class Argument(TypedDict):
    """An argument of a request, with the values it may take: also those from `lo` to `hi`."""

    name: str
    choices: list[Value]
    lo: NotRequired[int]
    hi: NotRequired[int]


class RequestDescription(TypedDict):
    """A request that a person can make to a node."""

    name: str
    label: str
    args: list[Argument]


class RoleDescription(TypedDict):
    """A kind of node; `chips` are the fields whose changes are drawn on the lifeline.

    `timer_titles`: each timer's name in a sentence.
    """

    name: str
    title: str
    fields: list[StateField]
    requests: list[RequestDescription]
    timers: list[str]
    timer_titles: dict[str, str]
    chips: list[str]


class Layout(TypedDict):
    """How the nodes stand on the map: ring, star, clique, layers, or empty; `rows` name roles."""

    shape: Literal["ring", "star", "clique", "layers", ""]
    rows: list[list[str]]


class FieldDescription(TypedDict):
    """A field of a message. A lie is drawn from its domain; a signed field can only be replayed.

    `sealed` names the field that lists who signed this one; empty if nobody does.
    """

    name: str
    domain: list[Value] | None
    signed: bool
    sealed: str


class MessageDescription(TypedDict):
    """A kind of message, its legend, and how the diagram labels and tints it."""

    kind: str
    doc: str
    label: str
    tint: str | None
    fields: list[FieldDescription]


class StrategyDescription(TypedDict):
    """A strategy for a traitor. `title` is the first sentence of `doc`, without a full stop."""

    name: str
    title: str
    doc: str


class LieDescription(TypedDict):
    """A named lie of the nodes with these roles. `replays`: as for `@lie_of`."""

    name: str
    title: str
    doc: str
    roles: list[str]
    replays: bool


class ScenarioLink(TypedDict):
    """A scenario's canonical text, and the words that lead to it."""

    label: str
    query: str


class NoLieDescription(TypedDict):
    """Roles without the traitor switch, and what a selected node says instead."""

    roles: list[str]
    hint: str
    scenario: ScenarioLink | None


class PropertyDescription(TypedDict):
    """What is checked at the end of every tick; `title` is its textbook name."""

    name: str
    title: str
    type: Literal["safety", "liveness", "witness"]
    sentence: str


class FormulaDescription(TypedDict):
    """A formula for a measure, growing with the parameter `over`; `about`: the runs that it holds
    for.
    """

    number: int
    measure: str
    text: str
    over: str
    about: str


class MutationDescription(TypedDict):
    """A classic implementation mistake that can be switched on; `breaks` are names of
    properties.
    """

    name: str
    label: str
    sentence: str
    breaks: list[str]


class SuggestedAction(TypedDict):
    """The change that a scenario suggests: the button's label, and the changed run."""

    label: str
    query: str


class Preset(TypedDict):
    """A run worth seeing; `query` is its canonical text, `hint` the first thing to try, and
    `action` does it.

    `beside` names the preset to compare it with; empty where there is none. It opens at the end of
    tick `at`; 0 leaves that to the page. Its captions come with its account.
    """

    name: str
    title: str
    text: str
    group: Literal["normal", "tolerated", "beyond", "bug"]
    hint: str
    beside: str
    at: int
    action: SuggestedAction | None
    query: str
    do: list[Value]
    parameters: dict[str, Value]
    has_captions: NotRequired[bool]


class Challenge(TypedDict):
    """A task for a person to solve by editing a run; `asks`: whether it has a solution is the
    question.

    `link`: the run that it begins with, and behind the # the goal and what must not happen.
    """

    name: str
    title: str
    text: str
    level: Literal["easy", "middling", "hard"]
    asks: bool
    link: str


class Accident(TypedDict):
    """A named fault, as interventions; protocols of one purpose share the names.

    `look`: what to look at, from tick `at` on, or 0; `given`: parameters that show it best.
    """

    name: str
    title: str
    do: list[str]
    look: str
    given: str
    at: int


class Description(TypedDict):
    """Everything about a protocol that does not depend on the run.

    `tolerates`: what it tolerates with default parameters, such as "1 traitor of 4"; `budget`: the
    same by kinds of fault, each a number of nodes or "any". `free_play`: the canonical text of its
    normal case; `default_strategy`: what the traitor switch applies, empty without traitors.
    `traitor_starts`: when that traitor begins to lie in a live run; "start" replays the run.
    `first_scenario`: the run at an address without a query. `raw_fields`: whether the lifelines
    show the `chips` of the roles unasked. `drawn`: the user draws its runs. `evidence`: signed
    messages can prove a traitor guilty. `tolerant_scenario`: in which another protocol of this
    family withstands a traitor. `introduction`: the run whose captions are “How it works”.
    `own`: a person has written it, so the page only offers its short version.
    """

    slug: str
    title: str
    subtitle: str
    family: str
    essay: list[EssayPart]
    sources: list[str]
    timing: Literal["synchronous", "partial-synchrony", "asynchronous"]
    links: str
    tolerates: str
    budget: dict[str, int | str]
    menu: list[str]
    parameters: list[ParameterDescription]
    network: Network
    until: int
    roles: list[RoleDescription]
    layout: Layout
    messages: list[MessageDescription]
    strategies: list[StrategyDescription]
    default_strategy: str
    lies: NotRequired[list[LieDescription]]
    no_lies: NotRequired[list[NoLieDescription]]
    tolerant_scenario: NotRequired[ScenarioLink]
    traitor_starts: Literal["now", "start"]
    properties: list[PropertyDescription]
    views: list[ViewDescription]
    raw_fields: bool
    drawn: NotRequired[bool]
    own: NotRequired[bool]
    evidence: NotRequired[bool]
    formulas: list[FormulaDescription]
    mutations: list[MutationDescription]
    free_play: str
    first_scenario: str
    introduction: NotRequired[str]
    presets: list[Preset]
    challenges: list[Challenge]
    compare: list[str]
    accidents: list[Accident]
