"""The situation with twins, in a protocol whose own sentences expect no traitor."""

from __future__ import annotations

from protocols.kernel.authoring.situation import Problem
from protocols.kernel.common.twins import second_copy
from protocols.story.words.faults import nodes_named
from protocols.views.past import Past

Stated = str | Problem | None


def with_both_copies(past: Past, first: Stated, second: Stated, general: Stated) -> str | Problem:
    """`first` and `second` are what the protocol says if it sees only those copies.

    Its sentence is shown only if it is true of both. A twin's silence can stop the nodes in a way
    that the protocol does not expect, so a `general` problem outranks a sentence that all is well.
    """
    agreed = first if first == second else None
    if isinstance(agreed, Problem):
        return agreed._replace(way_out=None)  # only the causes tell whether a repair helps
    if isinstance(general, Problem):
        return general
    return agreed or f"{_common_start(first, second)}{_difference(past)}"


def _common_start(first: Stated, second: Stated) -> str:
    """The first sentence and a space, if both begin with it: “S1 leads term 1. ”."""
    if not (isinstance(first, str) and isinstance(second, str)):
        return ""
    start = first.partition(". ")[0].removesuffix(".") + ". "
    return start if f"{second} ".startswith(start) else ""


def _difference(past: Past) -> str:
    protocol = past.machine.protocol
    for node in past.twins:
        one, two = (_status(past, copy) for copy in (node, second_copy(node)))
        if one and two and one != two:
            return f"The copies of {nodes_named(protocol, [node])} differ: “{one}” and “{two}”."
    return f"The copies of {nodes_named(protocol, past.twins)} talk to different nodes."


def _status(past: Past, copy: str) -> str:
    status = past.statuses[copy]
    return ", ".join(filter(None, (status.name, status.detail))) if status else ""
