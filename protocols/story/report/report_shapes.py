"""The JSON of a run's report. `python manage.py wirejs` writes these types for the browser."""

from __future__ import annotations

from typing import Any, Literal, NotRequired, TypedDict

PropertyType = Literal["safety", "liveness", "witness"]
PropertyStatus = Literal["holds", "violated", "pending", "witnessed"]


class Counts(TypedDict):
    """Numbers of messages by what became of them, and of sends by kind."""

    sent: int
    delivered: int
    dropped: int
    duplicated: int
    in_flight: int
    by_kind: dict[str, int]


class PropertyLine(TypedDict):
    """The result of a property at the end; `at` and `seq` say where it was decided.

    `judged` is there, and false, if the status is “holds” but the property has nothing to judge.
    `unjudged_with` has the traitors whose records a safety property needs. It held until then.
    """

    name: str
    title: str
    sentence: str
    type: PropertyType
    status: PropertyStatus
    at: int | None
    seq: int | None
    reason: str | None
    judged: NotRequired[bool]
    unjudged_with: NotRequired[list[str]]


class NodeReport(TypedDict):
    """A node at the end of the run."""

    role: str
    title: str
    faulty: bool
    up: bool
    state: dict[str, Any]


class Budget(TypedDict):
    """The faults of this run against those that the protocol claims to tolerate.

    Those `at_will` only delay something, in a protocol that assumes nothing about time.
    """

    used: dict[str, int]
    at_will: list[str]
    tolerated: dict[str, int | str]
    inside: bool
    broken: list[str]


class Ineffective(TypedDict):
    """An intervention that had no effect."""

    text: str
    sentence: str


class End(TypedDict):
    """When the run ended and why: quiescence, horizon or limit:<name>."""

    at: int
    reason: str


class Result(TypedDict):
    """What the run has led to, as one sentence, and whether that violates a property."""

    broken: bool
    text: str


class Report(TypedDict):
    """What is known of a run once it has ended.

    If a limit has cut it short, the interventions that have not taken effect are `unreached`, and
    none is `ineffective`.
    """

    counts: Counts
    properties: list[PropertyLine]
    nodes: dict[str, NodeReport]
    budget: Budget
    ineffective: list[Ineffective]
    unreached: NotRequired[list[Ineffective]]
    end: End
    result: Result
