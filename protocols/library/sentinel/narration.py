"""Redis Sentinel: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, listed, quantity

from .._shared.texts.shortened_lists import LISTED_VALUES_MAX, listed_or_counted
from .._shared.texts.verb_agreement import quantity_with_verb
from .messages import (
    AskVote,
    Copy,
    FullCopy,
    Hello,
    IsDown,
    Offset,
    Promoted,
    Vote,
    Write,
    value_of,
)

if TYPE_CHECKING:
    from .rules import Sentinel
    from .server import Server

ASYNCHRONOUS: Final = "Redis replication: the master does not wait for its replicas"
MIN_REPLICAS: Final = "Redis replication: a master may refuse writes while it has too few replicas"
EXACT_COPY: Final = "Redis replication: a replica becomes an exact copy of its master"
DOWN: Final = "Redis Sentinel: the master is down if a quorum of Sentinels gets no valid reply"
AUTHORISED: Final = "Redis Sentinel: a failover needs the quorum and a majority of the Sentinels"
ONE_VOTE: Final = "Redis Sentinel: a Sentinel votes once in each epoch"
SELECTION: Final = "Redis Sentinel: replicas are ranked by priority, then by offset, then by ID"
HIGHER_EPOCH: Final = "Redis Sentinel: the configuration with the higher epoch wins"
CHANNEL: Final = "Redis Sentinel: configurations spread through a Pub/Sub channel of every server"
IMPOSED: Final = "Redis Sentinel: Sentinels impose their configuration on every server"


def why_restart_empty(me: Server) -> Explanation:
    said = f"{me.title} restarts with its old role, but without data."
    return Explanation("persistence is turned off", "", said)


def why_refuse_as_replica(me: Server, write: Write) -> Explanation:
    why = f"{me.title} is a replica of {me.name_of(me.master)}"
    return Explanation(why, "", f"{me.title} refuses to store {write.value}.")


def why_refuse_without_replicas(me: Server, write: Write) -> Explanation:
    why = (
        f"{quantity_with_verb(len(me.replicas), 'replica')} reported within "
        f"{me.protocol.max_lag} ticks, and {me.title} needs {me.protocol.min_replicas}"
    )
    return Explanation(why, MIN_REPLICAS, f"{me.title} refuses to store {write.value}.")


def why_confirm(me: Server) -> Explanation:
    why = f"{me.title} has stored {value_of(me.last_write)} and waits for no replica"
    return Explanation(why, ASYNCHRONOUS)


def why_copy(me: Server) -> Explanation:
    return Explanation(f"{me.title} copies each write after it has confirmed it", ASYNCHRONOUS)


def why_send_everything(me: Server, replica: str, report: Offset) -> Explanation:
    why = f"{me.name_of(replica)} has {writes_in_words([report.last])}, which {me.title} lacks"
    return Explanation(why, EXACT_COPY)


def why_send_missing(me: Server, replica: str, missing: tuple[str, ...]) -> Explanation:
    why = f"the report of {me.name_of(replica)} does not include {writes_in_words(missing)}"
    return Explanation(why, EXACT_COPY)


def why_set_lag_timer(me: Server, replica: str) -> str:
    return f"{me.name_of(replica)} counts as a replica only while it keeps reporting"


def why_forget_replica(me: Server, replica: str) -> Explanation:
    why = f"{me.name_of(replica)} has not reported for {me.protocol.max_lag} ticks"
    said = f"{me.title} no longer counts {me.name_of(replica)} as a replica."
    return Explanation(why, MIN_REPLICAS, said)


def why_report(me: Server) -> str:
    return f"the master, {me.name_of(me.master)}, must know which writes {me.title} has"


def why_ignore_copy(me: Server, sender: str) -> Explanation:
    return Explanation(_not_its_master(me, sender), narration=_receives_writes(me, sender))


def why_ignore_gap(me: Server, sender: str) -> Explanation:
    why = f"these writes do not directly follow the last write of {me.title}"
    return Explanation(why, narration=_receives_writes(me, sender))


def why_ignore_full_copy(me: Server, sender: str) -> Explanation:
    said = f"{me.title} receives all data of {me.name_of(sender)}."
    return Explanation(_not_its_master(me, sender), narration=said)


def why_ignore_late_full_copy(me: Server, sender: str) -> Explanation:
    why = f"the data of {me.title} has changed since the report that this copy answers"
    return Explanation(why, narration=f"{me.title} ignores a full copy from {me.name_of(sender)}.")


def _receives_writes(me: Server, sender: str) -> str:
    return f"{me.title} receives writes from {me.name_of(sender)}."


def _not_its_master(me: Server, sender: str) -> str:
    return f"{me.title} ignores the writes, because it is no replica of {me.name_of(sender)}"


def why_append(me: Server, copy: Copy) -> Explanation:
    said = f"{me.title} appends {writes_in_words(copy.writes)}."
    return Explanation(f"{me.name_of(me.master)} is the master of {me.title}", EXACT_COPY, said)


def why_replace_data(me: Server, copy: FullCopy) -> Explanation:
    master, deleted = me.name_of(me.master), [one for one in me.data if one not in copy.writes]
    said = f"{me.title} takes the data of {master} and deletes {writes_in_words(deleted)}."
    return Explanation("a replica never merges its data with the master's", EXACT_COPY, said)


def why_set_down_timer(me: Sentinel) -> str:
    return f"{me.title} suspects {me.name_of(me.master)} unless a Pong arrives in time"


def why_note_pong(me: Sentinel, server: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives a Pong from {me.name_of(server)}.")


def why_ignore_pong(me: Sentinel) -> Explanation:
    why = (
        f"{me.name_of(me.master)} should be the master but is a replica, so its Pong does not count"
    )
    return Explanation(why, DOWN)


def why_suspect(me: Sentinel) -> Explanation:
    master = me.name_of(me.master)
    why = f"{master} has not answered as a master for {me.protocol.down_after} ticks"
    return Explanation(why, DOWN, f"{me.title} suspects that {master} is down.")


def why_ask_if_down(me: Sentinel) -> Explanation:
    why = f"{me.protocol.quorum} Sentinels must suspect {me.name_of(me.master)} before a failover"
    return Explanation(why, DOWN)


def why_answer_is_down(me: Sentinel, ask: IsDown) -> str:
    master = me.name_of(me.master)
    if ask.master != me.master:
        return f"for {me.title}, the master is {master}"
    return f"{me.title} has {'no' if me.suspecting else 'a'} recent Pong from {master}"


def why_master_is_down(me: Sentinel) -> Explanation:
    master = me.name_of(me.master)
    some = quantity_with_verb(len(me.suspecting), "Sentinel", "suspects", "suspect")
    why = f"{some} {master}, and the quorum is {me.protocol.quorum}"
    return Explanation(why, DOWN, f"{me.title} concludes that {master} is down.")


def why_ask_for_votes(me: Sentinel) -> Explanation:
    votes = quantity(me.protocol.votes_needed, "vote")
    return Explanation(f"{me.title} needs {votes} to replace {me.name_of(me.master)}", AUTHORISED)


def why_refuse_other_master(me: Sentinel, ask: AskVote) -> Explanation:
    why = f"for {me.title}, the master is {me.name_of(me.master)}, not {me.name_of(ask.master)}"
    return Explanation(why, "", f"{me.title} refuses its vote.")


def why_refuse_second_vote(me: Sentinel) -> Explanation:
    why = f"{me.title} has already reached epoch {me.epoch} and votes only in a higher one"
    return Explanation(why, ONE_VOTE, f"{me.title} refuses its vote.")


def why_grant_vote(me: Sentinel, candidate: str, ask: AskVote) -> Explanation:
    said = f"{me.title} votes for {me.name_of(candidate)} in epoch {ask.epoch}."
    return Explanation(f"{me.title} has not voted in epoch {ask.epoch} yet", ONE_VOTE, said)


def why_note_vote(me: Sentinel, voter: str, vote: Vote) -> Explanation:
    answer = f"the answer of {me.name_of(voter)} for epoch {vote.epoch}"
    return Explanation(narration=f"{me.title} receives {answer}.")


def why_elected(me: Sentinel) -> Explanation:
    why = f"{me.title} has {quantity(len(me.votes), 'vote')} and needs {me.protocol.votes_needed}"
    return Explanation(
        why, AUTHORISED, f"{me.title} is elected for the failover of epoch {me.epoch}."
    )


def why_promote_none(me: Sentinel) -> Explanation:
    why = "every replica that has answered has priority 0" if me.offsets else "no replica answered"
    return Explanation(why, SELECTION, f"{me.title} finds no replica that it can promote.")


def why_promote(me: Sentinel, best: str) -> Explanation:
    known = [
        f"{me.name_of(one)} has priority {me.protocol.priority_of(one)} and offset {offset}"
        for one, offset in sorted(me.offsets.items())
    ]
    return Explanation("; ".join(known), SELECTION, f"{me.title} selects {me.name_of(best)}.")


def why_ignore_promotion(me: Sentinel, server: str, promoted: Promoted) -> Explanation:
    did = "has given up the" if promoted.epoch in me.won else "was not elected for a"
    why = f"{me.title} {did} failover of epoch {promoted.epoch}"
    said = f"{me.title} learns that {me.name_of(server)} is now a master."
    return Explanation(why, narration=said)


def why_announce(me: Sentinel) -> Explanation:
    return Explanation(f"{me.name_of(me.master)} has confirmed its promotion", HIGHER_EPOCH)


def why_publish_hello(me: Sentinel) -> Explanation:
    why = f"Redis servers relay the Hello message to Sentinels that cannot reach {me.title}"
    return Explanation(why, CHANNEL)


def why_forward_hello(me: Server, sentinel: str) -> Explanation:
    return Explanation(f"{me.name_of(sentinel)} has published this Hello on {me.title}", CHANNEL)


def why_adopt(me: Sentinel, hello: Hello) -> Explanation:
    why = f"the Hello has epoch {hello.epoch}, and {me.title} had epoch {me.master_epoch}"
    return Explanation(
        why, HIGHER_EPOCH, f"{me.title} accepts {me.name_of(hello.master)} as master."
    )


def why_keep_configuration(me: Sentinel, sender: str) -> Explanation:
    said = f"{me.title} compares the configuration from {me.name_of(sender)} with its own."
    return Explanation(narration=said)


def why_wait_before_correction(me: Sentinel, server: str) -> str:
    return (
        f"{me.name_of(server)} does not follow {me.name_of(me.master)}, but a Hello may still show "
        f"that the configuration of {me.title} is outdated"
    )


def why_not_correct(me: Sentinel) -> Explanation:
    why = f"{me.title} corrects no server while the master may be replaced"
    return Explanation(why, narration=f"{me.title} has waited in vain for a newer configuration.")


def why_correct(me: Sentinel, server: str) -> Explanation:
    name, master = me.name_of(server), me.name_of(me.master)
    why = f"{name} did not follow {master}, and no newer configuration has arrived since"
    return Explanation(why, IMPOSED, f"{me.title} makes {name} a replica of {master}.")


def writes_in_words(writes: Iterable[str]) -> str:
    """“write a”, “writes a and b”, “11 writes” or “no write”."""
    values = [value_of(one) for one in writes]
    return listed_or_counted(values, "write") if values else "no write"


def lost_in_words(lost: dict[str, int], *, by_design: bool) -> str:
    """“2 confirmed writes are lost by design: b and c.”"""
    said = f"{quantity_with_verb(len(lost), 'confirmed write', 'is', 'are')} lost"
    said += " by design" if by_design else ""
    if len(lost) > LISTED_VALUES_MAX:
        return f"{said}."
    return f"{said}: {listed(map(value_of, lost))}."
