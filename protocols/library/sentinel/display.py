"""Redis Sentinel: what the page shows of messages and nodes, and of a whole run."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import TYPE_CHECKING

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    Arrow,
    Cell,
    CellState,
    Grid,
    Lasting,
    Message,
    Phase,
    Quorum,
    Scene,
    Sending,
    Status,
    Step,
    Tally,
    View,
    Waits,
    as_far_as_fits,
    display_of,
    listed,
    message_phase,
    quantity,
    state_view,
    step_label,
    step_quorum,
)

from .._shared.storage.invented_updates import is_invented
from .._shared.texts.shortened_lists import listed_or_counted
from .._shared.texts.verb_agreement import quantity_or_no
from .client import Client
from .masters import (
    current_master,
    gone_writes,
    is_loss_by_design,
    lost_writes,
    running_masters,
    unshared_writes,
)
from .messages import (
    AskVote,
    Copy,
    DownReply,
    Follow,
    FullCopy,
    Hello,
    Info,
    InfoReply,
    IsDown,
    MasterIs,
    Offset,
    Ok,
    Pong,
    Promote,
    Promoted,
    Vote,
    Write,
    master_of,
    title_of,
    value_of,
)
from .narration import lost_in_words, writes_in_words
from .rules import CANDIDATE, PROMOTING, SELECTING, VOTED, WAITING, WATCHING, Sentinel
from .server import Server

if TYPE_CHECKING:
    from . import RedisSentinel


def master_label(master: str) -> str:
    """“master Redis 1”, as a status and as the meaning of a colour."""
    return f"master {title_of(master)}"


@display_of(MasterIs).in_words
def master_is_in_words(message: MasterIs, name_of: Callable[[str], str]) -> str:
    return f"{name_of(message.master)} is the master"


@display_of(MasterIs).drawn_as
def master_is_drawn_as(message: MasterIs, sending: Sending) -> Arrow:
    return Arrow(
        f"{sending.name_of(message.master)} is master", master_label(message.master), reply=True
    )


@display_of(Ok).in_words
def ok_in_words(message: Ok, name_of: Callable[[str], str]) -> str:
    return f"I have stored {value_of(message.write)}"


@display_of(Ok).drawn_as
def ok_drawn_as(message: Ok, sending: Sending) -> Arrow:
    colour = master_label(master_of(message.write))
    return Arrow(f"OK {value_of(message.write)}", colour, reply=True)


@display_of(Copy).in_words
def copy_in_words(message: Copy, name_of: Callable[[str], str]) -> str:
    return f"Append {writes_in_words(message.writes)}"


@display_of(Copy).drawn_as
def copy_drawn_as(message: Copy, sending: Sending) -> Arrow:
    """A replica's report often crosses the Copy of one write, which then travels twice."""
    if isinstance(sending.cause, Offset) and len(message.writes) == 1 and not sending.is_lie:
        return Arrow("repeated Copy", quiet=True)
    colour = master_label(master_of(message.writes[-1]))
    return Arrow(f"Copy of {writes_in_words(message.writes)}", colour)


@display_of(FullCopy).in_words
def full_copy_in_words(message: FullCopy, name_of: Callable[[str], str]) -> str:
    return f"Replace your data with mine: {writes_in_words(message.writes)}"


@display_of(FullCopy).drawn_as
def full_copy_drawn_as(message: FullCopy, sending: Sending) -> Arrow:
    return Arrow(f"Full copy: {writes_in_words(message.writes)}")


@display_of(Pong).in_words
def pong_in_words(message: Pong, name_of: Callable[[str], str]) -> str:
    return f"I am here, and I think {name_of(message.master)} is the master"


@display_of(Hello).in_words
def hello_in_words(message: Hello, name_of: Callable[[str], str]) -> str:
    return f"{name_of(message.master)} is the master since epoch {message.epoch}"


@display_of(Hello).drawn_as
def hello_drawn_as(message: Hello, sending: Sending) -> Arrow:
    label = f"Hello: {sending.name_of(message.master)}, epoch {message.epoch}"
    return Arrow(label, master_label(message.master), quiet=not isinstance(sending.cause, Promoted))


@display_of(Offset).drawn_as
def offset_drawn_as(message: Offset, sending: Sending) -> Arrow:
    return Arrow(f"offset {message.offset}" if sending.is_lie else "report", quiet=True)


@display_of(IsDown).in_words
def is_down_in_words(message: IsDown, name_of: Callable[[str], str]) -> str:
    return f"Do you also suspect {name_of(message.master)}?"


@display_of(IsDown).drawn_as
def is_down_drawn_as(message: IsDown, sending: Sending) -> Arrow:
    return Arrow(f"Is {sending.name_of(message.master)} down?")


@display_of(DownReply).in_words
def down_reply_in_words(message: DownReply, name_of: Callable[[str], str]) -> str:
    return f"I {'' if message.down else 'do not '}suspect {name_of(message.master)}"


@display_of(DownReply).drawn_as
def down_reply_drawn_as(message: DownReply, sending: Sending) -> Arrow:
    return Arrow("down" if message.down else "not down", reply=True)


@display_of(Vote).in_words
def vote_in_words(message: Vote, name_of: Callable[[str], str]) -> str:
    return f"I {'' if message.granted else 'do not '}vote for you in epoch {message.epoch}"


@display_of(Vote).drawn_as
def vote_drawn_as(message: Vote, sending: Sending) -> Arrow:
    return Arrow("vote granted" if message.granted else "vote refused", reply=True)


@display_of(InfoReply).drawn_as
def info_reply_drawn_as(message: InfoReply, sending: Sending) -> Arrow:
    has = quantity_or_no(message.offset, "write")
    return Arrow(f"{sending.name_of(sending.sender)} has {has}", reply=True)


@display_of(Follow).in_words
def follow_in_words(message: Follow, name_of: Callable[[str], str]) -> str:
    return f"Become a replica of {name_of(message.master)}"


@display_of(Follow).drawn_as
def follow_drawn_as(message: Follow, sending: Sending) -> Arrow:
    return Arrow(f"Follow {sending.name_of(message.master)}", master_label(message.master))


@message_phase
def phases(protocol: RedisSentinel, message: Message, sending: Sending) -> Phase | None:
    """Only the steps of a failover; clients write during all of them."""
    if isinstance(message, IsDown | DownReply):
        return Phase("Failure detection")
    if isinstance(message, AskVote | Vote):
        return Phase("Election", "of one Sentinel")
    is_promotion = isinstance(message, Info | InfoReply | Promote | Promoted)
    if is_promotion or isinstance(sending.cause, Promoted):
        return Phase("Failover", "promotes a replica")
    return None


@step_label
def labels(protocol: RedisSentinel, step: Step) -> str | Cell | None:
    was, me = step.before, step.after
    timer, _, server = step.timer.partition("_")
    if step.request:
        return f"wants to write {step.args['value']}"
    if isinstance(me, Server) and me.is_master != was.is_master:
        note = "becomes master" if me.is_master else "becomes a replica"
        return Cell("", master_label(me.master), FINAL, note)
    if step.message:
        return _message_label(step)
    if timer == "down":
        return f"suspects {me.name_of(me.master)}"
    if timer == "correct":
        if me.suspecting or me.phase != WATCHING:
            return f"leaves {me.name_of(server)} as it is"
        return f"tells {me.name_of(server)} to follow {me.name_of(me.master)}"
    if timer == "lag" and len(me.replicas) < protocol.min_replicas <= len(was.replicas):
        return Cell("", master_label(me.master), FINAL, "starts to refuse writes")
    if timer == "retry":
        return "tries again"
    # The messages or the status show what these timers do.
    return "" if server or timer in ("ping", "hello", "report", "election", "selection") else None


def _message_label(step: Step) -> str | Cell | None:
    """What becomes of a write, what a Sentinel concludes, and why an old master stays."""
    was, me, message = step.before, step.after, step.message
    if isinstance(message, Write) and me.accepted == was.accepted:
        lack = "too few replicas" if me.replicas else "no replica"
        return f"refuses {message.value}: {lack if me.is_master else 'not master'}"
    if isinstance(message, MasterIs) and (again := [v for v in was.unsent if v in was.refused]):
        return f"resends {listed_or_counted(again, 'write')}"
    if isinstance(message, Copy) and len(me.data) > len(was.data):
        colour = master_label(master_of(message.writes[-1]))
        return Cell("", colour, FINAL, f"appends {writes_in_words(message.writes)}")
    if isinstance(message, FullCopy) and (gone := [w for w in was.data if w not in me.data]):
        colour = master_label(master_of(gone[-1]))
        return Cell("", colour, FINAL, f"deletes {writes_in_words(gone)}")
    if isinstance(message, Hello) and me.master != was.master:
        return Cell("", master_label(me.master), FINAL, f"adopts {_configuration(me)}")
    if isinstance(message, DownReply) and me.phase == WAITING != was.phase:
        return f"counts {me.name_of(me.master)} as down"
    if isinstance(message, Vote) and me.phase == SELECTING != was.phase:
        return f"wins epoch {me.epoch}"
    is_from_master = isinstance(message, Pong) and message.master == step.sender
    if is_from_master and step.sender in me.disagreeing - was.disagreeing:
        return "sees two masters and waits"
    return None


def _configuration(me: Sentinel) -> str:
    """“Redis 2, epoch 1”, as in a Hello."""
    return f"{me.name_of(me.master)}, epoch {me.master_epoch}"


@step_quorum
def quorums(protocol: RedisSentinel, step: Step) -> Quorum | None:
    """Finds the Sentinels that agree that the master is down, and those that elect a leader."""
    was, me = step.before, step.after
    if not isinstance(me, Sentinel) or me.phase == was.phase:
        return None
    if me.phase == WAITING:
        return Quorum("suspicions", me.suspecting, protocol.quorum)
    return Quorum("votes", me.votes, protocol.votes_needed) if me.phase == SELECTING else None


@display_of(Server).shown_as
def server_shown_as(me: Server) -> Status:
    """The role. A master is drawn as a bar, so that two masters stand out."""
    master = master_label(me.master)
    if not me.is_master:
        return Status(f"replica of {me.name_of(me.master)}", colour=master)
    replicas = quantity(len(me.replicas), "replica")
    if len(me.replicas) < me.protocol.min_replicas:
        return Status("read-only", replicas, Lasting.WAITING, "refuses writes", master)
    return Status("master", replicas, Lasting.HOLDING, "accepts writes", master)


@display_of(Sentinel).waits_for
def sentinel_waits_for(me: Sentinel) -> Waits | None:
    """For Sentinels that share its suspicion, for votes, or for offsets."""
    if me.phase == CANDIDATE:
        return _waits(me, Quorum("votes", me.votes, me.protocol.votes_needed), "votes")
    if me.phase == SELECTING:
        silent = tuple(one for one in me.replicas if one not in me.offsets)
        return Waits("a replica that it can promote", silent)
    if me.phase == WATCHING and 0 < len(me.suspecting) < me.protocol.quorum:
        suspicions = Quorum("suspicions", me.suspecting, me.protocol.quorum)
        return _waits(me, suspicions, "suspecting Sentinels")
    return None


@display_of(Sentinel).shown_as
def sentinel_shown_as(me: Sentinel) -> Status:
    """Its part in a failover, or else what it thinks of which master."""
    master, name = master_label(me.master), me.name_of(me.master)
    if me.phase in (SELECTING, PROMOTING):
        return Status("leader", f"epoch {me.epoch}", Lasting.HOLDING, "leads the failover")
    if me.phase in (CANDIDATE, VOTED):
        return Status(me.phase, f"epoch {me.epoch}")
    if me.suspecting:
        return Status(f"suspects {name}", "", Lasting.WAITING, f"no Pong from {name}", master)
    return Status(f"watches {name}", colour=master)


@display_of(Client).waits_for
def client_waits_for(me: Client) -> Waits | None:
    """For a Sentinel, or for the master."""
    if me.unsent:
        return Waits("a Sentinel that names the master", me.protocol.sentinels)
    if me.unanswered and me.master:
        return Waits(f"an answer to {quantity(len(me.unanswered), 'write')}", (me.master,))
    return None


@display_of(Client).shown_as
def client_shown_as(me: Client) -> Status:
    """Where it writes."""
    if me.master is None:
        return Status("asking" if me.unsent else "idle")
    master = master_label(me.master)
    return Status(
        "writing" if me.unanswered else "idle", f"uses {me.name_of(me.master)}", colour=master
    )


def _waits(me: Sentinel, quorum: Quorum, noun: str) -> Waits:
    have, needed = quorum.have, quorum.needed
    others = tuple(one for one in me.peers if one not in have)
    return Waits(f"{needed - len(have)} more of {needed} {noun}", others, quorum)


def result_of(protocol: RedisSentinel, view: View) -> str:
    """Who is master, and what has become of the writes."""
    masters, lost = running_masters(view), lost_writes(view)
    if len(masters) > 1:
        only = [
            f"only {one.title} has {writes_in_words(own)}" for one, own in unshared_writes(masters)
        ]
        names = listed(one.title for one in masters)
        return f"{names} are masters{': ' if only else ''}{', '.join(only[:2])}."
    said = "No master is running."
    if masters:
        said = f"{masters[0].title} is master and has {writes_in_words(masters[0].data)}."
    refused = [value for one in view.each(Client) for value in one.refused]
    if refused and not protocol.retries:
        said = as_far_as_fits(said, f"Refused: {listed_or_counted(refused, 'write')}.")
    return as_far_as_fits(loss_in_words(view), said) if lost else said


def loss_in_words(view: View) -> str:
    """Says which writes are lost, or only that the master lacks them while they can return."""
    if gone := gone_writes(view):
        return lost_in_words(gone, by_design=is_loss_by_design(gone, view))
    return _lack_in_words(current_master(view), lost_writes(view))


def _lack_in_words(master: Server, writes: Iterable[str]) -> str:
    lacking = listed_or_counted([*map(value_of, writes)], "confirmed write")
    return f"{master.title}, the master, lacks {lacking}."


@state_view(
    "Who has which writes?", columns="offset", final="on every server",
    held="not on every server", gone="confirmed, but lost",
)  # fmt: skip
def writes(protocol: RedisSentinel, view: Scene) -> Grid:
    """A write has the colour of the master that accepted it."""
    servers, lost = list(view.each(Server)), gone_writes(view)
    kept = {one.id: one.data for one in servers}
    if not protocol.persistence:
        kept |= {server: [] for server in kept if server in view.down}
    everywhere = set.intersection(*map(set, kept.values()))
    rows = {
        server: {
            offset: _cell(write, FINAL if write in everywhere else HELD)
            for offset, write in enumerate(data, 1)
        }
        for server, data in kept.items()
    }
    if not lost and lost_writes(view):
        return Grid(rows, caption=loss_in_words(view))
    master = current_master(view)
    confirmed = (write for one in view.each(Client) for write in one.confirmed)
    if not lost and (lacking := [one for one in confirmed if one not in master.data]):
        return Grid(rows, caption=_lack_in_words(master, lacking))  # another server still has them
    if not lost:
        rule = (
            f" A master needs {quantity(protocol.min_replicas, 'replica')}, or it refuses writes."
        )
        return Grid(
            rows, caption=f"No confirmed write is lost.{rule if protocol.min_replicas else ''}"
        )
    rows["lost"] = {}
    for write, offset in lost.items():
        cell, other = _cell(write, GONE), rows["lost"].get(offset)
        rows["lost"][offset] = Cell(f"{other.text},{cell.text}", None, GONE) if other else cell
    newest = _cell(next(reversed(lost)), GONE)
    marks = {tuple(lost): newest._replace(note=f"loses {writes_in_words(lost)}")}
    return Grid(
        rows,
        result="lost",
        titles={"lost": "Lost"},
        caption=loss_in_words(view),
        # With persistence, only a full copy loses a write, and that step has its own label.
        moments={} if protocol.persistence else marks,
    )


@state_view("May a Sentinel start a failover?", final="enough")
def support(protocol: RedisSentinel, view: Scene) -> Tally:
    """Who shares the suspicion of a Sentinel, and who has voted for it."""
    rows = {
        one.id: (
            Cell(_configuration(one), master_label(one.master)),
            {
                "Suspect it": (one.suspecting, protocol.quorum),
                "Votes": (one.votes, protocol.votes_needed),
            },
        )
        for one in view.each(Sentinel)
    }
    # The row already shows a suspicion, and its words would leave no room for the votes.
    suspecting = (one for one in view.up(Sentinel) if one.phase in (WATCHING, WAITING))
    return Tally(rows, notes={one.id: "" for one in suspecting if one.suspecting})


@lru_cache(1024)
def _cell(write: str, state: CellState) -> Cell:
    colour = "invented" if is_invented(write) else master_label(master_of(write))
    return Cell(value_of(write), colour, state)
