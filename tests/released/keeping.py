"""What releases offered, in the JSON files beside this one, and what counts as keeping it."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any, Final

Entries = dict[str, Any]
HERE: Final = Path(__file__).parent
canonical = json.JSONEncoder(sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode


def load(name: str) -> Entries:
    """The entries of a file; none where there is no such file yet."""
    path = HERE / name
    return dict(json.loads(path.read_text("utf-8"))) if path.exists() else {}


def save(name: str, entries: Entries) -> None:
    """Writes one entry a line, sorted by name, so that a diff is readable."""
    lines = [f"{canonical(key)}: {canonical(entries[key])}" for key in sorted(entries)]
    (HERE / name).write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")


def keys_of(value: Any) -> dict[str, Any]:
    """The keys of JSON, nested; a list has those of all its items, under their names if any."""
    if isinstance(value, dict):
        return {key: keys_of(one) for key, one in value.items()}
    found: dict[str, Any] = {}
    for one in value if isinstance(value, list) else ():
        named = isinstance(one, dict) and "name" in one
        found |= {one["name"]: keys_of(one)} if named else keys_of(one)
    return found


def lost(released: Any, now: Any, at: str = "") -> list[str]:
    """What a release offered and is gone or means something else now, one line each.

    Objects may have more keys and lists more items than before; `lo` may be lower and `hi` higher.
    All other values are equal.
    """
    if isinstance(released, dict) and isinstance(now, dict):
        gone = [f"{at}/{key} is gone" for key in released if key not in now]
        for key in released.keys() & now.keys():
            gone += lost(released[key], now[key], f"{at}/{key}")
        return sorted(gone)
    if isinstance(released, list) and isinstance(now, list):
        return [f"{at}: {one!r} is gone" for one in released if one not in now]
    bound = at.rpartition("/")[2]
    if bound in ("lo", "hi"):
        kept = now <= released if bound == "lo" else now >= released
    else:
        kept = now == released
    return [] if kept else [f"{at} was {released!r} and is {now!r}"]
