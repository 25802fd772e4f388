"""Updates that clients number, such as `a@c1.2`: update a, the second request of client c1."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from protocols.kernel import Message, listed
from protocols.services.verb_agreement import quantity_or_no, with_verb

NAMED_UPDATES_MAX: Final = 4  # a result counts the updates of a longer log


def client_of(update: str) -> str:
    """The id of the client that requested an update."""
    return update.partition("@")[2].partition(".")[0]


def value_of(update: str) -> str:
    """The update without its client and number: “a”."""
    return update.partition("@")[0]


def update_in_words(update: str, name_of: Callable[[str], str]) -> str:
    """`a@c1.2` in a sentence: “C1's update a”. `name_of` gives the title of a node."""
    return f"{name_of(client_of(update))}'s update {value_of(update)}"


def applied_in_words(logs: Mapping[str, Sequence[str]]) -> str:
    """The updates that all these servers have applied; `logs` has the log of each by its title."""
    if not logs:
        return "All servers are down."
    first, *others = logs.values()
    common = [value_of(one) for one in first if all(one in log for log in others)]
    if 0 < len(common) <= NAMED_UPDATES_MAX:
        updates = f"{'updates' if common[1:] else 'update'} {listed(common)}"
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
        return self._says.format(update=update_in_words(update, name_of), value=value)
