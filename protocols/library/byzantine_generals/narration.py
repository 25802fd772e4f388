"""Byzantine generals: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import TYPE_CHECKING

from protocols.kernel import Explanation, listed

from .._shared.generals.generals import ATTACK, COMMANDER, RETREAT

if TYPE_CHECKING:
    from .rules import Commander, Lieutenant, Order, Path

PAPER = "Lamport, Shostak & Pease 1982, algorithm OM(m)"
SEND = f"{PAPER}, step 1: the commander sends his value to every lieutenant"
RELAY = f"{PAPER}, step 2: each lieutenant sends the value he received to the other lieutenants"
DECIDE = f"{PAPER}, step 3: each lieutenant uses the majority value, or retreat if there is none"
LISTED_VALUES_MAX = 4
"""values that a sentence names one by one"""


def why_command(me: Commander) -> Explanation:
    return Explanation(f"round 1 begins, and the commander's order is {me.order}", SEND)


def why_send_nothing(me: Commander, number: int) -> Explanation:
    sends = f"{me.title} sends nothing in round {number}"
    return Explanation(narration=f"{sends}, because only lieutenants relay reports.")


def why_obey_own_order(me: Commander) -> Explanation:
    return Explanation(f"the commander follows his own order, which is {me.order}")


def why_store(me: Lieutenant, sender: str, order: Order) -> Explanation:
    return Explanation(narration=_hears(me, sender, order))


def why_ignore_copy(me: Lieutenant, sender: str, order: Order) -> Explanation:
    why = f"{me.title} has this message already, and a copy does not count"
    return Explanation(why, "", _hears(me, sender, order))


def why_relay_round(me: Lieutenant, number: int, missing: list[Path]) -> Explanation:
    narration = f"{me.title} has to relay what he heard in round {number}."
    return Explanation(_about_missing(me, missing) if missing else "", "", narration)


def why_relay(me: Lieutenant, path: Path, missing: list[Path]) -> Explanation:
    sender, value = me.name_of(path[-1]), me.heard[path]
    if path in missing:
        why = f"{me.title} received no message from {sender}, which counts as {value}"
    elif path == (COMMANDER,):
        why = f"{me.title} received the order “{value}” from the commander"
    else:
        why = f"{me.title} heard from {sender}: “{said_along(path, value, me.name_of)}”"
    return Explanation(why, RELAY)


def why_decide(me: Lieutenant, votes: list[str], missing: list[Path]) -> Explanation:
    counted = values_and_majority(votes, str(me.decision))
    parts = [counted]
    if me.protocol.m > 1:
        parts.append("each lieutenant's value is the majority of reports about him")
    if missing:
        parts.append(_about_missing(me, missing))
    narration = f"{me.title} decides to {me.decision}, because {counted}."
    return Explanation("; ".join(parts), DECIDE, narration)


def values_and_majority(votes: list[str], decision: str) -> str:
    """Such as “his values are attack, attack and retreat, and the majority is attack”."""
    if len(votes) == 1:
        return f"his only value is {decision}"
    counted = (f"{count} × {value}" for value, count in sorted(Counter(votes).items()))
    values = listed(votes if len(votes) <= LISTED_VALUES_MAX else counted)
    rule = "a tie means" if 2 * votes.count(ATTACK) == len(votes) else "the majority is"
    return f"his values are {values}, and {rule} {decision}"


def said_along(path: Path, value: str, name_of: Callable[[str], str]) -> str:
    """What the last general of the path says, such as “Lieutenant 5 told me: retreat”."""
    if path == (COMMANDER,):
        return f"My order is to {value}"
    *between, _speaker = path[1:]
    if not between:
        return f"The commander told me: {value}"
    *earlier, last = map(name_of, between)
    heard = [f"{last} told me", *(f"{name} told him" for name in reversed(earlier))]
    return f"{' that '.join(heard)}: {value}"


def _hears(me: Lieutenant, sender: str, order: Order) -> str:
    return f"{me.title} hears from {me.name_of(sender)}: “{order.in_words(me.name_of)}”."


def _about_missing(me: Lieutenant, missing: list[Path]) -> str:
    """Such as “1 message from Lieutenant 2 is missing and counts as retreat”."""
    senders = listed(me.name_of(node) for node in sorted({path[-1] for path in missing}))
    if len(missing) == 1:
        return f"1 message from {senders} is missing and counts as {RETREAT}"
    return f"{len(missing)} messages from {senders} are missing and count as {RETREAT}"
