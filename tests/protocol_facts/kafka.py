"""What the shared tests cannot derive about kafka."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without
from tests.support.library.served import has_received, states_of
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def needs_a_stopped_broker(run):
    kafka, states = run.scenario.protocol, states_of(run)
    running = {one for one in kafka.brokers if states[one]["role"] != "stopped"}
    eligible = [*states["c"]["isr"], *states["c"]["elr"]] or [states["c"]["last_leader"]]
    return len(running) < kafka.min_isr or running.isdisjoint(eligible)


def has_too_few_brokers(run):
    kafka = run.scenario.protocol
    return len(set(kafka.brokers) - run.world.down) < kafka.min_isr


FACTS = Facts(
    # The pending property also waits for servers that a working leader cannot reach.
    progress=Progress(
        has_received("Produced", lambda body: body.record[-1]),
        settles_in=60,
        may_stay_pending=("settled",),
    ),
    stalls=(
        Stall(
            (NEW_REQUEST,),
            "The leader refuses writes while fewer replicas are in sync than min.insync.replicas.",
            has_too_few_brokers,
        ),
        Stall((), "The client sends each write once.", loss_without("retries")),
        Stall(
            ("settled", NEW_REQUEST),
            "A broker that was shut down stays stopped, also if the partition needs it.",
            needs_a_stopped_broker,
        ),
    ),
    gives_up_in=("waiting",),
    decision_fields=("role", "leader_epoch", "isr", "log", "confirmed"),
    counts_quorum=True,
    unreached=(
        Unreached(
            "Broker.on_produce",
            "self.confirm(offset, narration.why_confirm_at_once(self))",
            "With acks=1, a confirmed record can be lost.",
        ),
    ),
)
