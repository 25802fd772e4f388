"""Redis Sentinel: its messages, and the fields and handlers of its roles."""

from __future__ import annotations

from string import ascii_lowercase
from typing import TYPE_CHECKING, ClassVar, Final

from protocols.kernel import (
    Explanation,
    Message,
    Node,
    Waits,
    durable,
    ghost,
    recovered,
    request,
    started,
    timeout,
    upon,
)
from protocols.services.verb_agreement import quantity_or_no

from .constants import value_of
from .narration import (
    why_adopt,
    why_announce,
    why_answer_is_down,
    why_append,
    why_ask_for_votes,
    why_ask_if_down,
    why_confirm,
    why_copy,
    why_correct,
    why_elected,
    why_forget_replica,
    why_forward_hello,
    why_grant_vote,
    why_ignore_other_master,
    why_ignore_pong,
    why_master_is_down,
    why_promote,
    why_promote_none,
    why_publish_hello,
    why_refuse_as_replica,
    why_refuse_other_master,
    why_refuse_second_vote,
    why_refuse_without_replicas,
    why_replace_data,
    why_report,
    why_restart_empty,
    why_send_everything,
    why_send_missing,
    why_set_down_timer,
    why_set_lag_timer,
    why_suspect,
    why_wait_before_correction,
)

if TYPE_CHECKING:
    from . import RedisSentinel

PING_TICKS: Final = 5  # also between two offset reports of a replica
HELLO_TICKS: Final = 10
CORRECTION_TICKS: Final = (
    HELLO_TICKS + 2
)  # a Sentinel with an old configuration hears a Hello first
ELECTION_WAIT_MAX_TICKS: Final = 6
SELECTION_TICKS: Final = 4
FAILOVER_TICKS: Final = 20
CLIENT_TICKS: Final = 8
MACHINES_MAX: Final = 5
FIRST_MASTER: Final = "r1"
ALL_SERVERS: Final = tuple(f"r{i}" for i in range(1, MACHINES_MAX + 1))

# The phases of a Sentinel
WATCHING, WAITING, CANDIDATE, VOTED = "watching", "waiting", "candidate", "voted"
SELECTING, PROMOTING = "selecting", "promoting"


# Messages between clients and the others


class WhoIsMaster(Message, label="Who is master?", says="Which server is the master?"):
    """A client asks a Sentinel for the master."""


class MasterIs(Message):
    """A Sentinel tells a client which server is the master."""

    master: str


class Write(Message, label="Write {value}", says="Please store {value}"):
    """A client asks the master to store a value."""

    value: str


class Ok(Message):
    """The master confirms a write before any replica has it."""

    write: str
    offset: int


class Refused(Message, label="{value} refused", says="I refuse to store {value}", reply=True):
    """A server refuses a write: it is a replica, or too few of its replicas have reported."""

    value: str


# Replication


class Copy(Message):
    """The master sends a replica the writes that follow the write `after`."""

    after: str
    writes: tuple[str, ...]


class Offset(Message, label="offset {offset}", says="My offset is {offset}", quiet=True):
    """A replica regularly tells its master how many writes it has, and which is the last."""

    offset: int
    last: str


class FullCopy(Message):
    """The master sends all its data to a replica whose data does not fit."""

    writes: tuple[str, ...]


# Monitoring and failover


class Ping(Message, says="Are you there?", quiet=True):
    """A Sentinel regularly checks a server."""


class Pong(Message, quiet=True):
    """A server answers with its master, which may be itself, and with its replicas."""

    master: str
    replicas: tuple[str, ...]


class Hello(Message):
    """A Sentinel tells the others its master and its epoch, directly or through a server."""

    master: str
    epoch: int


class IsDown(Message):
    """A Sentinel that suspects the master asks whether another one does too."""

    master: str


class DownReply(Message):
    """A Sentinel says whether it suspects that master."""

    master: str
    down: bool


class AskVote(
    Message, label="AskVote for epoch {epoch}", says="May I lead the failover of epoch {epoch}?"
):
    """A Sentinel asks for a vote, in order to replace this master."""

    epoch: int
    master: str


class Vote(Message):
    """A Sentinel says whether it votes for the candidate."""

    epoch: int
    granted: bool


class Info(Message, label="Offset?", says="How many writes do you have?"):
    """The elected Sentinel asks a replica for its offset."""

    epoch: int


class InfoReply(Message, label="offset {offset}", says="My offset is {offset}", reply=True):
    """A replica tells the elected Sentinel how many writes it has."""

    epoch: int
    offset: int


class Promote(Message, says="Become the master"):
    """The elected Sentinel makes a replica the master."""

    epoch: int


class Promoted(Message, says="I am now a master", reply=True):
    """The promoted server reports its new role."""

    epoch: int


class Follow(Message):
    """A Sentinel makes a server a replica of this master."""

    master: str


class Server(Node["RedisSentinel"]):
    """A Redis server: the master takes writes, and a replica copies them."""

    chips: ClassVar[tuple[str, ...]] = ()
    display: ClassVar[dict[str, str]] = {"data": "order"}
    master: str = durable(FIRST_MASTER)  # its own id if it is a master
    data: list[str] = durable([])
    accepted: int = durable(0)  # makes each write unique
    replicas: set[str] = set()  # those that have reported recently

    @property
    def is_master(self) -> bool:
        return self.master == self.id

    @property
    def last_write(self) -> str:
        return self.data[-1] if self.data else ""

    @started
    def on_start(self) -> None:
        """{self} starts."""
        if self.is_master:
            for replica in self.protocol.servers[1:]:
                self.note_report(replica)
        else:
            self.set_report_timer()

    @recovered
    def on_restart(self) -> None:
        """{self} restarts with the role and the data that it has persisted."""
        if not self.protocol.persistence:
            self.because(why_restart_empty(self))
            self.data = []
        if not self.is_master:
            self.report_offset()

    # The master

    @upon(Write)
    def on_write(self, sender: str, write: Write) -> None:
        """{self} stores {value} and confirms the write at once."""
        if not self.is_master:
            self.refuse(sender, write, why_refuse_as_replica(self, write))
        elif len(self.replicas) < self.protocol.min_replicas:
            self.refuse(sender, write, why_refuse_without_replicas(self, write))
        else:
            previous = self.last_write
            self.accepted += 1
            self.data.append(f"{write.value}@{self.id}.{self.accepted}")
            self.because(why_confirm(self))
            self.send(sender, Ok(self.last_write, len(self.data)), why_confirm(self))
            self.send(sorted(self.replicas), Copy(previous, (self.last_write,)), why_copy(self))

    def refuse(self, client: str, write: Write, why: Explanation) -> None:
        self.because(why)
        self.send(client, Refused(write.value), why)

    @upon(Offset)
    def on_offset(self, sender: str, report: Offset) -> None:
        """{self} learns that {sender} has offset {offset}."""
        if not self.is_master:
            self.because(f"{self.title} is not a master and ignores the report")
            return
        self.note_report(sender)
        is_prefix = report.offset == 0 or report.last in self.data
        if not is_prefix:
            self.send(sender, FullCopy(tuple(self.data)), why_send_everything(self, sender, report))
        elif missing := tuple(self.data[report.offset :]):
            self.send(sender, Copy(report.last, missing), why_send_missing(self, sender, missing))

    def note_report(self, replica: str) -> None:
        self.replicas.add(replica)
        self.set_timer(
            f"lag_{replica}", self.protocol.max_lag, why=why_set_lag_timer(self, replica)
        )

    @timeout(*(f"lag_{one}" for one in ALL_SERVERS), title="replica timeout")
    def on_lag_timeout(self, timer: str) -> None:
        """{self} no longer counts a replica."""
        replica = timer.removeprefix("lag_")
        self.replicas.discard(replica)
        self.because(why_forget_replica(self, replica))

    # A replica

    @timeout("report", title="report timer")
    def report_offset(self) -> None:
        """{self} reports its offset to its master."""
        self.send(self.master, Offset(len(self.data), self.last_write), why_report(self))
        self.set_report_timer()

    def set_report_timer(self) -> None:
        self.set_timer("report", PING_TICKS, why="a replica reports its offset regularly")

    @upon(Copy)
    def on_copy(self, sender: str, copy: Copy) -> None:
        """{self} receives writes from {sender}."""
        if sender != self.master:
            self.because(why_ignore_other_master(self, sender))
        elif copy.after != self.last_write:
            self.because(f"these writes do not directly follow the last write of {self.title}")
        else:
            self.because(why_append(self, copy))
            self.data += copy.writes

    @upon(FullCopy)
    def on_full_copy(self, sender: str, copy: FullCopy) -> None:
        """{self} receives all data of {sender}."""
        if sender != self.master:
            self.because(why_ignore_other_master(self, sender))
        else:
            self.because(why_replace_data(self, copy))
            self.data = list(copy.writes)

    # What Sentinels ask of a server

    @upon(Ping)
    def on_ping(self, sender: str, ping: Ping) -> None:
        """{self} answers the Ping of {sender}."""
        self.send(sender, Pong(self.master, tuple(sorted(self.replicas))), "every Ping gets a Pong")

    @upon(Hello)
    def on_hello(self, sender: str, hello: Hello) -> None:
        """{self} forwards the Hello of {sender} to the other Sentinels."""
        others = [one for one in self.protocol.sentinels if one != sender]
        self.send(others, hello, why_forward_hello(self, sender))

    @upon(Info)
    def on_info(self, sender: str, info: Info) -> None:
        """{self} tells {sender} its offset."""
        why = f"{self.title} has {quantity_or_no(len(self.data), 'write')}"
        self.send(sender, InfoReply(info.epoch, len(self.data)), why)

    @upon(Promote)
    def on_promote(self, sender: str, promote: Promote) -> None:
        """{self} becomes a master, with the data that it has."""
        self.master = self.id
        self.cancel_timer("report", why="a master reports to no other server")
        self.send(sender, Promoted(promote.epoch), f"{self.title} now accepts writes")

    @upon(Follow)
    def on_follow(self, sender: str, follow: Follow) -> None:
        """{self} becomes a replica, as {sender} demands."""
        if follow.master == self.master:
            self.narrate(f"{self.title} already follows {self.name_of(self.master)}.")
            return
        timers = (f"lag_{one}" for one in sorted(self.replicas))
        self.cancel_timer(*timers, why=f"{self.title} is no longer a master")
        self.master, self.replicas = follow.master, set()
        self.report_offset()


class Sentinel(Node["RedisSentinel"]):
    """Watches the master, and takes part in replacing it."""

    chips: ClassVar[tuple[str, ...]] = ()
    master: str = durable(FIRST_MASTER)
    master_epoch: int = durable(0)  # with `master`, the configuration
    epoch: int = durable(0)  # it votes only in higher epochs
    phase: str = WATCHING
    suspecting: set[str] = set()  # empty unless it suspects the master itself
    votes: set[str] = set()
    offsets: dict[str, int] = {}
    unlisted: set[str] = set()  # servers that the master does not list as replicas
    disagreeing: set[str] = set()  # servers that have reported another master
    won: list[int] = ghost([])
    selections: list[tuple[str, dict[str, int]]] = ghost([])
    adopted: list[tuple[int, str]] = ghost([])

    @property
    def peers(self) -> list[str]:
        return [one for one in self.protocol.sentinels if one != self.id]

    @property
    def replicas(self) -> list[str]:
        return [one for one in self.protocol.servers if one != self.master]

    @started
    @recovered
    def on_start(self) -> None:
        """{self} starts to watch the master."""
        self.set_down_timer()
        self.on_ping_timer()
        self.set_hello_timer()

    # Is the master down?

    @timeout("ping", title="Ping timer")
    def on_ping_timer(self) -> None:
        """{self} sends its regular Pings."""
        self.send(self.master, Ping(), f"{self.title} regularly checks the master")
        self.send(
            sorted(self.unlisted), Ping(), "the master does not list this server as a replica"
        )
        self.set_timer("ping", PING_TICKS, why="a Sentinel pings regularly")
        if self.suspecting and self.phase == WATCHING:
            self.ask_if_down()

    @upon(Pong)
    def on_pong(self, sender: str, pong: Pong) -> None:
        """{self} receives a Pong from {sender}."""
        if sender != self.master:
            self.note_master_of(sender, pong.master)
        elif pong.master != sender:
            self.because(why_ignore_pong(self))
        else:
            self.suspecting, self.unlisted = set(), set(self.replicas) - set(pong.replicas)
            for replica in pong.replicas:
                self.note_master_of(replica, sender)
            self.set_down_timer()
            if self.phase == WAITING:
                self.end_failover("the master has answered again")

    def set_down_timer(self) -> None:
        self.set_timer("down", self.protocol.down_after, why=why_set_down_timer(self))

    @timeout("down", title="master timeout", countdown=True)
    def on_down_timeout(self) -> None:
        """{self} suspects the master."""
        self.because(why_suspect(self))
        self.ask_if_down()

    def ask_if_down(self) -> None:
        self.suspecting = {self.id}
        if self.protocol.quorum > 1:
            self.send(self.peers, IsDown(self.master), why_ask_if_down(self))
        self.check_quorum()

    @upon(IsDown)
    def on_is_down(self, sender: str, ask: IsDown) -> None:
        """{self} tells {sender} whether it suspects the master too."""
        down = ask.master == self.master and bool(self.suspecting)
        self.send(sender, DownReply(ask.master, down), why_answer_is_down(self, ask))

    @upon(DownReply)
    def on_down_reply(self, sender: str, reply: DownReply) -> None:
        """{self} learns whether {sender} suspects the master."""
        if reply.down and reply.master == self.master and self.suspecting:
            self.suspecting.add(sender)
            self.check_quorum()

    def check_quorum(self) -> None:
        if self.phase == WATCHING and len(self.suspecting) >= self.protocol.quorum:
            self.phase = WAITING
            self.because(why_master_is_down(self))
            why = "a random wait makes it unlikely that two Sentinels ask for votes at once"
            self.set_timer("election", 1, ELECTION_WAIT_MAX_TICKS, why=why)

    # The election

    @timeout("election", title="election timer", countdown=True)
    def start_election(self) -> None:
        """{self} starts epoch {epoch} and votes for itself."""
        self.epoch += 1
        self.phase, self.votes = CANDIDATE, {self.id}
        self.send(self.peers, AskVote(self.epoch, self.master), why_ask_for_votes(self))
        self.set_timer("failover", FAILOVER_TICKS, why="the failover may not succeed")
        self.count_votes()

    @upon(AskVote)
    def on_ask_vote(self, sender: str, ask: AskVote) -> None:
        """{self} answers the vote request of {sender}."""
        granted = False
        if ask.master != self.master:
            why = why_refuse_other_master(self, ask)
        elif ask.epoch <= self.epoch:
            why = why_refuse_second_vote(self)
        else:
            why = why_grant_vote(self, sender, ask)
            self.cancel_timer("election", "selection", why="another Sentinel is a candidate")
            granted, self.epoch, self.phase = True, ask.epoch, VOTED
            self.set_timer("failover", FAILOVER_TICKS, why="a voter postpones its own attempt")
        self.because(why)
        self.send(sender, Vote(ask.epoch, granted), why)

    @upon(Vote)
    def on_vote(self, sender: str, vote: Vote) -> None:
        """{self} receives the answer of {sender} for epoch {epoch}."""
        if vote.granted and (self.phase, self.epoch) == (CANDIDATE, vote.epoch):
            self.votes.add(sender)
            self.count_votes()

    def count_votes(self) -> None:
        if len(self.votes) < self.protocol.votes_needed:
            return
        self.phase, self.offsets = SELECTING, {}
        self.won.append(self.epoch)
        self.because(why_elected(self))
        self.send(self.replicas, Info(self.epoch), f"{self.title} must select a replica")
        self.set_timer("selection", SELECTION_TICKS, why="some replicas may be unreachable")

    # The promotion

    @upon(InfoReply)
    def on_info_reply(self, sender: str, reply: InfoReply) -> None:
        """{self} learns that {sender} has offset {offset}."""
        if (self.phase, self.epoch) != (SELECTING, reply.epoch):
            return
        self.offsets[sender] = reply.offset
        if len(self.offsets) == len(self.replicas):
            self.cancel_timer("selection", why="all replicas have answered")
            self.promote_replica()

    @timeout("selection", title="selection timeout")
    def promote_replica(self) -> None:
        """{self} selects one of the replicas that have answered."""
        eligible = [one for one in self.offsets if self.protocol.priority_of(one) > 0]
        if not eligible:
            self.because(why_promote_none(self))
            return
        best = min(eligible, key=self.rank_of)
        self.phase = PROMOTING
        self.selections.append((best, dict(self.offsets)))
        self.because(why_promote(self, best))
        self.send(best, Promote(self.epoch), why_promote(self, best))

    def rank_of(self, replica: str) -> tuple[int, int, str]:
        """The lowest rank is the best."""
        offset = self.offsets[replica]
        if self.mutated("ignores-offset"):
            offset = 0
        return self.protocol.priority_of(replica), -offset, replica

    @upon(Promoted)
    def on_promoted(self, sender: str, promoted: Promoted) -> None:
        """{self} learns that {sender} is now a master."""
        if (self.phase, self.epoch) != (PROMOTING, promoted.epoch):
            self.because(f"{self.title} has given up the failover of epoch {promoted.epoch}")
            return
        others = [one for one in self.replicas if one != sender]
        self.adopt(sender, self.epoch)
        self.because(why_announce(self))
        self.send(self.peers, Hello(self.master, self.master_epoch), why_announce(self))
        self.send(others, Follow(self.master), why_announce(self))

    @timeout("failover", title="failover timeout")
    def on_failover_timeout(self) -> None:
        """{self} stops waiting for the failover of epoch {epoch}, and may try a new one."""
        self.end_failover("the failover has taken too long")

    def end_failover(self, why: str) -> None:
        self.phase, self.votes, self.offsets = WATCHING, set(), {}
        self.cancel_timer("election", "selection", "failover", why=why)

    # Spreading the configuration

    @timeout("hello", title="Hello timer")
    def on_hello_timer(self) -> None:
        """{self} tells the other Sentinels its configuration."""
        why = "a Sentinel repeats its configuration regularly"
        hello = Hello(self.master, self.master_epoch)
        self.send(self.peers, hello, why)
        if self.master_epoch > 0:  # every Sentinel starts with the configuration of epoch 0
            self.send(self.protocol.servers, hello, why_publish_hello(self))
        self.set_hello_timer()

    def set_hello_timer(self) -> None:
        self.set_timer("hello", HELLO_TICKS, why="another Sentinel may have missed a failover")

    @upon(Hello)
    def on_hello(self, sender: str, hello: Hello) -> None:
        """{self} compares the configuration from {sender} with its own."""
        is_newer = hello.epoch > self.master_epoch
        if self.mutated("ignores-epoch"):
            is_newer = hello.master != self.master
        if is_newer:
            self.because(why_adopt(self, hello))
            self.adopt(hello.master, hello.epoch)

    def adopt(self, master: str, epoch: int) -> None:
        why = f"{self.title} has a new configuration"
        self.master, self.master_epoch, self.epoch = master, epoch, max(self.epoch, epoch)
        self.adopted.append((epoch, master))
        self.cancel_timer(*(f"correct_{one}" for one in sorted(self.disagreeing)), why=why)
        self.suspecting, self.disagreeing, self.unlisted = set(), set(), set(self.replicas)
        self.end_failover(why)
        self.set_down_timer()

    def note_master_of(self, server: str, master: str) -> None:
        timer = f"correct_{server}"
        if master == self.master and server in self.disagreeing:
            self.disagreeing.remove(server)
            self.cancel_timer(timer, why=f"{self.name_of(server)} now follows the master")
        elif master != self.master and server not in self.disagreeing:
            self.disagreeing.add(server)
            self.set_timer(timer, CORRECTION_TICKS, why=why_wait_before_correction(self, server))

    @timeout(*(f"correct_{one}" for one in ALL_SERVERS), title="correction timer")
    def on_correction_timeout(self, timer: str) -> None:
        """{self} has waited in vain for a newer configuration."""
        server = timer.removeprefix("correct_")
        self.disagreeing.remove(server)
        if self.suspecting or self.phase != WATCHING:
            self.because(f"{self.title} corrects no server while the master may be replaced")
        else:
            self.because(why_correct(self, server))
            self.send(server, Follow(self.master), why_correct(self, server))

    @upon(WhoIsMaster)
    def on_who_is_master(self, sender: str, ask: WhoIsMaster) -> None:
        """{self} tells {sender} which server is the master."""
        why = f"this is the configuration of {self.title}, from epoch {self.master_epoch}"
        self.send(sender, MasterIs(self.master), why)

    def _waits(self, have: set[str], needed: int, noun: str) -> Waits:
        others = tuple(one for one in self.peers if one not in have)
        return Waits(f"{needed - len(have)} more of {needed} {noun}", others)


class Client(Node["RedisSentinel"]):
    """Asks a Sentinel for the master, and writes there until a write fails."""

    chips: ClassVar[tuple[str, ...]] = ()
    master: str | None = None
    unsent: list[str] = []
    unanswered: list[str] = []
    failed_lookups: int = 0
    confirmed: dict[str, int] = ghost({})  # each write with its offset
    refused: list[str] = ghost([])

    @request("Write a value", value=tuple(ascii_lowercase))
    def write(self, value: str) -> None:
        """{self} wants to write {value}."""
        self.unsent.append(value)
        if self.master is not None:
            self.send_writes(self.master)
        elif len(self.unsent) == 1:
            self.ask_for_master()

    def ask_for_master(self) -> None:
        """C1 tries the Sentinels from the left, and C2 from the right."""
        sentinels = self.protocol.sentinels[:: 1 if self.index == 0 else -1]
        sentinel = sentinels[self.failed_lookups % len(sentinels)]
        self.send(sentinel, WhoIsMaster(), f"{self.title} does not know the master")
        self.set_timer("lookup", CLIENT_TICKS, why="this Sentinel may be unreachable")

    @timeout("lookup", title="lookup timeout", countdown=True)
    def on_lookup_timeout(self) -> None:
        """{self} has no answer and asks the next Sentinel."""
        self.failed_lookups += 1
        self.ask_for_master()

    @upon(MasterIs)
    def on_master_is(self, sender: str, answer: MasterIs) -> None:
        """{self} learns from {sender} which server is the master."""
        self.master = answer.master
        self.cancel_timer("lookup", why="a Sentinel has answered")
        self.send_writes(answer.master)

    def send_writes(self, master: str) -> None:
        if self.unsent and not self.unanswered:
            self.set_reply_timer()
        for value in self.unsent:
            self.send(
                master, Write(value), f"for {self.title}, {self.name_of(master)} is the master"
            )
        self.unsent, self.unanswered = [], self.unanswered + self.unsent

    def set_reply_timer(self) -> None:
        self.set_timer("reply", CLIENT_TICKS, why="the master may be unreachable")

    @upon(Ok)
    def on_ok(self, sender: str, ok: Ok) -> None:
        """{self} receives a confirmation from {sender}."""
        self.confirmed[ok.write] = ok.offset
        self.note_answer(value_of(ok.write))

    @upon(Refused)
    def on_refused(self, sender: str, refused: Refused) -> None:
        """{self} learns that {sender} has not stored {value}."""
        self.refused.append(refused.value)
        self.master = None
        self.note_answer(refused.value)

    def note_answer(self, value: str) -> None:
        if value in self.unanswered:
            self.unanswered.remove(value)
        if self.unanswered:
            self.set_reply_timer()
        else:
            self.cancel_timer("reply", why="every write has an answer")

    @timeout("reply", title="reply timeout", countdown=True)
    def on_reply_timeout(self) -> None:
        """{self} gives up without knowing whether the master has stored the value."""
        self.because(f"no answer arrived within {CLIENT_TICKS} ticks")
        self.master, self.unanswered = None, []
