"""Kafka replication: the sentences for its steps. None of them decides anything."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from protocols.kernel import Explanation, listed, quantity

from .._shared.texts.shortened_lists import listed_or_counted
from .._shared.texts.verb_agreement import with_verb

if TYPE_CHECKING:
    from .controller import Controller
    from .messages import Fetch, Fetched, Metadata, Produce, Produced
    from .producer import Producer
    from .rules import Broker

SOURCE: Final = "Vanlightly, Kafka replication"
ACKS_1: Final = f"{SOURCE}, §2.5: with acks=1, the leader confirms a record when it has appended it"
MIN_ISR: Final = (
    f"{SOURCE}, §2.6: with acks=all, the leader refuses records if the ISR is too small"
)
WATERMARK: Final = f"{SOURCE}, §2.7: a record is committed when the whole ISR has fetched it"
PULL: Final = f"{SOURCE}, §2.2: a follower fetches from the end of its own log"
DIVERGENCE: Final = f"{SOURCE}, chapter 3: leader epochs show where two logs diverge"
IN_SYNC: Final = f"{SOURCE}, §2.9: the leader proposes changes of the ISR to the controller"
ELECTION: Final = f"{SOURCE}, §2.8: the new leader comes from the ISR, or else from the ELR"
REGISTRATION: Final = f"{SOURCE}, §5.2: a broker registers, and says whether its shutdown was clean"


def why_send_record(me: Producer) -> str:
    return f"{me.name_of(me.leader)} is the latest leader that {me.title} knows"


def why_note_confirmation(me: Producer, leader: str, reply: Produced) -> Explanation:
    confirmed = f"{me.name_of(leader)} has confirmed record {reply.record[-1]}"
    return Explanation(
        narration=f"{me.title} learns that {confirmed} with acks={me.protocol.acks}."
    )


def why_learn_leader(me: Producer) -> Explanation:
    return Explanation(narration=f"{me.title} learns that {me.name_of(me.leader)} is the leader.")


def why_keep_leader(me: Producer) -> Explanation:
    return Explanation(narration=f"{me.title} learns of no new leader.")


def why_register(me: Broker) -> Explanation:
    return Explanation(f"{me.title} has restarted and is not registered yet", REGISTRATION)


def why_heartbeat(me: Broker) -> str:
    return f"the controller fences {me.title} after {me.protocol.session} ticks without a heartbeat"


def why_miss_message(me: Broker) -> Explanation:
    return Explanation(narration=f"{me.title} has stopped and does not read the message.")


def why_ignore_metadata(me: Broker) -> Explanation:
    return Explanation(narration=f"{me.title} ignores outdated metadata.")


def why_adopt(me: Broker, metadata: Metadata) -> Explanation:
    if metadata.leader is None:
        news = "learns that the partition has no leader"
    elif metadata.leader_epoch == me.leader_epoch:
        news = f"learns that the ISR is {names(metadata.isr)}"
    elif metadata.leader == me.id:
        log = f"{records_in_words(me.log)} in its log" if me.log else "an empty log"
        news = f"becomes the leader of epoch {metadata.leader_epoch}, with {log}"
    else:
        news = f"follows {me.name_of(metadata.leader)} in epoch {metadata.leader_epoch}"
    return Explanation(narration=f"{me.title} {news}.")


def why_truncate_at_watermark(me: Broker) -> Explanation:
    gone = me.log[me.high_watermark :]
    if not gone:
        return Explanation()
    bug = f"the deliberate bug makes {me.title} truncate its log when it starts to follow a leader"
    still = f"its high watermark is still offset {me.high_watermark}"
    deletes = f"{me.title} deletes {records_in_words(gone)}, because {still}."
    return Explanation(bug, narration=deletes)


def why_follow(me: Broker) -> Explanation:
    return Explanation(f"{me.title} starts to follow the leader of epoch {me.leader_epoch}", PULL)


def why_refuse_as_follower(me: Broker, produce: Produce) -> Explanation:
    refuses = f"{me.title} refuses record {produce.value}."
    return Explanation(f"{me.title} is not the leader", narration=refuses)


def why_refuse_small_isr(me: Broker, produce: Produce) -> Explanation:
    refuses = f"{me.title} refuses record {produce.value}, because the ISR is too small."
    return Explanation(isr_is_too_small(me), MIN_ISR, refuses)


def why_confirm_at_once(me: Broker) -> Explanation:
    return Explanation(f"with acks=1, {me.title} does not wait for its followers", ACKS_1)


def why_ignore_other_epoch(me: Broker, follower: str, fetch: Fetch) -> Explanation:
    ignores = f"{me.title} ignores a fetch of {me.name_of(follower)}."
    return Explanation(f"{me.title} does not lead epoch {fetch.leader_epoch}", narration=ignores)


def why_diverged(me: Broker, follower: str, fetch: Fetch) -> Explanation:
    name = me.name_of(follower)
    epoch = f" from epoch {fetch.last_epoch}" if fetch.last_epoch else ""
    why = f"{name} has a record{epoch} at offset {fetch.offset - 1}, and {me.title} does not"
    return Explanation(why, DIVERGENCE, f"{me.title} finds that the log of {name} diverges.")


def why_note_fetch(me: Broker, follower: str, fetch: Fetch) -> Explanation:
    name = me.name_of(follower)
    if fetch.offset < len(me.log):
        news = f"learns that {name} lacks {records_in_words(me.log[fetch.offset :])}"
    elif fetch.offset > me.stored_by(follower):
        news = f"now believes that {name} stores the log up to offset {fetch.offset - 1}"
    elif fetch.high_watermark < me.high_watermark:
        news = f"learns that the high watermark of {name} is outdated"
    else:
        news = f"has nothing new for {name} and delays its reply"
    return Explanation(narration=f"{me.title} {news}.")


def why_answer_fetch(me: Broker, follower: str, reply: Fetched) -> Explanation:
    lacks = records_in_words(reply.records) if reply.records else "the new high watermark"
    return Explanation(f"{me.name_of(follower)} has sent a fetch and lacks {lacks}", PULL)


def why_commit(me: Broker, end: int) -> Explanation:
    """The leader sees only offsets. After a bug or a lie, a follower may store something else."""
    records = me.log[me.high_watermark : end]
    commits = f"{me.title} commits {records_in_words(records)}"
    followers = [one for one in me.isr if one != me.id]
    if not followers:
        return Explanation(f"{me.title} is the only member of the ISR", WATERMARK, f"{commits}.")
    why = f"each follower in the ISR ({names(followers)}) has fetched from offset {end} or later"
    belief = f"it believes that the whole ISR stores {'them' if records[1:] else 'the record'}"
    return Explanation(why, WATERMARK, f"{commits}: {belief}.")


def why_watch_lag(me: Broker, follower: str) -> str:
    return f"{me.name_of(follower)} is in sync only if it keeps up with {me.title}"


def why_lagging(me: Broker, follower: str) -> Explanation:
    name = me.name_of(follower)
    why = f"no fetch of {name} has caught up with the log before the lag timeout"
    return Explanation(why, IN_SYNC, f"{me.title} finds that {name} is out of sync.")


def why_propose(me: Broker) -> Explanation:
    leaving = [me.name_of(one) for one in me.isr if one not in me.proposed_isr]
    joining = [me.name_of(one) for one in me.proposed_isr if one not in me.isr]
    lags = [with_verb(leaving, "lags", "lag")] if leaving else []
    caught_up = [f"{with_verb(joining)} caught up"] if joining else []
    return Explanation(", and ".join(lags + caught_up), IN_SYNC)


def why_repeat_fetch(me: Broker) -> Explanation:
    return Explanation(f"the previous fetch of {me.title} has had no answer", PULL)


def why_fetch_more(me: Broker) -> Explanation:
    return Explanation(f"{me.title} stores {quantity(len(me.log), 'record')} now", PULL)


def why_ignore_reply(me: Broker, sender: str) -> Explanation:
    return Explanation(narration=f"{me.title} ignores an outdated reply from {me.name_of(sender)}.")


def why_store(me: Broker, reply: Fetched) -> Explanation:
    if reply.records:
        appends = f"{me.title} appends {records_in_words(reply.records)} to its log."
        return Explanation(narration=appends)
    records = me.log[me.high_watermark : reply.high_watermark]
    committed = f"{records_in_words(records)} {'is' if len(records) == 1 else 'are'} committed"
    return Explanation(narration=f"{me.title} learns that {committed}.")


def why_truncate(me: Broker, end: int) -> Explanation:
    gone = me.log[end:]
    does = f"deletes {records_in_words(gone)} from its log" if gone else "keeps its whole log"
    if me.mutated("end-without-epoch"):
        why = f"the deliberate bug makes {me.title} check only offset {end} and ignore the epoch"
        return Explanation(why, narration=f"{me.title} {does}.")
    why = f"the leader's log has other records, or none, from offset {end} on"
    return Explanation(why, DIVERGENCE, f"{me.title} {does}.")


def why_note_heartbeat(me: Controller, broker: str) -> Explanation:
    return Explanation(narration=f"{me.title} receives a heartbeat from {me.name_of(broker)}.")


def why_note_repeated_registration(me: Controller, broker: str) -> Explanation:
    name = me.name_of(broker)
    return Explanation(narration=f"{me.title} receives a repeated registration from {name}.")


def why_ignore_stopped(me: Controller, broker: str, what: str) -> Explanation:
    name = me.name_of(broker)
    ignores = f"{me.title} ignores a late {what} from {name}."
    return Explanation(f"{name} sent the {what} before its controlled shutdown", narration=ignores)


def why_note_earlier_shutdown(me: Controller, broker: str) -> Explanation:
    return Explanation(narration=f"{me.title} learns that {me.name_of(broker)} has shut down.")


def why_fence(me: Controller, broker: str) -> str:
    return f"{me.name_of(broker)} has sent no heartbeat before its session timeout and is fenced"


def why_reject_proposal(me: Controller, leader: str) -> Explanation:
    name = me.name_of(leader)
    return Explanation(narration=f"{me.title} rejects an outdated proposal of {name}.")


def why_refuse_move(me: Controller) -> Explanation:
    why = "only a running follower in the ISR can take over the leadership"
    return Explanation(why, narration=f"{me.title} leaves the leadership where it is.")


def why_publish(me: Controller, cause: str, elected: str | None) -> Explanation:
    """Reads the controller before the election."""
    if elected is None and me.leader is None:
        return Explanation(cause, ELECTION, f"{me.title} finds no broker that may be the leader.")
    if elected is None:
        eligible = f", and the ELR is {names(me.elr)}" if me.elr else ""
        announces = f"{me.title} announces that the ISR is {names(me.isr)}{eligible}."
        return Explanation(cause, narration=announces)
    elects = f"{me.title} elects {me.name_of(elected)}"
    if elected == me.last_leader and not me.isr + me.elr:
        why = f"{cause}, and the ISR and the ELR are empty"
        return Explanation(why, narration=f"{elects}, the last leader, as a last resort.")
    if elected not in me.isr + me.elr:
        why = f"{cause}, no member of the ISR or the ELR is left, and unclean elections are enabled"
        return Explanation(why, narration=f"{elects}, which is out of sync: an unclean election.")
    member = f"a member of the {'ISR' if elected in me.isr else 'ELR'}"
    return Explanation(cause, ELECTION, f"{elects}, {member}, for epoch {me.leader_epoch + 1}.")


def isr_is_too_small(me: Broker) -> str:
    members = quantity(len(me.isr), "member")
    return f"the ISR has {members}, but min.insync.replicas is {me.protocol.min_isr}"


def records_in_words(records: Sequence[str]) -> str:
    if len(set(records)) == 1 < len(records):
        return f"{len(records)} copies of record {records[0]}"
    return listed_or_counted(records, "record")


def names(brokers: Sequence[str]) -> str:
    """`B1 and B2`, for a sentence."""
    return listed(broker.upper() for broker in brokers) if brokers else "empty"


def why_repeat_after_timeout(me: Producer) -> Explanation:
    repeats = f"{me.title} times out and sends {records_in_words(me.waiting)} again."
    return Explanation("no confirmation arrived in time", narration=repeats)
