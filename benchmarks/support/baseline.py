"""Measures this checkout in turn with the one in the folder BASELINE."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from benchmarks.support.browsing import Row
from tests.support.serving import ROOT, Site, static_root


def checkouts() -> list[Path]:
    """BASELINE, if that is set, and this checkout."""
    return [Path(os.environ["BASELINE"]).resolve(), ROOT] if os.environ.get("BASELINE") else [ROOT]


@contextmanager
def servers_of(roots: list[Path]) -> Iterator[list[Site]]:
    with ExitStack() as stack:
        sites = []
        for root in roots:
            folder = Path(stack.enter_context(TemporaryDirectory()))
            sites.append(Site(static_root(folder / "static", root), folder / "log", root))
            stack.callback(sites[-1].stop)
        yield sites


def both_checkouts() -> AbstractContextManager[list[Site]]:
    """The servers of BASELINE and of this checkout."""
    if len(checkouts()) < 2:
        sys.exit("Set BASELINE to the folder of the checkout to compare with.")
    return servers_of(checkouts())


def compared(name: str, measure: Callable[[Site], float], sites: list[Site], turns: int) -> Row:
    results = [[measure(site) for site in sites] for _ in range(turns)]
    old, new = map(median, zip(*results, strict=True))
    return (name, f"{old:.1f} → {new:.1f} ms", f"× {new / old:.2f}", None)
