"""What the shared tests cannot derive about three-phase-commit."""

from tests.support.campaigns.checks import NEW_REQUEST, is_tolerated
from tests.support.library.served import has_committed
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached

FACTS = Facts(
    progress=Progress(has_committed, settles_in=60),
    stalls=(
        Stall(
            (NEW_REQUEST,),
            "A transaction commits only with the vote of every site.",
            lambda run: run.world.down,
        ),
        Stall(
            (),
            "A restarted node asks for the outcome once, and every node has crashed.",
            lambda run: not run.scenario.values["keep_asking"] and not is_tolerated(run),
        ),
    ),
    counts_quorum=True,
    has_constant_state=True,
    unreached=(
        Unreached(
            "Leader.on_inquiry",
            "if all_have_restarted and self.protocol.keep_asking:",
            "All nodes have crashed.",
        ),
    ),
)
