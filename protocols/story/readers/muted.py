"""Hides what a person's own code prints while Parley runs it beside the run."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from io import StringIO

from protocols.kernel.authoring.protocol import Protocol
from protocols.kernel.common.source_modules import SourceModules


def may_print(protocol: type[Protocol]) -> bool:
    """Whether it is a person's own. The library prints nothing."""
    files = getattr(sys.modules.get(protocol.__module__), "__loader__", None)
    return isinstance(files, SourceModules)


@contextmanager
def muted(protocol: type[Protocol]) -> Iterator[None]:
    """Leaves the streams alone for the library, because all threads share them."""
    if not may_print(protocol):
        yield
        return
    with redirect_stdout(StringIO()), redirect_stderr(StringIO()):
        yield
