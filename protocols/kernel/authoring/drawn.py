"""Declares that the user draws the runs of a protocol. Only protocols/exams/diagram/ does so."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple


class Drawn(NamedTuple):
    """Pages and exports show `figure_of(scenario)` instead of the sequence diagram.

    The figure is part of the run's header, which a class also gets while a question is open.
    """

    figure_of: Callable[[Any], Mapping[str, Any]]
