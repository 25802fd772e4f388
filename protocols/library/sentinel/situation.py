"""Redis Sentinel: how things stand, and the faults under “Try this”."""

from __future__ import annotations

from itertools import takewhile
from typing import TYPE_CHECKING, Final

from protocols.kernel import (
    NetworkView,
    Problem,
    WayOut,
    as_far_as_fits,
    listed,
    situation,
    try_this,
)

from .._shared.common.leader_situation import absent_from, partition_around
from .._shared.common.subjects import field_of_each
from .._shared.storage.invented_updates import invented_update
from .._shared.texts.shortened_lists import listed_or_counted, named_or_counted, nodes_with_verb
from .._shared.texts.verb_agreement import quantity_with_verb, with_verb
from .client import Client
from .display import loss_in_words, result_of
from .masters import current_master, gone_writes, is_loss_by_design, lost_writes, running_masters
from .messages import Copy, Offset, Promote, master_of, value_of
from .narration import writes_in_words
from .rules import CANDIDATE, FAILOVER_MAX_TICKS, PROMOTING, SELECTING, Sentinel
from .server import Server

if TYPE_CHECKING:
    from . import RedisSentinel

WRITE_TICKS: Final = 6  # a lookup, the write, and its copies
FAILOVER_TICKS: Final = 25  # from the first suspicion until two masters have been seen for a while


@situation
def how_things_stand(protocol: RedisSentinel, view: NetworkView) -> str | Problem | None:
    """What blocks the writes comes first, then two masters, then the writes that are lost."""
    master = current_master(view)
    is_running = master in running_masters(view) and master.id not in view.paused
    if failover := _failover(protocol, view, master):
        return _short_timeout(protocol, view) or _lost(protocol, view, master) or failover
    if not is_running:
        return _no_failover(protocol, view, master)
    return (
        _too_few_replicas(protocol, view, master)
        or _unelected_master(view, master)
        or _two_masters(protocol, view, master)
        or _isolated_client(protocol, view, master)
        or _lost(protocol, view, master)
        or invented_update(view.up(Server), "data", "write")
        or _in_service(protocol, view, master)
    )


def _in_service(protocol: RedisSentinel, view: NetworkView, master: Server) -> str:
    if old := [one.title for one in running_masters(view) if one is not master]:
        if any(one.phase == PROMOTING for one in view.each(Sentinel)):
            return f"{listed(sorted([master.title, *old]))} both act as masters during a failover."
        return f"{master.title} is the new master. No Sentinel has told {listed(old)} yet."
    absent = absent_from(view, master, [*view.each(Server), *view.each(Sentinel)], "nodes")
    for client in view.up(Client):
        if values := client.unanswered + client.unsent:
            waits = f"{client.title} waits for the answer to {listed_or_counted(values, 'write')}."
            return f"{master.title} is master. {waits}"
    if not view.up(Client):
        down = with_verb((one.title for one in view.each(Client)), "is", "are")
        absent = f"{down} down."
    elif len(master.replicas) < protocol.min_replicas:
        absent = f"{master.title} has too few replicas and would refuse a new write."
    result, resent = result_of(protocol, view), _resent(protocol, view, master)
    if unguarded := _too_few_sentinels(protocol, view):
        return as_far_as_fits(result, unguarded, absent)
    return as_far_as_fits(resent, result, absent) if resent else as_far_as_fits(result, absent)


def _too_few_sentinels(protocol: RedisSentinel, view: NetworkView) -> str:
    """Empty if enough Sentinels are connected to replace a master."""
    needed, sentinels = protocol.votes_needed, protocol.sentinels
    groups = (sum(view.connected(one, other) for other in sentinels) for one in sentinels)
    if needed > protocol.n or max(groups) >= needed:
        return ""
    return f"No failover is possible: it needs {needed} of {protocol.n} Sentinels."


def _resent(protocol: RedisSentinel, view: NetworkView, master: Server) -> str:
    """Empty unless the master's latest writes are those that a client has repeated."""
    for client in view.up(Client) if protocol.retries else ():
        # A value that was confirmed twice may be a new write.
        confirmed = [value_of(write) for write in client.confirmed] if client.refused else []
        values = {one for one in client.refused if confirmed.count(one) == 1}
        repeated = {write for write in client.confirmed if value_of(write) in values}
        if latest := list(takewhile(repeated.__contains__, reversed(master.data))):
            writes = writes_in_words(reversed(latest))
            was, them = ("were", "them") if latest[1:] else ("was", "it")
            return f"{writes.capitalize()} {was} refused, so {client.title} sent {them} again."
    return ""


def _failover(protocol: RedisSentinel, view: NetworkView, master: Server) -> str:
    """Empty unless the Sentinels can replace the master, and have a reason to."""
    running = [one for one in view.up(Sentinel) if one.id not in view.paused]
    doubting = [one for one in running if not (master.is_master and view.connected(one, master))]
    able = [
        one
        for one in doubting
        if sum(view.connected(one, other) for other in doubting) >= protocol.quorum
        and sum(view.connected(one, other) for other in running) >= protocol.votes_needed
        and any(view.connected(one, replica) for replica in _promotable(protocol, master))
    ]
    if not able:
        return ""
    cause = f"{named_or_counted(doubting)} cannot hear {master.title}, the master."
    if master.id in view.down:
        cause = f"{master.title}, the master, is down."
    elif master.id in view.paused:
        cause = f"{master.title}, the master, is paused."
    elif not master.is_master:
        cause = f"{master.title} no longer acts as the master."
    if elected := [one for one in able if one.phase in (SELECTING, PROMOTING)]:
        return f"{cause} {elected[0].title} leads the failover and promotes a replica."
    if candidates := [one for one in able if one.phase == CANDIDATE]:
        asked = f"{nodes_with_verb(candidates)} asked for votes"
        return as_far_as_fits(cause, f"{asked} to lead the failover.", f"{asked}.")
    return f"{cause} A failover starts when enough Sentinels suspect {master.title}."


def _short_timeout(protocol: RedisSentinel, view: NetworkView) -> Problem | None:
    """A single late answer does not show that the network is too slow."""
    if sum(one.too_slow for one in view.up(Sentinel)) < 2:
        return None
    ticks = protocol.failover_timeout
    said = (
        f"Failovers keep failing: the answers arrive after the failover timeout of {ticks} ticks."
    )
    longer = WayOut(
        "Double the timeout", parameters=f"failover_timeout={2 * ticks}", extends_timeout=True
    )
    return Problem("Waiting", said, longer if 2 * ticks <= FAILOVER_MAX_TICKS else None, "timeout")


def _promotable(protocol: RedisSentinel, master: Server) -> list[str]:
    return [one for one in protocol.servers if one != master.id and protocol.priority_of(one)]


def _no_failover(protocol: RedisSentinel, view: NetworkView, master: Server) -> Problem | None:
    consequence = f"no failover can replace {master.title}, the master"
    if problem := view.blocked(
        consequence, None, protocol.sentinels, protocol.votes_needed, kind="no majority"
    ):
        # The kernel's button also repairs the master, which needs no failover.
        return problem._replace(way_out=None)
    if not (view.down or view.paused or view.partitioned):
        return None
    if protocol.quorum > protocol.n or not _promotable(protocol, master):
        return Problem("Waiting", f"With these settings, {consequence}.")
    said = f"The Sentinels cannot promote a replica to replace {master.title}, the master."
    return Problem("Waiting", said, kind="no replica")


def _too_few_replicas(protocol: RedisSentinel, view: NetworkView, master: Server) -> Problem | None:
    waits = any(one.unsent or one.unanswered for one in view.up(Client))
    if len(master.replicas) >= protocol.min_replicas or not waits:
        return None
    replicas = [one for one in protocol.servers if one != master.id]
    consequence = f"{master.title} has too few replicas and refuses writes"
    return view.blocked(consequence, master, replicas, protocol.min_replicas, kind="refusal")


def _sides_of_masters(rival: Server, master: Server) -> tuple[str, ...]:
    """Gives the subjects for each promotion, and for the writes that only one master has."""
    sides = list(field_of_each((rival, master), "master"))
    for server, other in ((rival, master), (master, rival)):
        if not set(server.data) <= set(other.data):
            sides.append(f"{server.id}.data")
    return tuple(sides)


def _unelected_master(view: NetworkView, master: Server) -> Problem | None:
    promoted = {one.receiver for one in view.lies(Promote)}
    for one in running_masters(view):
        if one is not master and one.id in promoted:
            said = f"{one.title} acts as a second master beside {master.title}."
            if own := [write for write in one.data if write not in master.data]:
                said = as_far_as_fits(said, f"{master.title} lacks {writes_in_words(own)}.")
            sides = _sides_of_masters(one, master)
            return Problem("Inconsistent", said, kind="second master", subjects=sides)
    return None


def _two_masters(protocol: RedisSentinel, view: NetworkView, master: Server) -> Problem | None:
    """An old master does no harm if it has no write of its own and cannot get one."""
    informed = [one for one in view.up(Sentinel) if view.connected(one, master)]
    for old in running_masters(view):
        if old is master:
            continue
        both = f"{listed(sorted([old.title, master.title]))} are both masters"
        is_apart = not any(view.connected(one, old) for one in informed)
        repair = view.repair(protocol.sentinels, heal=True) if is_apart else None
        stored, sides = set(master.data), _sides_of_masters(old, master)
        if own := [value_of(write) for write in old.data if write not in stored]:
            only = f"Of these, only the old {old.title} has {listed_or_counted(own, 'write')}."
            if not is_apart:
                only = f"Only {old.title} has {listed_or_counted(own, 'write')}."
                both = f"There are two masters until a Sentinel demotes {old.title}"
            return Problem("Inconsistent", f"{both}. {only}", repair, "two masters", sides)
        if is_apart and old.id not in view.paused and len(old.replicas) >= protocol.min_replicas:
            cause = "no Sentinel is connected to both"
            said = f"{both}, because {cause}."
            return Problem("Inconsistent", said, repair, "two masters", sides)
    return None


def _isolated_client(protocol: RedisSentinel, view: NetworkView, master: Server) -> Problem | None:
    for client in view.up(Client):
        repeats = protocol.retries and (client.unsent or client.unanswered)
        consequence = _unconfirmed(view, client, master)
        if repeats and (problem := view.blocked(consequence, client, [master], kind="client")):
            old = (one for one in running_masters(view) if view.connected(client, one))
            refusing = (one for one in old if len(one.replicas) < protocol.min_replicas)
            remarks = (f"{one.title} lacks replicas and refuses writes." for one in refusing)
            return problem._replace(sentence=as_far_as_fits(problem.sentence, *remarks))
        sentinels = protocol.sentinels
        if client.unsent and (
            problem := view.blocked(consequence, client, sentinels, 1, kind="client")
        ):
            return problem
    return None


def _unconfirmed(view: NetworkView, client: Client, master: Server) -> str:
    values = client.unanswered + client.unsent
    if not values:
        return ""
    confirmed = {write for one in view.each(Client) for write in one.confirmed}
    stored = {value_of(write) for write in master.data if write not in confirmed}
    said = f"{client.title} gets no confirmation of {listed_or_counted(values, 'write')}"
    return f"{said}, which {master.title} has stored" if stored.issuperset(values) else said


def _lost(protocol: RedisSentinel, view: NetworkView, master: Server) -> Problem | None:
    for_good = list(gone_writes(view))
    lost = for_good or list(lost_writes(view))
    if not lost:
        return None
    gone = f"{quantity_with_verb(len(lost), 'confirmed write', 'is', 'are')} gone"
    told = (client for client in view.each(Client) if lost[-1] in client.confirmed)
    # The write is erased on the server that accepted it, or else it is down with that server.
    writer = master_of(lost[-1])
    erased = writer if writer in view.down else f"{writer}.data"
    sides = (*field_of_each(told, "confirmed"), erased, f"{master.id}.master")
    if not for_good:
        allowed = "Sentinel's design allows this." if is_loss_by_design(lost, view) else ""
        said = as_far_as_fits(loss_in_words(view), allowed)
        return Problem("Inconsistent", str(said), kind="master lacks a write", subjects=sides)
    if not protocol.persistence and writer == master.id:
        sentence = f"{gone}: without persistence, {master.title} keeps its data only in memory."
        persist = WayOut("Turn on persistence", parameters="persistence=1")
        return Problem("Lost", sentence, persist, subjects=sides)
    them = "it" if len(lost) == 1 else "them"
    if not is_loss_by_design(lost, view):
        cause = f"{master.title}, the master, lacks {writes_in_words(lost)}"
        return Problem("Lost", f"{gone}: {cause}.", subjects=sides)
    cause = f"{master.title}, the new master, lacks {them}"
    sentence = f"{gone}: {cause}. Sentinel's design allows this."
    if protocol.min_replicas or not _were_written_alone(protocol, view, lost):
        return Problem("Lost", sentence, subjects=sides)
    repair = WayOut("Require a replica", parameters="min_replicas=1")
    return Problem("Lost", sentence, repair, subjects=sides)


def _were_written_alone(protocol: RedisSentinel, view: NetworkView, writes: list[str]) -> bool:
    """Whether their master no longer heard any replica, and so sent no Copy of them.

    Only then does min-replicas-to-write prevent the loss.
    """
    unheard = {(one.sender, one.receiver) for one in view.lost(Offset)}
    copied = {write for one in view.lost(Copy) for write in one.message.writes}
    masters = set(map(master_of, writes))
    channels = {(one, master) for master in masters for one in protocol.servers if one != master}
    return channels <= unheard and view.faulty.isdisjoint(masters) and copied.isdisjoint(writes)


@try_this(
    "A partition causes a split brain",
    "situation~are both masters",
    "situation~2 confirmed writes are gone",
    "situation=Lost",
)
def master_is_isolated(protocol: RedisSentinel, view: NetworkView) -> list[str] | str:
    """Client 1 writes twice to the old master, and then the partition heals."""
    if protocol.n - 1 < protocol.votes_needed:
        return "The other Sentinels would be too few for a failover."
    master = current_master(view).id
    sentinel = protocol.sentinels[protocol.servers.index(master)]
    alone = WRITE_TICKS + max(protocol.max_lag, protocol.down_after)
    return [
        f"{partition_around(view, 'c1', master, sentinel)}@{WRITE_TICKS}",
        f"request:c1:write:value=x@{alone + 2}",
        f"request:c1:write:value=y@{alone + 6}",
        f"heal@{alone + FAILOVER_TICKS}",
    ]


@try_this(
    "The master crashes", "situation~leads the failover", "situation~is master",
    "situation=plain", when="now",
    saved="The master crashed. Enough Sentinels agreed that it was down, and the one that they "
    "elected promoted a replica.",
)  # fmt: skip
def master_crashes(protocol: RedisSentinel, view: NetworkView) -> list[str] | str:
    master = current_master(view).id
    return "The master is already down." if master in view.down else [f"crash:{master}"]


@try_this("The master crashes after its OK", "situation=Inconsistent", "lost_write")
def write_is_not_copied(protocol: RedisSentinel, view: NetworkView) -> list[str] | str:
    """The master crashes directly after its Ok, before a Copy. Its disk keeps the write."""
    if not view.requested:
        return "Write a value first."
    master = current_master(view).id
    return [f"crash:{master}@{master}~{view.requested}.Ok"]
