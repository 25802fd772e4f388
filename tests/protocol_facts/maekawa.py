"""What the shared tests cannot derive about maekawa."""

from tests.support.library.served import LATE_COPY, LOSSES, has_entered
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(has_entered, LOSSES | LATE_COPY, settles_in=40),
    counts_quorum=True,
    unreached=(
        Unreached(
            "Peer.on_locked",
            "if not self.awaits_lock_of(sender):",
            "A needless Locked, which only a duplicate or a restart causes.",
        ),
        Unreached(
            "Peer.on_fail",
            "if not self.awaits_lock_of(sender):",
            "A late Fail, as it precedes the Locked on the same ordered link.",
        ),
        Unreached(
            "Peer.on_yield",
            "if self.lent is None or self.lent[1] != sender:",
            "Each Yield arrives once, and before the Release of its sender.",
        ),
        Unreached(
            "Peer.on_release",
            "if self.lent is not None and self.lent[1] == sender:",
            "A Release from another node than the one that has the lock. A node enters only with "
            "all locks, and its Release arrives once.",
        ),
    ),
)
