"""Applies all checks of this package, and that for unused declarations."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import redirect_stdout, suppress
from io import StringIO
from types import ModuleType
from typing import Final

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.authoring.unused_declarations import unused_declarations
from protocols.kernel.common.errors import ProtocolWarning
from protocols.own_file.lint.captions import wrong_captions
from protocols.own_file.lint.declarations import initialisers, special_dicts
from protocols.own_file.lint.hidden_views import hidden_views
from protocols.own_file.lint.link_names import choice_outcomes, link_names
from protocols.own_file.lint.outside_values import outside_values
from protocols.own_file.lint.program import Program
from protocols.own_file.lint.set_order import set_order
from protocols.own_file.lint.shared_state import shared_state
from protocols.own_file.lint.tolerated_faults import missing_from_faults
from protocols.own_file.lint.value_types import ValueTypes

WARNINGS_MAX: Final = 20


def warnings_for(
    modules: Iterable[ModuleType], protocols: Sequence[type[Protocol]]
) -> tuple[ProtocolWarning, ...]:
    """The first WARNINGS_MAX warnings about these loaded files, by file and line."""
    program = Program(modules)
    types = ValueTypes(program)
    checks = (
        shared_state(program), outside_values(program, types), set_order(program, types),
        special_dicts(program), initialisers(program),
        choice_outcomes(program), *map(link_names, protocols), *map(missing_from_faults, protocols),
        unused_declarations(protocols) if protocols else (), *map(hidden_views, protocols),
        *map(wrong_captions, protocols),
    )  # fmt: skip
    found: set[ProtocolWarning] = set()
    for check in checks:
        # `seats()` may print. Code that is nested too deeply for a check must still run.
        with redirect_stdout(StringIO()), suppress(RecursionError):
            found.update(check)
    return tuple(sorted(found)[:WARNINGS_MAX])
