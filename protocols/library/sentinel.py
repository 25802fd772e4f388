"""Sentinels replace a failed Redis master by a replica, which may lack confirmed writes.

## The idea

One Redis server, the master, takes all writes. The master confirms a write first and copies the
write to its replicas afterwards. This asynchronous replication is fast, because no client waits for
a replica.

Separate processes, the Sentinels, watch the master. If the master stops answering, the Sentinels
elect one Sentinel, which promotes a replica to master. This is a failover. Here each machine runs
one Redis server and one Sentinel, such as R1 and S1.

The Sentinels agree on who is master, but nobody agrees on the data. A failover can therefore lose
writes that the old master has confirmed. This is by design, so Parley counts the lost writes and
does not report them as a violation.

## How a failover works

- Step 1: a Sentinel suspects the master if the master has not answered a Ping for some time.
- Step 2: the Sentinel asks the others. If a quorum of Sentinels suspects the master, the master
  counts as down.
- Step 3: the Sentinel asks for votes in a new epoch. Each Sentinel has one vote per epoch. The
  winner needs the quorum, and also a majority of all Sentinels.
- Step 4: the winner promotes a replica that it can reach. It prefers the lowest priority number,
  and then the highest offset, which is the number of writes that the replica has.
- Step 5: the winner announces the new master with the epoch. A higher epoch replaces a lower one.
  The Sentinels repeat this configuration in Hello messages, to each other and through the servers.
  A Sentinel that reaches no other Sentinel therefore still learns of the failover.
- Step 6: when the old master is reachable again, the Sentinels make it a replica. The old master
  replaces its data by that of the new master. Nothing is merged.

## How confirmed writes get lost

- The master crashes after it has confirmed a write and before a replica has received the write.
- A partition separates the master and a client from most Sentinels. The old master keeps confirming
  writes while the other side has a new master. This is a split brain.
- A master without persistence restarts before a failover. It is empty, and its replicas copy that.

With min-replicas-to-write, a master refuses writes once too few replicas have reported recently.
That limits how long a split brain loses writes, but the first writes of the partition are still
lost.

## What the model leaves out

- The data is a list of writes, and there are no reads. Redis has keys, counts its offset in bytes,
  and compares replication IDs where this model compares the last write.
- With persistence, a server here never loses a write in a crash. The model has no fsync settings.
  In Redis, appendonly is off by default, and a restart loads the last snapshot (the setting save).
  A server restarts empty only if both are off.
- Real Sentinels always send Hello through the servers too, and ping every server. Here Hello goes
  through the servers only after the first failover, because all Sentinels know the first master.
  A Sentinel pings only the master and the servers that the master does not list as replicas.
- Here a Sentinel waits a random time before every attempt to get votes. A real Sentinel starts its
  first attempt immediately, and adds a random delay only to later attempts.
- A real Sentinel closes the client connections of a server whose role it changes, so clients ask
  for the master again. Here a client learns of the change only when its next write is refused.
- A real Sentinel does not promote a replica that has been disconnected for long.
- A client does not repeat a write. After a refusal or a timeout, it asks a Sentinel for the master
  before its next write. The command WAIT is missing.
- Times are ticks: Pings and offset reports go out every 5 ticks, and Hellos every 10 ticks.

## What to look for

- Crash R1 and follow the steps of the failover. Then restart R1: it returns as a master, until the
  Sentinels make it a replica.
- Separate C1, R1 and S1 from the rest and keep writing. After the partition heals, the state view
  shows these writes in the row “Lost”.
- Crash two Sentinels and the master: the last Sentinel cannot start a failover.
- In a node's state, b@r1.2 is the value b, the second write that R1 has accepted as master.

## Sources

- Redis documentation: High availability with Redis Sentinel.
  https://github.com/redis/redis-doc/blob/master/docs/management/sentinel.md
- Redis documentation: Redis replication.
  https://github.com/redis/redis-doc/blob/master/docs/management/replication.md
- A summary of GitHub's “October 21 post-incident analysis” of 2018, with a link to the report. That
  failover was one of MySQL, not of Redis. https://byu-se.github.io/idb/incidents/13.html
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import combinations, pairwise
from string import ascii_lowercase
from typing import ClassVar, Final

from protocols.kernel import (
    FINAL,
    GONE,
    HELD,
    Action,
    Arrow,
    Budget,
    Cell,
    CellState,
    Explanation,
    Fault,
    FreePlay,
    Grid,
    Lasting,
    Message,
    Mutation,
    Node,
    Preset,
    Protocol,
    Scene,
    Seat,
    Sending,
    Status,
    Tally,
    Timing,
    View,
    Violation,
    Waits,
    durable,
    faults,
    ghost,
    listed,
    liveness,
    param,
    quantity,
    recovered,
    request,
    safety,
    started,
    state_view,
    switch,
    timeout,
    upon,
    usual_request,
    witness,
)
from protocols.services import quorums
from protocols.services.shortened_lists import LISTED_VALUES_MAX, listed_or_counted
from protocols.services.verb_agreement import quantity_or_no, quantity_with_verb, with_verb

PING_TICKS: Final = 5  # also between two offset reports of a replica
HELLO_TICKS: Final = 10
CORRECTION_TICKS: Final = (
    HELLO_TICKS + 2
)  # a Sentinel with an old configuration hears a Hello first
ELECTION_WAIT_MAX_TICKS: Final = 6
SELECTION_TICKS: Final = 4
FAILOVER_TICKS: Final = 20
CLIENT_TICKS: Final = 8
USUAL_PRIORITY: Final = 100
MACHINES_MAX: Final = 5
FIRST_MASTER: Final = "r1"
ALL_SERVERS: Final = tuple(f"r{i}" for i in range(1, MACHINES_MAX + 1))

# The phases of a Sentinel
WATCHING, WAITING, CANDIDATE, VOTED = "watching", "waiting", "candidate", "voted"
SELECTING, PROMOTING = "selecting", "promoting"


def value_of(write: str) -> str:
    """A write reads b@r1.2: its value, the master that accepted it, and its number there."""
    return write.partition("@")[0]


def master_of(write: str) -> str:
    """The id of the master that accepted the write."""
    return write.partition("@")[2].partition(".")[0]


def master_label(master: str) -> str:
    """“master R1”, as a status and as the meaning of a colour."""
    return f"master {master.upper()}"


def writes_in_words(writes: Iterable[str]) -> str:
    """“write a”, “writes a and b”, “11 writes” or “no write”."""
    values = [value_of(one) for one in writes]
    return listed_or_counted(values, "write") if values else "no write"


# Messages between clients and the others


class WhoIsMaster(Message, label="Who is master?", says="Which server is the master?"):
    """A client asks a Sentinel for the master."""


class MasterIs(Message):
    """A Sentinel tells a client which server is the master."""

    master: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"{name_of(self.master)} is the master"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"{self.master.upper()} is master", master_label(self.master), reply=True)


class Write(Message, label="Write {value}", says="Please store {value}"):
    """A client asks the master to store a value."""

    value: str


class Ok(Message):
    """The master confirms a write before any replica has it."""

    write: str
    offset: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I have stored {value_of(self.write)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"OK {value_of(self.write)}", master_label(master_of(self.write)), reply=True)


class Refused(Message, label="{value} refused", says="I refuse to store {value}", reply=True):
    """A server refuses a write: it is a replica, or too few of its replicas have reported."""

    value: str


# Replication


class Copy(Message):
    """The master sends a replica the writes that follow the write `after`."""

    after: str
    writes: tuple[str, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Append {writes_in_words(self.writes)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(
            f"Copy {writes_in_words(self.writes)}", master_label(master_of(self.writes[-1]))
        )


class Offset(Message, label="offset {offset}", says="My offset is {offset}", quiet=True):
    """A replica regularly tells its master how many writes it has, and which is the last."""

    offset: int
    last: str


class FullCopy(Message):
    """The master sends all its data to a replica whose data does not fit."""

    writes: tuple[str, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Replace your data by mine: {writes_in_words(self.writes)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Full copy: {writes_in_words(self.writes)}")


# Monitoring and failover


class Ping(Message, says="Are you there?", quiet=True):
    """A Sentinel regularly checks a server."""


class Pong(Message, quiet=True):
    """A server answers with its master, which may be itself, and with its replicas."""

    master: str
    replicas: tuple[str, ...]

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I am here, and for me {name_of(self.master)} is the master"


class Hello(Message):
    """A Sentinel tells the others its master and its epoch, directly or through a server."""

    master: str
    epoch: int

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"{name_of(self.master)} is the master since epoch {self.epoch}"

    def drawn_as(self, sending: Sending) -> Arrow:
        label = f"{self.master.upper()} is master, epoch {self.epoch}"
        return Arrow(
            label, master_label(self.master), quiet=not isinstance(sending.cause, Promoted)
        )


class IsDown(Message):
    """A Sentinel that suspects the master asks whether another one does too."""

    master: str

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Do you also suspect {name_of(self.master)}?"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Is {self.master.upper()} down?")


class DownReply(Message):
    """A Sentinel says whether it suspects that master."""

    master: str
    down: bool

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I {'' if self.down else 'do not '}suspect {name_of(self.master)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow("down" if self.down else "not down", reply=True)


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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"I {'' if self.granted else 'do not '}vote for you in epoch {self.epoch}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow("vote granted" if self.granted else "vote refused", reply=True)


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

    def in_words(self, name_of: Callable[[str], str]) -> str:
        return f"Become a replica of {name_of(self.master)}"

    def drawn_as(self, sending: Sending) -> Arrow:
        return Arrow(f"Follow {self.master.upper()}", master_label(self.master))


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

    # What the page shows of a server

    def shown_as(self) -> Status:
        """The role. A master is drawn as a bar, so that two masters stand out."""
        master = master_label(self.master)
        if not self.is_master:
            return Status("replica", master, colour=master)
        replicas = quantity_or_no(len(self.replicas), "replica")
        if len(self.replicas) < self.protocol.min_replicas:
            return Status("read-only", replicas, Lasting.WAITING, "refuses writes", master)
        return Status("master", replicas, Lasting.HOLDING, "accepts writes", master)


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

    # What the page shows of a Sentinel

    def waits_for(self) -> Waits | None:
        """For Sentinels that share its suspicion, for votes, or for offsets."""
        if self.phase == CANDIDATE:
            return self._waits(self.votes, self.protocol.votes_needed, "votes")
        if self.phase == SELECTING:
            silent = tuple(one for one in self.replicas if one not in self.offsets)
            return Waits("a replica that it can promote", silent)
        if self.phase == WATCHING and 0 < len(self.suspecting) < self.protocol.quorum:
            return self._waits(self.suspecting, self.protocol.quorum, "suspecting Sentinels")
        return None

    def _waits(self, have: set[str], needed: int, noun: str) -> Waits:
        others = tuple(one for one in self.peers if one not in have)
        return Waits(f"{needed - len(have)} more of {needed} {noun}", others)

    def shown_as(self) -> Status:
        """Its part in a failover, or else what it thinks of which master."""
        master = master_label(self.master)
        if self.phase in (SELECTING, PROMOTING):
            return Status("elected", f"epoch {self.epoch}", Lasting.HOLDING, "leads the failover")
        if self.phase in (CANDIDATE, VOTED):
            return Status(self.phase, f"epoch {self.epoch}")
        if self.suspecting:
            return Status("suspecting", master, Lasting.WAITING, f"no Pong from {master}", master)
        return Status("watching", master, colour=master)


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

    def waits_for(self) -> Waits | None:
        """For a Sentinel, or for the master."""
        if self.unsent:
            return Waits("a Sentinel that names the master", self.protocol.sentinels)
        if self.unanswered and self.master:
            return Waits(f"an answer to {quantity(len(self.unanswered), 'write')}", (self.master,))
        return None

    def shown_as(self) -> Status:
        """Where it writes."""
        if self.master is None:
            return Status("asking" if self.unsent else "idle")
        master = master_label(self.master)
        return Status("writing" if self.unanswered else "idle", master, colour=master)


# Narration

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
    return f"{me.name_of(me.master)} is its master and must know which writes {me.title} has"


def why_ignore_other_master(me: Server, sender: str) -> str:
    return f"{me.title} ignores the writes, because it is no replica of {me.name_of(sender)}"


def why_append(me: Server, copy: Copy) -> Explanation:
    said = f"{me.title} appends {writes_in_words(copy.writes)}."
    return Explanation(f"{me.name_of(me.master)} is its master", EXACT_COPY, said)


def why_replace_data(me: Server, copy: FullCopy) -> Explanation:
    master, deleted = me.name_of(me.master), [one for one in me.data if one not in copy.writes]
    said = f"{me.title} takes the data of {master} and deletes {writes_in_words(deleted)}."
    return Explanation("a replica never merges its data with the master's", EXACT_COPY, said)


def why_set_down_timer(me: Sentinel) -> str:
    return f"{me.title} suspects {me.name_of(me.master)} unless a Pong arrives in time"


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


def why_announce(me: Sentinel) -> Explanation:
    master = me.name_of(me.master)
    said = f"{me.title} announces {master} as the master of epoch {me.master_epoch}."
    return Explanation(f"{master} has confirmed its promotion", HIGHER_EPOCH, said)


def why_publish_hello(me: Sentinel) -> Explanation:
    return Explanation(f"another Sentinel may reach this server, but not {me.title}", CHANNEL)


def why_forward_hello(me: Server, sentinel: str) -> Explanation:
    return Explanation(f"{me.name_of(sentinel)} has published this Hello on {me.title}", CHANNEL)


def why_adopt(me: Sentinel, hello: Hello) -> Explanation:
    why = (
        f"the Hello is from epoch {hello.epoch}, its own configuration from epoch {me.master_epoch}"
    )
    return Explanation(
        why, HIGHER_EPOCH, f"{me.title} accepts {me.name_of(hello.master)} as master."
    )


def why_wait_before_correction(me: Sentinel, server: str) -> str:
    return (
        f"{me.name_of(server)} does not follow {me.name_of(me.master)}, but a Hello may still show "
        f"that the configuration of {me.title} is outdated"
    )


def why_correct(me: Sentinel, server: str) -> Explanation:
    name, master = me.name_of(server), me.name_of(me.master)
    why = f"{name} did not follow {master}, and no newer configuration has arrived since"
    return Explanation(why, IMPOSED, f"{me.title} makes {name} a replica of {master}.")


class RedisSentinel(Protocol):
    """Asynchronous replication, and failover by elected monitors."""

    title = "Redis Sentinel"
    family = "Replication"
    shelf = 56
    timing = Timing.PARTIAL_SYNCHRONY
    links = "may lose, delay and reorder messages"
    faults = faults(*(one for one in Fault if one not in (Fault.TRAITOR, Fault.DUPLICATE)))
    horizon = 120
    roles = (Client, Server, Sentinel)
    layout = "layers: Client / Server / Sentinel"
    messages = (
        WhoIsMaster, MasterIs, Write, Ok, Refused, Copy, Offset, FullCopy, Ping, Pong, Hello,
        IsDown, DownReply, AskVote, Vote, Info, InfoReply, Promote, Promoted, Follow,
    )  # fmt: skip

    n: int = param(
        3, lo=2, hi=MACHINES_MAX, label="Machines",
        help="Each machine runs one Redis server and one Sentinel.",
    )  # fmt: skip
    clients: int = param(1, lo=1, hi=2, label="Clients", help="The number of clients that write.")
    quorum: int = param(
        2, lo=1, hi=MACHINES_MAX, label="Quorum (sentinel monitor)",
        help="So many Sentinels must suspect the master before one of them asks for votes.",
    )  # fmt: skip
    down_after: int = param(
        10, lo=PING_TICKS + 3, hi=60, label="Master timeout (down-after-milliseconds)",
        help="A Sentinel suspects the master after this many ticks without a Pong.",
    )  # fmt: skip
    min_replicas: int = param(
        0, lo=0, hi=MACHINES_MAX - 1, label="Replicas needed (min-replicas-to-write)",
        help="A master refuses writes while fewer replicas than this have reported recently.",
    )  # fmt: skip
    max_lag: int = param(
        8, lo=PING_TICKS + 2, hi=30, label="Replica timeout (min-replicas-max-lag)",
        help="A master counts a replica for this many ticks after the replica's last report.",
    )  # fmt: skip
    persistence: bool = switch(
        True, label="Persistence (appendonly, save)",
        help="Without persistence, a server restarts without data, as Redis does if both settings "
        "are off. By default, Redis has appendonly off and saves snapshots.",
    )  # fmt: skip
    priority2: int = param(
        USUAL_PRIORITY, lo=0, hi=200, label="Priority of R2 (replica-priority)",
        help="Sentinels prefer a lower number, but never promote a replica with 0.",
    )  # fmt: skip
    priority3: int = param(
        USUAL_PRIORITY, lo=0, hi=200, label="Priority of R3 (replica-priority)",
        help="The same for R3. All other servers have priority 100.",
    )  # fmt: skip

    mutations = {
        "no-majority": Mutation(
            "The quorum alone authorises a failover",
            "With a small quorum, two Sentinels can each promote a replica in the same epoch.",
            ("one_failover",), "n=2&quorum=1&until=30", (Fault.CRASH,)),
        "ignores-offset": Mutation(
            "A Sentinel does not compare the offsets of the replicas",
            "The failover then loses a write although a reachable replica has it.",
            ("best_replica",), "quorum=1&until=30&do=request:c1:write:value=a@0",
            (Fault.CRASH, Fault.DROP, Fault.DROP)),
        "ignores-epoch": Mutation(
            "A Sentinel believes every Hello, whatever its epoch",
            "A Sentinel that has missed a failover then makes the others return to the old master.",
            ("epochs_increase",), "quorum=1&until=40", (Fault.CRASH, Fault.DROP)),
    }  # fmt: skip

    @property
    def servers(self) -> tuple[str, ...]:
        """The ids r1, r2, …"""
        return ALL_SERVERS[: self.n]

    @property
    def sentinels(self) -> tuple[str, ...]:
        """The ids s1, s2, …"""
        return tuple(f"s{i}" for i in range(1, self.n + 1))

    @property
    def votes_needed(self) -> int:
        """The quorum, but at least a majority of the Sentinels."""
        if self.mutated("no-majority"):
            return self.quorum
        return max(self.quorum, quorums.majority(self.n))

    def priority_of(self, server: str) -> int:
        """The server's replica-priority."""
        return {"r2": self.priority2, "r3": self.priority3}.get(server, USUAL_PRIORITY)

    def seats(self) -> list[Seat]:
        """Machine by machine between the clients, so that a partition is one vertical line."""
        seats = [Seat("c1", Client, "C1")]
        for server, sentinel in zip(self.servers, self.sentinels, strict=True):
            seats += [
                Seat(server, Server, server.upper()),
                Seat(sentinel, Sentinel, sentinel.upper()),
            ]
        return [*seats, Seat("c2", Client, "C2")] if self.clients > 1 else seats

    def check(self) -> str | None:
        """The quorum and the needed replicas must exist."""
        if self.quorum > self.n:
            return f"The quorum={self.quorum} must be at most the number of Sentinels, n={self.n}."
        if self.min_replicas >= self.n:
            return f"min_replicas={self.min_replicas} must be less than the n={self.n} servers."
        return None

    def tolerates(self) -> Budget:
        """Enough Sentinels must remain for an election. Writes can be lost within this budget."""
        spare = self.n - max(self.quorum, quorums.majority(self.n))
        nothing = (
            "" if self.persistence else "Without persistence, one restart can delete all data."
        )
        free = self.faults - {Fault.CRASH}
        clients = frozenset(seat.id for seat in self.seats() if seat.role is Client)
        return Budget(
            spare, faults(Fault.CRASH), free, nothing=nothing, of=2 * self.n, exempt=clients
        )

    def result_of(self, view: View) -> str:
        """Who is master, and what has become of the writes."""
        masters, lost = _running_masters(view), _lost_writes(view)
        if len(masters) > 1:
            only = [f"only {one.title} has {writes_in_words(own)}" for one, own in _own(masters)]
            names = listed(one.title for one in masters)
            return f"{names} are masters{': ' if only else ''}{', '.join(only[:2])}."
        said = "No master is running."
        if masters:
            said = f"{masters[0].title} is master and has {writes_in_words(masters[0].data)}."
        if refused := [value for one in view.each(Client) for value in one.refused]:
            said += f" Refused: {listed_or_counted(refused, 'write')}."
        return f"{_lost_in_words(lost)} {said}" if lost else said

    @usual_request("write", "Write a value", "from {node}")
    def writers(self, view: View) -> list[Client]:
        return list(view.each(Client))

    @state_view(
        "Which writes does each server have?", columns="offset", final="on every server",
        held="not on every server", gone="confirmed, but lost",
    )  # fmt: skip
    def writes(self, view: Scene) -> Grid:
        """A write has the colour of the master that accepted it."""
        servers, lost = list(view.each(Server)), _lost_writes(view)
        kept = {one.id: one.data for one in servers}
        if not self.persistence:
            kept |= {server: [] for server in kept if server in view.down}
        everywhere = set.intersection(*map(set, kept.values()))
        rows = {
            server: {
                offset: _cell(write, FINAL if write in everywhere else HELD)
                for offset, write in enumerate(data, 1)
            }
            for server, data in kept.items()
        }
        if not lost:
            return Grid(rows, caption="No confirmed write is lost.")
        rows["lost"] = {}
        for write, offset in lost.items():
            cell, other = _cell(write, GONE), rows["lost"].get(offset)
            rows["lost"][offset] = Cell(f"{other.text},{cell.text}", None, GONE) if other else cell
        newest = _cell(next(reversed(lost)), GONE)
        marks = {tuple(lost): newest._replace(note=f"{writes_in_words(lost)} lost")}
        return Grid(
            rows,
            result="lost",
            titles={"lost": "Lost"},
            caption=_lost_in_words(lost),
            moments=marks,
        )

    @state_view("May a Sentinel start a failover?", final="enough")
    def support(self, view: Scene) -> Tally | None:
        """Who shares the suspicion of a Sentinel, and who has voted for it."""
        rows = {
            one.id: (
                Cell(one.name_of(one.master), master_label(one.master)),
                {
                    "Suspect it": (one.suspecting, self.quorum),
                    "Votes": (one.votes, self.votes_needed),
                },
            )
            for one in view.up(Sentinel)
            if one.suspecting or one.votes
        }
        return Tally(rows) if rows else None

    @safety("At most one Sentinel leads a failover in each epoch", title="One failover per epoch")
    def one_failover(self, view: View) -> str | None:
        """Covers all epochs so far."""
        for one, other in combinations(view.each(Sentinel), 2):
            if both := set(one.won) & set(other.won):
                said = f"{one.title} and {other.title} both lead a failover in epoch {min(both)}."
                return Violation(said, f"{one.id}.won", f"{other.id}.won")
        return None

    @safety(
        "Of the reachable replicas with equal priority, one with the most writes is promoted",
        title="Best replica",
    )
    def best_replica(self, view: View) -> str | None:
        """This keeps the loss small; it does not prevent it."""
        for one in view.each(Sentinel):
            for chosen, offsets in one.selections:
                equal = [r for r in offsets if self.priority_of(r) == self.priority_of(chosen)]
                best = max(equal, key=offsets.__getitem__)
                if offsets[best] > offsets[chosen]:
                    said = (
                        f"{one.title} promotes {one.name_of(chosen)} with offset {offsets[chosen]}"
                        f", although {one.name_of(best)} has offset {offsets[best]}."
                    )
                    return Violation(said, f"{one.id}.selections", f"{best}.data")
        return None

    @safety("A Sentinel never returns to an older configuration", title="Increasing epochs")
    def epochs_increase(self, view: View) -> str | None:
        """Otherwise the Sentinels could change between two masters for ever."""
        for one in view.each(Sentinel):
            for (epoch, master), (later_epoch, later) in pairwise(one.adopted):
                if later_epoch < epoch:
                    said = (
                        f"{one.title} replaces master {one.name_of(master)} of epoch {epoch} by "
                        f"{one.name_of(later)} of the older epoch {later_epoch}."
                    )
                    return Violation(said, f"{one.id}.master")
        return None

    @liveness(
        "Eventually all live servers and Sentinels follow one master, whose data the replicas have",
        title="Convergence", ends=True,
    )  # fmt: skip
    def one_master(self, view: View) -> str | None:
        """Also waits until no client has an open write."""
        master = _current_master(view)
        if master not in _running_masters(view):
            return f"{master.title} is no running master, and no failover has replaced it."
        nodes: list[Server | Sentinel] = [*view.up(Server), *view.up(Sentinel)]
        if astray := [one.title for one in nodes if one.master != master.id]:
            return f"{with_verb(astray, 'does', 'do')} not follow {master.title}."
        if behind := [one.title for one in view.up(Server) if one.data != master.data]:
            return f"{with_verb(behind, 'does', 'do')} not have the same data as {master.title}."
        if busy := [one.title for one in view.up(Client) if one.unsent or one.unanswered]:
            return f"{with_verb(busy)} a write without an answer."
        return None

    @witness(
        "Possible by design: a confirmed write is neither on the master nor on any running server",
        title="Lost write",
    )
    def lost_write(self, view: View) -> str | None:
        """Violates nothing: Redis does not promise that a confirmed write survives a failover."""
        lost = _lost_writes(view)
        return _lost_in_words(lost) if lost else None

    @witness("Possible by design: two servers are masters at the same time", title="Split brain")
    def split_brain(self, view: View) -> str | None:
        """The old master does not learn of a failover until a Sentinel tells it."""
        masters = [one.title for one in _running_masters(view)]
        return f"{listed(masters)} are masters at the same time." if len(masters) > 1 else None

    @witness(
        "Possible by design: two masters each have a write that the other lacks",
        title="Diverged masters",
    )
    def diverged(self, view: View) -> str | None:
        """Whichever master remains, the writes of the other one are lost."""
        only = [
            f"only {one.title} has {writes_in_words(own)}"
            for one, own in _own(_running_masters(view))
        ]
        return f"Of the masters, {listed(only)}." if len(only) > 1 else None

    free_play = FreePlay("do=request:c1:write:value=a@1")

    A = "do=request:c1:write:value=a@1"
    UNCOPIED = f"{A}&do=crash:r1@r1~c1.Ok"
    SPLIT = (
        f"clients=2&{A}&do=cut:c1,r1,s1/r2,s2,r3,s3,c2@10&do=request:c1:write:value=b@12"
        "&do=request:c1:write:value=c@30&do=request:c2:write:value=d@45"
    )
    RESTART = f"{A}&do=crash:r1@7&do=recover:r1@9"
    TWO_DOWN = f"{A}&do=crash:s1@7&do=crash:s2@7&do=crash:r1@8"
    LONE_SENTINEL = "quorum=1&do=crash:r1@3&do=cut:c1,r1,s1,r2,s2/r3,s3@3&do=heal@25"
    ONE_COPY = f"{A}&do=drop:r1~r2.Copy&do=crash:r1@5"
    MISSED = "do=cut:c1,r1,s1/r2,s2,r3,s3@3&do=heal@28"

    presets = (
        Preset(
            "lost-write", "A confirmed write is lost in a failover", UNCOPIED,
            "R1 confirms write a and crashes before it copies the write. The Sentinels promote R2, "
            "which has never received write a.",
            "Restart R1 at tick 30: R1 still has write a on its disk, but deletes it as a replica.",
            action=Action("Restart R1 at tick 30", "&do=recover:r1@30",
                ("r1.master=r2", "r1.data=[]")),
        ),
        Preset(
            "split-brain", "Split brain: a partition loses two confirmed writes",
            f"{SPLIT}&do=heal@60",
            "At tick 10, a partition separates C1, R1 and S1 from the rest. R1 still confirms b "
            "and c, while R2 is promoted and confirms d. After the partition heals at tick 60, R1 "
            "becomes a replica and deletes b and c.",
            "Set min-replicas-to-write to 1: R1 then refuses c, but b is still lost.",
            action=Action("Set min-replicas-to-write to 1", "&min_replicas=1",
                ("c1.refused~c", "lost_write")),
        ),
        Preset(
            "normal", "Normal operation: confirm first, copy afterwards", A,
            "C1 asks S1 for the master and writes a. R1 confirms the write without waiting for its "
            "replicas R2 and R3.",
            "Crash R1 right after its confirmation: no replica then has write a.",
            action=Action("Crash R1 after its confirmation", "&do=crash:r1@r1~c1.Ok",
                ("lost_write",)),
        ),
        Preset(
            "failover", "Failover after a crash of the master", f"{A}&do=crash:r1@8",
            "R1 crashes at tick 8. The Sentinels suspect R1, elect one Sentinel and promote R2. No "
            "write is lost, because both replicas already have write a.",
            "Give R3 priority 10: the Sentinels then promote R3.",
            action=Action("Give R3 priority 10", "&priority3=10", ("r2.master=r3",)),
        ),
        Preset(
            "min-replicas", "min-replicas-to-write limits the loss",
            f"min_replicas=1&{SPLIT}&do=heal@60",
            "The same split brain, but a master needs one replica that has reported within 8 "
            "ticks. R1 still confirms b, sent at tick 12, and later refuses c. Write b is lost.",
            "Set min-replicas-max-lag to 30: R1 then confirms and loses c too.",
            action=Action("Set min-replicas-max-lag to 30", "&max_lag=30",
                ("c1.refused=[]", "lost_write")),
        ),
        Preset(
            "two-histories", "Two masters with different writes, as at GitHub in 2018",
            f"{SPLIT}&until=58",
            "A majority of the Sentinels correctly elects a leader, which promotes R2 across the "
            "partition. Now each master has writes that the other lacks. GitHub's MySQL clusters "
            "were in such a state in October 2018; this is a reduced model.",
            "Give R2 and R3 priority 0: no replica is promoted across the partition. The data then "
            "does not diverge, but C2 cannot write.",
            action=Action("Give R2 and R3 priority 0", "&priority2=0&priority3=0",
                ("not diverged", "not split_brain")),
        ),
        Preset(
            "empty-master", "A master without persistence empties its replicas",
            f"persistence=0&{RESTART}",
            "R1 restarts without data at tick 9, before any Sentinel suspects it. R1 is still the "
            "master, so both replicas delete write a too.",
            "Turn on “Persistence”: R1 then restarts with write a.",
            action=Action("Turn on “Persistence”", RESTART, ("not lost_write",)),
        ),
        Preset(
            "no-quorum", "No failover without a majority of the Sentinels", f"{TWO_DOWN}&until=50",
            "S1, S2 and the master R1 are down. S3 suspects R1, but one Sentinel is no quorum, so "
            "no replica is promoted.",
            "Restart S2 at tick 12: two Sentinels are enough for a failover.",
            action=Action("Restart S2 at tick 12", "&do=recover:s2@12", ("s3.master=r2",)),
        ),
        Preset(
            "no-majority", "Two failovers in one epoch",
            f"mutation=no-majority&{LONE_SENTINEL}&until=40",
            "Here the quorum of 1 is enough for a failover. R1 crashes, and a partition separates "
            "R3 and S3 from the rest. Each side promotes a replica in epoch 1.",
            "Fix the bug: S3 alone is no majority, so only R2 is promoted.",
            action=Action("Fix the bug", LONE_SENTINEL, ("one_failover", "r3.master=r2")),
        ),
        Preset(
            "ignores-offset", "The replica with fewer writes is promoted",
            f"mutation=ignores-offset&{ONE_COPY}",
            "Here a Sentinel does not compare offsets. Only R3 has received write a when R1 "
            "crashes. R2 is promoted, and R3 deletes write a.",
            "Fix the bug: R3 is then promoted, and write a survives.",
            action=Action("Fix the bug", ONE_COPY, ("best_replica", "not lost_write")),
        ),
        Preset(
            "ignores-epoch", "An old Hello undoes a failover",
            f"mutation=ignores-epoch&{MISSED}&until=45",
            "Here a Sentinel believes every Hello. S1 misses the promotion of R2 during a "
            "partition. Afterwards, its Hello makes S2 and S3 return to R1.",
            "Fix the bug: the higher epoch then wins, and R1 becomes a replica of R2.",
            action=Action("Fix the bug", MISSED, ("epochs_increase", "r1.master=r2")),
        ),
    )  # fmt: skip


def _current_master(view: View) -> Server:
    """The master of the configuration with the highest epoch."""
    return view.get(max(view.each(Sentinel), key=lambda one: one.master_epoch).master, Server)


def _running_masters(view: View) -> list[Server]:
    return [one for one in view.up(Server) if one.is_master]


def _own(masters: list[Server]) -> list[tuple[Server, list[str]]]:
    """Each master that has writes which no other master has, with these writes."""
    found = []
    for one in masters:
        elsewhere = {write for other in masters if other is not one for write in other.data}
        if own := [write for write in one.data if write not in elsewhere]:
            found.append((one, own))
    return found


def _lost_writes(view: View) -> dict[str, int]:
    """Confirmed writes with their offsets. A crashed server counts only while it is the master.

    Without persistence its data is gone, but a running replica may still receive its last Copy.
    """
    master, running = _current_master(view), list(view.up(Server))
    stored = {write for one in running for write in one.data}
    if running or master.protocol.persistence:
        stored.update(master.data)
    confirmed = (pair for one in view.each(Client) for pair in one.confirmed.items())
    lost = ((write, offset) for write, offset in confirmed if write not in stored)
    return dict(sorted(lost, key=lambda pair: pair[1]))


def _lost_in_words(lost: dict[str, int]) -> str:
    """“2 confirmed writes are lost by design: b and c.”"""
    said = f"{quantity_with_verb(len(lost), 'confirmed write', 'is', 'are')} lost by design"
    return (
        f"{said}." if len(lost) > LISTED_VALUES_MAX else f"{said}: {listed(map(value_of, lost))}."
    )


def _cell(write: str, state: CellState) -> Cell:
    return Cell(value_of(write), master_label(master_of(write)), state)
