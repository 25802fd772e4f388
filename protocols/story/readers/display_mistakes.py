"""Mistakes in a view or in `@usual_request`. They cost the view or the button, never the run."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from protocols.kernel.common.author_lines import mistake_in
from protocols.kernel.common.errors import Interrupted, ProtocolMistake
from protocols.kernel.execution.crash_note import with_crash_note
from protocols.views.past import Past


def is_too_early(error: BaseException, past: Past) -> bool:
    """Whether the code may have failed only because `@started` has not filled a field yet.

    It is called again after the next start.
    """
    return bool(past.unstarted) and not isinstance(error, Interrupted)


def raised_in(
    method: Callable[..., Any], error: BaseException, context: str, past: Past
) -> ProtocolMistake | None:
    """The line that raised the error. None if the method has returned something malformed."""
    found = mistake_in(error, method.__code__.co_filename, context)
    places = past.machine.places
    nodes = {node: place.thawed(past.states[node], None) for node, place in places.items()}
    return found and with_crash_note(found, error, past.view_of(nodes))


def stop_json(why: ProtocolMistake) -> dict[str, Any]:
    """The `ViewStop` of playground/runs/wire/view_shapes.py."""
    return {"sentence": why.said, "file": why.file, "line": why.line}
