"""Multi-Paxos: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation

from .._shared.paxos import paxos_acceptors
from .._shared.paxos.paxos_acceptors import (
    ABANDON,
    CHOSEN,
    MAJORITY,
    PROMISE,
    VOTE,
    Nack,
    count_promises,
    count_votes,
    why_abandon,
    why_accept,
    why_broken_promise,
)

if TYPE_CHECKING:
    from .rules import Accept, Commit, Replica

RULE = "Lamport 2001, §3"
PHASE_1 = f"{RULE}: a new leader runs phase 1 only once, for many slots"
PHASE_2 = f"{RULE}: a leader runs only phase 2 for each new command"
FINISH = f"{RULE}: a new leader proposes the accepted commands again"
FILL = f"{RULE}: a new leader fills empty slots with no-op commands"
ELECT = "Lamport 2001, §2.4: electing a leader needs randomness or real time, such as timeouts"
IN_ORDER: Final = "Lamport 2001, §3: a replica executes the commands in the order of their slots"


def why_forget_promise(me: Replica) -> Explanation:
    forgotten = f"has forgotten that it promised ballot {me.promised}"
    return Explanation(narration=f"{me.title} restarts and {forgotten}.")


def why_use_free_slot(me: Replica, slot: int, command: str) -> Explanation:
    is_sure = not me.mutated("ignores-accepted")
    free = "the first free slot" if is_sure else "the first slot that it believes to be free"
    why = f"{me.title} is the leader and uses slot {slot}, {free}"
    return Explanation(f"{why}, for command {command}", PHASE_2)


def why_reject_command(me: Replica, command: str) -> Explanation:
    rejects, leader = f"{me.title} rejects command {command}", me.name_of(me.leader or "")
    return Explanation(narration=f"{rejects}, because the leader is {leader}.")


def why_keep_command(me: Replica, command: str) -> Explanation:
    return Explanation(narration=f"{me.title} keeps command {command} until it is the leader.")


def why_no_leader(me: Replica, command: str) -> str:
    return f"{me.title} has received command {command} and knows no leader"


def why_start_ballot(me: Replica, cause: str) -> Explanation:
    return Explanation(cause, "", f"{me.title} starts ballot {me.ballot} to become the leader.")


def why_prepare(me: Replica, cause: str, first: int) -> Explanation:
    why = f"{cause}, so {me.title} runs phase 1 for slot {first} and all later slots"
    return Explanation(why, PHASE_1)


def why_count_promise(me: Replica) -> Explanation:
    replicas = [me.name_of(one) for one in me.promises]
    why = count_promises(replicas, me.ballot, me.title, "a leader", me.protocol.majority)
    return Explanation(why, MAJORITY)


def why_propose_again(me: Replica, slot: int, value: str) -> Explanation:
    why = f"a replica has already accepted command {value} in slot {slot}"
    return Explanation(f"{why}, so {me.title} proposes {value} again", FINISH)


def why_propose_chosen(me: Replica, slot: int) -> Explanation:
    knows = why_already_known(me, slot, me.chosen[slot])
    return Explanation(f"{knows}, so {me.title} proposes {me.chosen[slot]} again", FINISH)


def why_fill_gap(me: Replica, slot: int) -> Explanation:
    fills = f"{me.title} fills the slot with a command that does nothing"
    return Explanation(f"no promise reports a command for slot {slot}, so {fills}", FILL)


def why_propose_waiting(me: Replica, command: str) -> Explanation:
    why = f"{me.title} is now the leader and may propose the waiting command {command}"
    return Explanation(why, PHASE_2)


def why_promise(me: Replica, ballot: int) -> Explanation:
    if me.mutated("forgets-promise") and not me.promised:
        why = f"{me.title} remembers no promise, so {me.title} promises ballot {ballot}"
        return Explanation(why, PROMISE)
    return Explanation(paxos_acceptors.why_promise(me.title, me.promised, ballot), PROMISE)


def why_vote(me: Replica, accept: Accept, lacks: int) -> Explanation:
    asks = f"; {me.title} also asks for the missing command of slot {lacks}" if lacks else ""
    if accept.ballot < me.promised:
        return Explanation(why_broken_promise(me.title, me.promised, accept.ballot) + asks)
    if me.mutated("forgets-promise"):
        remembers = f"{me.title} remembers no promise to ignore ballot {accept.ballot}"
        return Explanation(f"{remembers}, so {me.title} accepts command {accept.value}{asks}", VOTE)
    return Explanation(why_accept(me.title, accept.ballot, f"command {accept.value}") + asks, VOTE)


def why_send_missed(me: Replica, follower: str, slot: int) -> Explanation:
    lacking = f"{me.name_of(follower)} does not know the command of slot {slot}"
    return Explanation(f"{lacking} and cannot execute later commands without it", IN_ORDER)


def why_count_vote(me: Replica, slot: int) -> Explanation:
    voters = [me.name_of(one) for one in me.accepts[slot]]
    command = f"command {me.asking_for[slot]}"
    why = count_votes(voters, f"{command} in slot {slot}", command, me.protocol.majority)
    return Explanation(why, CHOSEN)


def why_already_known(me: Replica, slot: int, value: str) -> str:
    return f"{me.title} already knows that command {value} is chosen in slot {slot}"


def why_execute(me: Replica, slot: int, commands: list[str]) -> Explanation:
    hole = me.known() + 1
    if not commands:
        why = f"{me.title} does not know the command of slot {hole} yet"
        return Explanation(f"{why}, so the command of slot {slot} has to wait", IN_ORDER)
    executes = f"{me.title} executes {commands_in_words(commands)}"
    if hole < slot:
        return Explanation(f"{executes} of slot {slot} without knowing the command of slot {hole}")
    why = f"{me.title} now knows all commands up to slot {hole - 1}"
    return Explanation(f"{why}, so {executes}", IN_ORDER)


def commands_in_words(values: Sequence[str]) -> str:
    """`command a`, `commands a, b`; nothing if there is none."""
    return f"command{'s' if len(values) > 1 else ''} {', '.join(values)}" if values else ""


def why_ignore_nack(me: Replica, sender: str, nack: Nack) -> Explanation:
    if nack.promised == me.ballot:
        name = me.name_of(sender)
        why = f"{name} has promised ballot {me.ballot}, which {me.title} has started itself"
        return Explanation(why, narration=f"{me.title} ignores the refusal of {name}.")
    late = f"a late refusal from {me.name_of(sender)} in ballot {nack.ballot}"
    return Explanation(narration=f"{me.title} ignores {late}.")


def why_give_up(me: Replica, sender: str, nack: Nack) -> Explanation:
    return Explanation(why_abandon(me.name_of(sender), nack.promised, me.title, me.ballot), ABANDON)


def why_yield_to_choice(me: Replica, commit: Commit) -> Explanation:
    command, slot = f"command {commit.value}", f"slot {commit.slot}"
    why = f"{me.title} has not proposed {command} in {slot}, so a higher ballot has chosen it"
    learns = f"{me.title} learns that {command} is chosen in {slot}"
    return Explanation(why, ABANDON, f"{learns}, and gives up ballot {me.ballot}.")


def why_ask_again(me: Replica, slot: int) -> Explanation:
    lacking = f"no majority has accepted command {me.asking_for[slot]} in slot {slot} yet"
    return Explanation(f"{lacking}, so {me.title} asks again", CHOSEN)


def why_wait_for_majority(me: Replica) -> str:
    return f"{me.title} tries again if no majority answers in time"


def why_all_chosen(me: Replica) -> str:
    return f"all commands that {me.title} has proposed are chosen"


def why_stop_retrying(me: Replica, leader: str) -> str:
    return f"{me.name_of(leader)} has started a higher ballot than {me.title}"


def why_watch_leader(me: Replica) -> str:
    return f"{me.title} starts a ballot if it hears from no leader in time"


def why_leader_silent(me: Replica) -> str:
    return f"{me.title} heard from no leader before its leader timeout fired"


def why_heartbeat(me: Replica) -> Explanation:
    return Explanation(f"a replica that does not hear from {me.title} starts a ballot", ELECT)


def why_hear_leader(me: Replica, leader: str) -> str:
    return f"{me.title} has promised no higher ballot than that of {me.name_of(leader)}"


def why_ask_for_missed(me: Replica, slot: int) -> Explanation:
    why = f"slot {slot} is chosen, and {me.title} cannot execute later commands without it"
    return Explanation(why, IN_ORDER)
