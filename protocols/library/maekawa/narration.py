"""Maekawa: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from typing import TYPE_CHECKING

from protocols.kernel import Explanation, listed, quantity

from .._shared.mutex.critical_section import INSIDE, precedence

if TYPE_CHECKING:
    from .rules import Peer, Wish

PAPER = "Maekawa 1985"
ASK = f"{PAPER}: to enter, request the lock of every node in the quorum"
LOCK = f"{PAPER}: grant the lock to one node at a time, first to the earliest request"
ENTER = f"{PAPER}: a node enters once it holds the lock of every node in its quorum"
LEAVE = f"{PAPER}: on leaving the critical section, give all locks back"
REFUSE = f"{PAPER}: send Fail to a request that must wait behind an earlier request"
OVERTAKEN = "Sanders 1987: send Fail also to a waiting request that an earlier request overtakes"
ASK_BACK = f"{PAPER}: ask the lock holder for the lock back if an earlier request arrives"
GIVE_BACK = f"{PAPER}: give a lock back only after a Fail, and never in the critical section"


def why_request(me: Peer) -> Explanation:
    names = listed([me.name_of(one) for one in me.quorum])
    why = f"{me.title} wants to enter and needs the locks of {names}"
    narration = f"{me.title} requests the critical section and needs {needed_locks(me)}."
    return Explanation(why, ASK, narration)


def why_receive_lock(me: Peer, owner: str) -> Explanation:
    return _receipt(me, owner, f"receives the lock of {me.name_of(owner)}")


def why_ignore_answer(me: Peer) -> str:
    return f"{me.title} does not wait for this lock any more"


def why_count_locks(me: Peer) -> str:
    return f"{me.title} has {len(me.locks)} of {needed_locks(me)}"


def why_need_more_locks(me: Peer, owner: str) -> Explanation:
    """A node gets its own lock in a step that has a reason already."""
    return Explanation() if owner == me.id else Explanation(why_count_locks(me), ENTER)


def why_wait_for_lock(me: Peer, owner: str) -> Explanation:
    why = f"{why_count_locks(me)}, and {_lock_of(me, owner)} goes to an earlier request first"
    return Explanation(why, REFUSE)


def why_keep_lock_inside(me: Peer, owner: str) -> Explanation:
    narration = f"{me.title} keeps {_lock_of(me, owner)} until {me.title} leaves."
    return Explanation(f"{me.title} is in the critical section", GIVE_BACK, narration)


def why_nothing_to_yield(me: Peer, owner: str) -> Explanation:
    why = f"{me.title} does not have {_lock_of(me, owner)}, so it cannot give the lock back"
    return _receipt(me, owner, f"is asked to give the lock of {me.name_of(owner)} back", why)


def why_keep_lock_for_now(me: Peer, owner: str) -> Explanation:
    why = f"{me.title} has received no Fail, so it may still get every lock that it needs"
    keeps = f"{me.title} keeps {_lock_of(me, owner)} for now"
    narration = f"{keeps}, although a node with an earlier request needs it."
    return Explanation(why, GIVE_BACK, narration)


def why_yield(me: Peer, owner: str) -> Explanation:
    if me.section == INSIDE:
        why = f"another request is earlier, and {me.title} ignores that it is inside"
    else:
        why = f"{me.title} cannot enter yet, because it waits for {_lock_of(me, me.refused[0])}"
    narration = f"{me.title} gives {_lock_of(me, owner)} back, because another request is earlier."
    return Explanation(why, GIVE_BACK, narration)


def why_release(me: Peer) -> Explanation:
    narration = f"{me.title} leaves the critical section and gives all locks back."
    return Explanation(
        f"{me.title} does not need its {needed_locks(me)} any more", LEAVE, narration
    )


def why_fail(me: Peer, earlier: Wish, refused: Wish) -> Explanation:
    narration = f"{me.title} does not grant its lock to {_name_or_itself(me, refused[1])} yet."
    return Explanation(_goes_before(me, earlier, refused), REFUSE, narration)


def why_fail_overtaken(me: Peer, earlier: Wish, overtaken: Wish) -> Explanation:
    return why_fail(me, earlier, overtaken)._replace(rule=OVERTAKEN)


def why_inquire(me: Peer, earlier: Wish, granted: Wish) -> Explanation:
    holder = _name_or_itself(me, granted[1])
    narration = f"{me.title} asks {holder} to give the lock of {me.title} back."
    return Explanation(_goes_before(me, earlier, granted), ASK_BACK, narration)


def why_ignore_yield(me: Peer, sender: str) -> Explanation:
    name = me.name_of(sender)
    why = f"{name} does not have the lock of {me.title}"
    return _receipt(me, sender, f"ignores the Yield of {name}", why)


def why_receive_release(me: Peer, sender: str) -> Explanation:
    name = me.name_of(sender)
    if me.lent is None or me.lent[1] != sender:
        return _receipt(me, sender, f"receives a Release from {name}, which does not have its lock")
    return _receipt(me, sender, f"receives its lock back from {name}")


def why_grant(me: Peer, request: Wish) -> Explanation:
    stamp, node = request
    which = f"the request of {me.name_of(node)} (timestamp {stamp})"
    why = f"{which} is the earliest that waits for the lock of {me.title}"
    return Explanation(why, LOCK, f"{me.title} grants its lock to {_name_or_itself(me, node)}.")


def _receipt(me: Peer, sender: str, action: str, why: str = "") -> Explanation:
    """A node handles its own messages within another step, which keeps its narration."""
    return Explanation(why, narration="" if sender == me.id else f"{me.title} {action}.")


def _goes_before(me: Peer, first: Wish, second: Wish) -> str:
    return precedence((first[0], me.name_of(first[1])), (second[0], me.name_of(second[1])))


def needed_locks(me: Peer) -> str:
    return quantity(len(me.quorum), "lock")


def _name_or_itself(me: Peer, node: str) -> str:
    return "itself" if node == me.id else me.name_of(node)


def _lock_of(me: Peer, node: str) -> str:
    return "its own lock" if node == me.id else f"the lock of {me.name_of(node)}"
