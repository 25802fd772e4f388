"""Gives recorded runs to the scripts in `tests/js/`, which lay them out without a browser."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

import protocols
from protocols import Scenario
from protocols.frontends.stage.recording import record

SCRIPTS = Path(__file__).parents[1] / "js"


def recorded_run(scenario: Scenario) -> dict[str, Any]:
    recording = record(scenario)
    events = recording["events"]
    account = {"changes": recording["account"], "first": 0, "last": events[-1]["at"]}
    frame = {"revision": 1, "keep": 0, "done": True, "digest": "", "account": account}
    return {
        "description": protocols.describe(scenario.slug),
        "frames": [frame | {"header": recording["header"], "events": events}],
    }


def answer_of(script: str, **asked: Any) -> Any:
    done = subprocess.run(
        ["node", SCRIPTS / script],
        input=json.dumps(asked),
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)
