"""What the shared tests cannot derive about abd-register."""

from protocols.library.abd_register.rules import Server
from tests.support.campaigns.stalls import quorum_runs
from tests.support.library.served import records
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(records("finished"), settles_in=30),
    progress_condition=quorum_runs(Server),
    counts_quorum=True,
    unreached=(
        Unreached("Client.finish", "if self.doing:", "The end of a request that is not running."),
    ),
)
