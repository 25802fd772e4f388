"""Measures this checkout in turn with the one in the folder BASELINE."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from typing import Any

import protocols
from benchmarks.support.browsing import Row
from tests.support.serving import ROOT, Site, static_root


def checkouts() -> list[Path]:
    """BASELINE, if that is set, and this checkout."""
    return [Path(os.environ["BASELINE"]).resolve(), ROOT] if os.environ.get("BASELINE") else [ROOT]


@contextmanager
def workers_of(script: Path) -> Iterator[Callable[[str], list[Any]]]:
    """Runs the script in each checkout. The function gives each a line, and reads its JSON."""
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True, "bufsize": 1}
    command, variables = [sys.executable, "-P", script], os.environ | {"PYTHONPATH": "."}

    def answer(worker: subprocess.Popen[str], line: str) -> Any:
        print(line, file=worker.stdin)
        return json.loads(worker.stdout.readline())

    with ExitStack() as stack:
        workers = [
            stack.enter_context(subprocess.Popen(command, cwd=one, env=variables, **pipes))
            for one in checkouts()
        ]
        yield lambda line: [answer(one, line) for one in workers]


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


def free_play(slug: str) -> protocols.Scenario:
    """That of the baseline, which would refuse a newer parameter."""
    code = "import sys, protocols; print(protocols.describe(sys.argv[1])['free_play'])"
    text = subprocess.check_output(
        [sys.executable, "-c", code, slug], cwd=checkouts()[0], text=True
    )
    return protocols.parse(text.strip())
