"""What the shared tests cannot derive about multi-paxos."""

from protocols.library.multi_paxos.rules import Replica
from tests.support.campaigns.stalls import loss_without, quorum_runs
from tests.support.library.served import has_appended
from tests.support.protocol_facts import Excepted, Facts, Progress, Stall, Unreached

FACTS = Facts(
    progress=Progress(has_appended("executed"), settles_in=45),
    progress_condition=quorum_runs(Replica),
    stalls=(
        Stall(
            (),
            "Without heartbeats, nobody notices a missing leader or a missed command.",
            loss_without("t"),
        ),
    ),
    growth_max=Excepted(1.4, "Its events repeat whole logs, as in released links."),
    counts_quorum=True,
    # The leader sends to n − 1 followers and each answers. The first answers commit.
    command_cost=(2, lambda n: 2 * (n - 1)),
    # The candidate asks n − 1 others, and n − 2 answer. Its announcement is a heartbeat.
    leader_messages=lambda n: (n - 1) + (n - 2),
    shows_catch=lambda run: "no-op" in str(run.commits[-1].state),
    unreached=(
        Unreached(
            "Replica.on_accepted",
            'self.because(f"{self.title} has proposed nothing for slot {slot}")',
            "A twin counts as a traitor.",
        ),
    ),
)
