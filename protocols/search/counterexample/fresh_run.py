"""A simulation that shares nothing with earlier runs, as when somebody else opens its link."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stdout
from importlib import import_module
from io import StringIO

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.source_modules import SourceModules
from protocols.kernel.execution.state_machine import StateMachine
from protocols.kernel.own_protocols import own_protocols_in
from protocols.kernel.scenario.scenario import Scenario
from protocols.kernel.simulation.simulation import Simulation


@contextmanager
def fresh_simulation(scenario: Scenario) -> Iterator[Simulation]:
    """It uses no cached step. A person's own files are run again, which resets their variables."""
    with _fresh_class(type(scenario.protocol)) as kind:
        protocol = kind(**scenario.values)
        yield Simulation(scenario._replace(protocol=protocol), StateMachine(protocol))


@contextmanager
def _fresh_class(kind: type[Protocol]) -> Iterator[type[Protocol]]:
    module = sys.modules.get(kind.__module__)
    files = getattr(module, "__loader__", None)
    if not isinstance(files, SourceModules) or getattr(module, kind.__name__, None) is not kind:
        yield kind
        return
    # The search has shown what these steps print.
    with files.imported_anew(), redirect_stdout(StringIO()):
        own_protocols_in(main := import_module(files.main))
        yield getattr(main, kind.__name__)
