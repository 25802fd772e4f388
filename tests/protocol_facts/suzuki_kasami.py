"""What the shared tests cannot derive about suzuki-kasami."""

from tests.support.library.served import LOSSES, has_entered
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(has_entered, LOSSES, settles_in=40),
    unreached=(
        Unreached(
            "Peer.on_token",
            "if self.section == WAITING:",
            "A token for a node that does not wait, which needs a duplicate or a restart.",
        ),
    ),
)
