"""What the shared tests cannot derive about sentinel."""

from tests.support.library.served import has_received
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    # The pending property also waits for servers that a working leader cannot reach.
    progress=Progress(
        has_received("Ok", lambda body: body.write[0]),
        settles_in=80,
        may_stay_pending=("one_master",),
    ),
    decision_fields=("master", "data", "confirmed"),
    counts_quorum=True,
    unreached=(
        Unreached(
            "Server.on_restart",
            "self.because(narration.why_restart_empty(self))",
            "Without persistence, one restart can delete all data.",
        ),
    ),
)
