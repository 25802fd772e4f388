"""What the shared tests cannot derive about swim."""

from tests.support.campaigns.stalls import loss_without
from tests.support.library.reading import sends, state
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def all_members_are_alive(run, tick):
    members = set(run.scenario.protocol.places)
    answering = {e.node for e in sends(run, "Ack") if e.at >= tick}
    statuses = (status for one in members for status in state(run, one)["view"].values())
    return answering == members and all(one.startswith("alive") for one in statuses)


FACTS = Facts(
    progress=Progress(all_members_are_alive, settles_in=90, takes_requests=False),
    stalls=(Stall((), "A node that was declared dead stays out.", loss_without("rejoin")),),
    goes_on=lambda before, after: any(before[one].dead() - after[one].dead() for one in before),
    unreached=(
        Unreached(
            "Member.on_ack_timeout",
            "if self.target is None:",
            "This timer outlasts its period only if a timer is moved.",
        ),
    ),
)
