"""The value that a lie invents, and how sentences and views show an update with this value."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from protocols.kernel import Cell, Node, Problem

from ..common.subjects import field_of_each
from ..texts.verb_agreement import with_verb
from .client_updates import (
    CONFIRMED,
    colour_of,
    column_of,
    update_rows,
    value_of,
)

INVENTED: Final = "zz"  # clients write only single letters
INVENTED_COLUMN: Final = "invented"


def invented_like(update: str) -> str:
    """`zz@c1.2` for `a@c1.2`."""
    return f"{INVENTED}@{update.partition('@')[2]}"


def is_invented(update: str) -> bool:
    return value_of(update) == INVENTED


def _count_invented(log: Sequence[str]) -> int:
    """By one search in a text, because the page asks this of every log after every event."""
    return " ".join(("", *log)).count(f" {INVENTED}@")


def ignores_invented_reply(client: Node[Any]) -> str:
    return f"{client.title} ignores the reply: it has sent no update {INVENTED}."


def column_for(update: str) -> str:
    """Its column in `rows_with_invented`."""
    return INVENTED_COLUMN if is_invented(update) else column_of(update)


def rows_with_invented(
    updates: Sequence[str], logs: Mapping[str, Sequence[str]], confirmed: Sequence[str]
) -> dict[str, dict[str, Cell]]:
    """As `update_rows`, with one more column for the updates that no client has sent."""
    rows = update_rows(updates, logs, (one for one in confirmed if not is_invented(one)))
    for row, entries in {**logs, CONFIRMED: confirmed}.items():
        if count := _count_invented(entries):
            text = f"{INVENTED} ×{count}" if count > 1 else INVENTED
            rows[row][INVENTED_COLUMN] = Cell(text, colour_of(INVENTED))
    return rows


def invented_update(servers: Iterable[Node[Any]], field: str, noun: str) -> Problem | None:
    """Finds the problem if a server has an invented update or write in its list `field`."""
    holders = [server for server in servers if _count_invented(getattr(server, field))]
    if not holders:
        return None
    have = with_verb([server.title for server in holders])
    said = f"{have} applied {noun} {INVENTED}, which no client has sent."
    return Problem("Inconsistent", said, kind="invented", subjects=field_of_each(holders, field))
