"""What the shared tests cannot derive about lamport-mutex."""

from tests.support.library.served import LATE_COPY, LOSSES, has_entered
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(has_entered, LOSSES | LATE_COPY, settles_in=40),
    counts_quorum=True,
    unreached=(
        Unreached(
            "Peer.enqueue",
            "if request not in self.queue:",
            "A request that is already in the queue needs a duplicate.",
        ),
    ),
)
