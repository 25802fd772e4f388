"""Redis Sentinel: a Redis server, as the master and as a replica."""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Explanation, Node, durable, recovered, started, timeout, upon

from .._shared.texts.verb_agreement import quantity_or_no
from . import narration
from .messages import (
    ALL_SERVERS,
    FIRST_MASTER,
    PING_TICKS,
    Copy,
    Follow,
    FullCopy,
    Hello,
    Info,
    InfoReply,
    Offset,
    Ok,
    Ping,
    Pong,
    Promote,
    Promoted,
    Refused,
    Write,
)

if TYPE_CHECKING:
    from . import RedisSentinel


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
            # Without persistence, one restart can delete all data.
            self.because(narration.why_restart_empty(self))
            self.data = []
        if not self.is_master:
            self.report_offset()

    # The master

    @upon(Write)
    def on_write(self, sender: str, write: Write) -> None:
        """{self} stores {value} and confirms the write at once."""
        if not self.is_master:
            self.refuse(sender, write, narration.why_refuse_as_replica(self, write))
        elif len(self.replicas) < self.protocol.min_replicas:
            self.refuse(sender, write, narration.why_refuse_without_replicas(self, write))
        else:
            previous = self.last_write
            self.accepted += 1
            self.data.append(f"{write.value}@{self.id}.{self.accepted}")
            self.because(narration.why_confirm(self))
            self.send(sender, Ok(self.last_write, len(self.data)), narration.why_confirm(self))
            self.send(
                sorted(self.replicas), Copy(previous, (self.last_write,)), narration.why_copy(self)
            )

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
        # Servers that have the same write have the same writes before it. `on_copy` needs this too.
        is_prefix = report.offset == 0 or report.last in self.data
        if not is_prefix:
            self.send(
                sender,
                FullCopy(tuple(self.data), report.last),
                narration.why_send_everything(self, sender, report),
            )
        elif missing := tuple(self.data[report.offset :]):
            self.send(
                sender,
                Copy(report.last, missing),
                narration.why_send_missing(self, sender, missing),
            )

    def note_report(self, replica: str) -> None:
        self.replicas.add(replica)
        self.set_timer(
            f"lag_{replica}", self.protocol.max_lag, why=narration.why_set_lag_timer(self, replica)
        )

    @timeout(*(f"lag_{one}" for one in ALL_SERVERS), title="replica timeout")
    def on_lag_timeout(self, timer: str) -> None:
        """{self} no longer counts a replica."""
        replica = timer.removeprefix("lag_")
        self.replicas.discard(replica)
        self.because(narration.why_forget_replica(self, replica))

    # A replica

    @timeout("report", title="report timer")
    def report_offset(self) -> None:
        """{self} reports its offset to its master."""
        self.send(self.master, Offset(len(self.data), self.last_write), narration.why_report(self))
        self.set_report_timer()

    def set_report_timer(self) -> None:
        self.set_timer("report", PING_TICKS, why="a replica reports its offset regularly")

    @upon(Copy)
    def on_copy(self, sender: str, copy: Copy) -> None:
        """{self} appends the writes that its master, {sender}, has sent."""
        if sender != self.master:
            self.because(narration.why_ignore_copy(self, sender))
        elif copy.after != self.last_write:
            self.because(narration.why_ignore_gap(self, sender))
        else:
            self.because(narration.why_append(self, copy))
            self.data += copy.writes

    @upon(FullCopy)
    def on_full_copy(self, sender: str, copy: FullCopy) -> None:
        """{self} replaces its data with the data of its master, {sender}."""
        if sender != self.master:
            self.because(narration.why_ignore_full_copy(self, sender))
        elif copy.replaces != self.last_write:
            # Redis sends both kinds of copies in order, on one connection. Here a late FullCopy
            # would delete the writes that the master has sent after it.
            self.because(narration.why_ignore_late_full_copy(self, sender))
        else:
            self.because(narration.why_replace_data(self, copy))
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
        self.send(others, hello, narration.why_forward_hello(self, sender))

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
        """{self} becomes a replica, as {sender} requests."""
        if follow.master == self.master:
            self.narrate(f"{self.title} already follows {self.name_of(self.master)}.")
            return
        timers = (f"lag_{one}" for one in sorted(self.replicas))
        self.cancel_timer(*timers, why=f"{self.title} is no longer a master")
        self.master, self.replicas = follow.master, set()
        self.report_offset()
