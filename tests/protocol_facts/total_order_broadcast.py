"""What the shared tests cannot derive about total-order-broadcast."""

from tests.support.library.served import BROADCAST_LOST, request_at, states_of
from tests.support.protocol_facts import Facts, Progress, Unreached


def is_delivered_by_all(run, tick):
    cause = request_at(run, tick).name
    sends = (e for e in run.events if e.kind == "message-sent" and e.cause == cause)
    name = next(sends).body.name
    return all(name in one["delivered"] for one in states_of(run).values())


FACTS = Facts(
    progress=Progress(
        is_delivered_by_all,
        dict.fromkeys(("drop", "cut", "crash"), BROADCAST_LOST),
        settles_in=30,
    ),
    counts_quorum=True,
    unreached=(
        Unreached(
            "IsisMember.on_agreed",
            'self.narrate(f"{self.title} has not received {name}, and ignores its priority.")',
            "Without twins, every member has proposed before an Agreed.",
        ),
    ),
)
