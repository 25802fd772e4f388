"""Words for the settings that a task changes. An empty value stands for the default."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from protocols import Scenario, describe
from protocols.kernel.common.wording import capitalised

NETWORK_LABELS: Final = {
    "seed": "Seed",
    "net": "Delay in ticks",
    "loss": "Loss",
    "fifo": "First in, first out",
    "until": "Stop at tick",
}
"""the settings of every protocol, as the parameter form names them"""


def button_label(start: Scenario, settings: Mapping[str, str]) -> str:
    """What the button says that applies these settings to `start`; empty if there are none."""
    return capitalised(
        ", ".join(_instruction(start, key, value) for key, value in settings.items())
    )


def setting_sentence(start: Scenario, key: str, value: str) -> str:
    """Says that the setting now has this value."""
    if key == "mutation" and not value:
        return "The bug is fixed."
    if _is_switch(start, key):
        return f"“{_label(start, key)}” is turned {'on' if value == '1' else 'off'}."
    return f"“{_label(start, key)}” is set to {_value(start, key, value)}."


def _instruction(start: Scenario, key: str, value: str) -> str:
    if key == "mutation":
        return f"turn on the bug {_value(start, key, value)}" if value else "fix the bug"
    if _is_switch(start, key):
        return f"turn {'on' if value == '1' else 'off'} “{_label(start, key)}”"
    return f"set “{_label(start, key)}” to {_value(start, key, value)}"


def _label(start: Scenario, key: str) -> str:
    labels = {one.name: one.label for one in start.protocol.parameters}
    return labels.get(key) or NETWORK_LABELS.get(key, key)


def _is_switch(start: Scenario, key: str) -> bool:
    return key == "fifo" or isinstance(getattr(start.protocol, key, None), bool)


def _value(start: Scenario, key: str, value: str) -> str:
    if not value:
        return "its default"
    labels = {one["name"]: one.get("labels", {}) for one in describe(start.slug)["parameters"]}
    words: str = labels.get(key, {}).get(value, value)
    return words if words[0].isdigit() else f"“{words}”"
