"""Kafka replication: the controller, which decides who is in sync and who leads."""

from __future__ import annotations

from typing import TYPE_CHECKING, ClassVar

from protocols.kernel import Node, durable, recovered, request, started, timeout, upon

from . import narration
from .messages import (
    BROKERS,
    FIRST_LEADER,
    PRODUCER,
    AlterIsr,
    FindLeader,
    Heartbeat,
    Metadata,
    Register,
    ShuttingDown,
)

if TYPE_CHECKING:
    from . import Kafka


class Controller(Node["Kafka"], added=("stopped_epochs",)):
    """Watches the brokers' heartbeats, stores the ISR and elects the leader."""

    chips: ClassVar[tuple[str, ...]] = ()

    leader: str | None = durable(FIRST_LEADER)
    leader_epoch: int = durable(1)
    partition_epoch: int = durable(1)  # grows with every change that is published
    isr: tuple[str, ...] = durable(())
    elr: tuple[str, ...] = durable(())
    broker_epochs: dict[str, int] = durable({})
    fenced: set[str] = durable(set())
    stopped_epochs: dict[str, int] = durable({})  # broker -> the epoch of its latest shutdown
    last_leader: str = durable(FIRST_LEADER)
    expected: dict[str, int] = {}  # broker -> the partition epoch at its previous heartbeat

    @started
    @recovered
    def on_start(self) -> None:
        """{self} waits for the heartbeats of the brokers."""
        for broker in self.unfenced():
            self.set_session_timer(broker)

    @upon(Heartbeat)
    def on_heartbeat(self, sender: str, heartbeat: Heartbeat) -> None:
        """{self} renews the session of {sender}."""
        self.because(narration.why_note_heartbeat(self, sender))
        if self.has_stopped(sender, heartbeat.broker_epoch):
            self.because(narration.why_ignore_stopped(self, sender, "heartbeat"))
        elif heartbeat.broker_epoch == self.broker_epochs[sender]:
            self.renew_session(sender, heartbeat.partition_epoch)

    @upon(Register)
    def on_register(self, sender: str, register: Register) -> None:
        """{self} removes the restarted {sender} from the ISR, and from the ELR if it crashed."""
        if self.has_stopped(sender, register.broker_epoch):
            # A broker reports an unclean shutdown again until a registration is answered.
            self.because(narration.why_ignore_stopped(self, sender, "registration"))
            return
        if register.broker_epoch > self.broker_epochs[sender]:
            self.broker_epochs[sender] = register.broker_epoch
            self.fence(sender)
            if not register.clean:
                self.elr = tuple(one for one in self.elr if one != sender)
        else:
            self.because(narration.why_note_repeated_registration(self, sender))
        if register.broker_epoch == self.broker_epochs[sender]:
            self.renew_session(sender, known_epoch=0)

    @upon(ShuttingDown)
    def on_shutting_down(self, sender: str, notice: ShuttingDown) -> None:
        """{self} fences {sender}, which has shut down."""
        self.stopped_epochs[sender] = max(notice.broker_epoch, self.stopped_epochs.get(sender, 0))
        if notice.broker_epoch == self.broker_epochs[sender]:
            why = f"{self.name_of(sender)} has shut down"
            self.cancel_timer(f"session_{sender}", why=why)
            self.fence(sender)
            self.publish(why)
        else:
            self.because(narration.why_note_earlier_shutdown(self, sender))

    def has_stopped(self, broker: str, broker_epoch: int) -> bool:
        """Each start has a higher broker epoch, so a message of a stopped epoch is late."""
        return broker_epoch <= self.stopped_epochs.get(broker, 0)

    def renew_session(self, broker: str, known_epoch: int) -> None:
        self.set_session_timer(broker)
        if broker in self.fenced:
            self.fenced.remove(broker)
            self.publish(f"{self.name_of(broker)} is running again")
        elif known_epoch < self.expected.get(broker, 1):  # newer metadata may be on its way
            self.send(broker, self.metadata(), f"{self.name_of(broker)} has outdated metadata")
        self.expected[broker] = self.partition_epoch

    def set_session_timer(self, broker: str) -> None:
        why = f"{self.name_of(broker)} is fenced if its heartbeats stop"
        self.set_timer(f"session_{broker}", self.protocol.session, why=why)

    @timeout(*(f"session_{broker}" for broker in BROKERS), title="session timeout", countdown=True)
    def on_session_timeout(self, timer: str) -> None:
        """{self} fences a broker."""
        broker = timer.removeprefix("session_")
        self.fence(broker)
        self.publish(narration.why_fence(self, broker))

    def fence(self, broker: str) -> None:
        self.fenced.add(broker)
        if broker == self.leader:
            self.leader = None
        rest = tuple(one for one in self.isr if one != broker)
        if self.mutated("last-replica-stays"):
            rest = rest or self.isr
        self.change_isr(rest)

    def change_isr(self, isr: tuple[str, ...]) -> None:
        """Nothing is committed while the ISR is too small, so those who leave it stay eligible."""
        is_too_small = len(isr) < self.protocol.min_isr
        self.elr = tuple(sorted({*self.elr, *self.isr} - {*isr})) if is_too_small else ()
        if self.mutated("last-replica-stays"):
            self.elr = ()
        self.isr = isr

    @upon(AlterIsr)
    def on_alter_isr(self, sender: str, proposal: AlterIsr) -> None:
        """{self} changes the ISR as the leader, {sender}, proposes."""
        if proposal.partition_epoch == self.partition_epoch:
            self.change_isr(proposal.isr)
            self.publish(f"the leader, {self.name_of(sender)}, has proposed this ISR")
        else:
            self.because(narration.why_reject_proposal(self, sender))
            self.send(sender, self.metadata(), "the proposal is based on outdated metadata")

    @request("Move the leadership", to=lambda me: me.protocol.brokers)
    def move(self, to: str) -> None:
        """{self} moves the leadership to another member of the ISR."""
        if to == self.leader or to not in self.isr or to in self.fenced:
            self.because(narration.why_refuse_move(self))
            return
        self.leader = None
        self.publish(f"an operator moves the leadership to {self.name_of(to)}", preferred=to)

    def publish(self, cause: str, preferred: str | None = None) -> None:
        """Ends every change: elects a leader if there is none, and tells the brokers."""
        elected = None if self.leader else preferred or self.candidate()
        why = narration.why_publish(self, cause, elected)
        if elected:
            self.elect(elected)
        self.partition_epoch += 1
        self.because(why)
        self.send(self.unfenced(), self.metadata(), why)
        if elected:
            self.send(PRODUCER, self.metadata(), why)

    def candidate(self) -> str | None:
        allowed = self.eligible() + (self.protocol.brokers if self.protocol.unclean else ())
        return next((one for one in allowed if one not in self.fenced), None)

    def eligible(self) -> tuple[str, ...]:
        """Relies on an invariant: within the budget, each of them has every confirmed record."""
        return self.isr + self.elr or (self.last_leader,)

    def elect(self, broker: str) -> None:
        if broker in self.elr:
            self.change_isr((broker,))
        elif broker not in self.isr:  # from now on, only the new leader's log counts
            self.isr, self.elr = (broker,), ()
        self.leader = self.last_leader = broker
        self.leader_epoch += 1

    @upon(FindLeader)
    def on_find_leader(self, sender: str, ask: FindLeader) -> None:
        """{self} tells {sender} which broker leads."""
        self.send(sender, self.metadata(), "the producer has asked for the leader")

    def unfenced(self) -> list[str]:
        return [one for one in self.protocol.brokers if one not in self.fenced]

    def metadata(self) -> Metadata:
        unfenced = tuple((one, self.broker_epochs[one]) for one in self.unfenced())
        return Metadata(self.partition_epoch, self.leader, self.leader_epoch, self.isr, unfenced)
