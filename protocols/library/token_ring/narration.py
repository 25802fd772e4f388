"""Token ring: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, quantity

from .._shared.mutex.critical_section import INSIDE, OUTSIDE

if TYPE_CHECKING:
    from .rules import Resource, Station

RING = "Le Lann 1977: enter only with the token, then pass the token on"
ANEW = "Le Lann 1977: create a new token if no token arrives for longer than a round"
ACK = "Ring repair: acknowledge the token, so that the sender does not skip the receiver"
SKIP = "Ring repair: skip a node that does not acknowledge the token"
JOIN = "Ring repair: a node that may have been skipped announces that it is alive"
NEWEST = "Token numbers: destroy a token that is older than the newest one seen"
CARRY = "Kleppmann 2016, fencing: every write carries the number of the writer's token"
FENCE = "Kleppmann 2016, fencing: reject a write if a higher token number has been seen"
UNFENCED = "without fencing, the resource accepts every write"


def why_start_with_token(me: Station) -> Explanation:
    return Explanation(narration=f"{me.title} starts with the token and {_uses_token(me)}.")


def why_start_without_token(me: Station) -> Explanation:
    return Explanation(narration=f"{me.title} starts.")


def why_destroy_outdated(me: Station, number: str) -> Explanation:
    why = f"{me.title} has already seen the newer token with number {me.seen}"
    return _destroys(me, number, why)


def why_destroy_duplicate(me: Station, number: str) -> Explanation:
    return _destroys(me, number, f"{me.title} has already seen token number {me.seen}")


def why_accept_token(me: Station) -> Explanation:
    return Explanation(narration=f"{me.title} receives the token and {_uses_token(me)}.")


def why_leave(me: Station) -> str:
    return f"a node leaves the critical section after {quantity(me.protocol.cs, 'tick')}"


def why_write(me: Station, number: str) -> Explanation:
    return Explanation(f"{me.title} has finished its work with token {number}", CARRY)


def why_wait_for_ack(me: Station, target: str) -> str:
    return f"{me.title} skips {me.name_of(target)} if no acknowledgement arrives"


def why_skip(me: Station, silent: str) -> Explanation:
    name, wait = me.name_of(silent), quantity(me.protocol.t_ack, "tick")
    why = f"{name} has not acknowledged the token within {wait}, so {me.title} skips {name}"
    return Explanation(why, SKIP)


def why_rejoin(me: Station, cause: str) -> Explanation:
    return Explanation(f"{cause}, and other nodes may have declared {me.title} dead", JOIN)


def why_wait_for_token(me: Station, stagger: int) -> str:
    longest = me.protocol.longest
    why = f"a token that needs more than {longest} ticks for a full round is probably lost"
    if stagger:
        why += f"; {me.title} waits {quantity(stagger, 'tick')} longer than Node 0"
        why += ", so that they do not both create a new token"
    return why


def why_regenerate(me: Station, number: str) -> Explanation:
    silence = f"no token has reached {me.title} for longer than a full round"
    name = number.rpartition(".")[0]  # as in the diagram, without the steps
    narration = f"{me.title} creates the new token {name} and {_uses_token(me)}."
    return Explanation(f"{silence}, so the old token is probably lost", ANEW, narration)


def why_accept_or_reject(
    me: Resource, writer: str, number: str, *, is_rejected: bool
) -> Explanation:
    verb, order = ("rejects", "lower") if is_rejected else ("accepts", "not lower")
    narration = f"{me.title} {verb} the write of {me.name_of(writer)} with token number {number}."
    if not me.protocol.fencing:
        why = "the resource does not compare token numbers, so it accepts every write"
        return Explanation(why, UNFENCED, narration)
    why = "no earlier write has arrived"
    if me.ledger:
        why = f"token number {number} is {order} than {me.highest}, the highest so far"
    return Explanation(f"{why}, so the resource {verb} this write", FENCE, narration)


def _uses_token(me: Station) -> str:
    """What the node is about to do with a token, as the end of a sentence."""
    if me.section == INSIDE:
        return f"keeps it until {me.title} leaves the critical section"
    return "passes it on" if me.section == OUTSIDE else "enters the critical section"


def _destroys(me: Station, number: str, why: str) -> Explanation:
    narration = f"{me.title} destroys the token with number {number}, because {why}."
    return Explanation(why, NEWEST, narration)
