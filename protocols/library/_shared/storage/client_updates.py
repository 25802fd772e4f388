"""Updates that clients number, such as `a@c1.2`: update a, the second request of client c1."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Final

from protocols.kernel import FINAL, MISSING, Arrow, Cell, Message, Scene, Sending, listed

from ..texts.verb_agreement import quantity_or_no, with_verb

NAMED_UPDATES_MAX: Final = 4  # a result counts the updates of a longer log
CONFIRMED: Final = "Confirmed"  # the row of a view with the updates that clients were told about


def client_of(update: str) -> str:
    """The id of the client that requested an update."""
    return update.partition("@")[2].partition(".")[0]


def value_of(update: str) -> str:
    """The update without its client and number: “a”."""
    return update.partition("@")[0]


def colour_of(update: str) -> str:
    """What the colour of an update stands for: “update a”."""
    return f"update {value_of(update)}"


@lru_cache(1024)
def column_of(update: str) -> str:
    """The column of `a@c1.2` in a view: “C1 #2”."""
    return f"{client_of(update).upper()} #{update.rpartition('.')[2]}"


def update_in_words(update: str, name_of: Callable[[str], str]) -> str:
    """`a@c1.2` in a sentence: “C1's update a”. `name_of` gives the title of a node."""
    return f"{name_of(client_of(update))}'s update {value_of(update)}"


def applied_in_words(logs: Mapping[str, Sequence[str]]) -> str:
    """The updates that all these servers have applied; `logs` has the log of each by its title."""
    if not logs:
        return "All servers are down."
    first, *others = logs.values()
    shared = set(first).intersection(*others)
    common = [one for one in first if one in shared]
    if 0 < len(common) <= NAMED_UPDATES_MAX:
        updates = f"{'updates' if common[1:] else 'update'} {listed(list(map(value_of, common)))}"
    else:
        updates = quantity_or_no(len(common), "update")
    if any(log != first for log in others):
        return f"The servers' logs differ and share {updates}."
    return f"{with_verb(logs)} applied {updates}."


class AboutUpdate(Message):
    """Base of the messages whose first field is an update.

    In `says`, `{update}` reads “C1's update a”, and `{value}` reads “a”.
    """

    def in_words(self, name_of: Callable[[str], str]) -> str:
        """The sentence of `says`, with the update in words."""
        update = str(self[1])
        value = value_of(update)
        return self.says_template.format(update=update_in_words(update, name_of), value=value)

    def drawn_as(self, sending: Sending) -> Arrow:
        """The label names the update without its client and number."""
        update, arrow = str(self[1]), super().drawn_as(sending)
        label = arrow.label.replace(update, value_of(update))
        return arrow._replace(label=label, colour=colour_of(update))


def requested_updates(view: Scene, clients: Iterable[str]) -> list[str]:
    """The updates that these clients have sent, the oldest first."""
    sent = sorted((one for client in clients for one in view.sent(client)), key=lambda one: one.at)
    updates = (str(one.message[1]) for one in sent if isinstance(one.message, AboutUpdate))
    return list(dict.fromkeys(updates))


def update_rows(
    updates: Sequence[str], logs: Mapping[str, Sequence[str]], confirmed: Iterable[str]
) -> dict[str, dict[str, Cell]]:
    """The rows of a Grid with a column for each update: the servers' logs, and then CONFIRMED."""
    rows = {}
    for server, log in logs.items():
        times = Counter(log)
        rows[server] = {column_of(one): _applied_cell(one, times[one]) for one in updates}
    rows[CONFIRMED] = {column_of(one): _confirmed_cell(one) for one in confirmed}
    return rows


@lru_cache(1024)
def _confirmed_cell(update: str) -> Cell:
    return Cell(value_of(update), colour_of(update), FINAL)


@lru_cache(1024)
def _applied_cell(update: str, times: int) -> Cell:
    if not times:
        return Cell(state=MISSING)
    return Cell(value_of(update) + (f" ×{times}" if times > 1 else ""), colour_of(update))


def lost_update_cells(server: str, update: str) -> dict[tuple[str, str], str]:
    """The cells of a Violation: the server lacks a confirmed update."""
    column, named = column_of(update), f"update {value_of(update)}"
    return {(server, column): f"lacks {named}", (CONFIRMED, column): "client was told"}
