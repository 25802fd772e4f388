"""What the shared tests cannot derive about primary-backup."""

from tests.support.campaigns.checks import NEW_REQUEST, is_tolerated
from tests.support.campaigns.stalls import has_no_copy_in_memory
from tests.support.library.served import LOGS_IN_MEMORY, records
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def has_no_running_client(run):
    nodes = run.report()["nodes"].values()
    return not any(shown["up"] for shown in nodes if shown["role"] == "Client")


FACTS = Facts(
    progress=Progress(records("promised"), {"crash": LOGS_IN_MEMORY}, settles_in=40),
    unsafe_after_rolling_restarts=(
        Stall(
            ("stable", "done", "kept", "answered", NEW_REQUEST),
            "The servers have no disk, and the last one crashed before it had "
            "transferred its state.",
            lambda run: not is_tolerated(run) and has_no_copy_in_memory(run),
        ),
    ),
    stalls=(
        Stall(
            (NEW_REQUEST,),
            "Every client has crashed, and this version tolerates no restart.",
            has_no_running_client,
        ),
    ),
    unreached=(
        Unreached("Server.on_restart", "if self.protocol.rejoin:", "A restart without “Rejoin”."),
        Unreached(
            "Client.on_reply_timeout",
            "if self.tried == 2 and not self.protocol.rejoin:",
            "One of the two servers replies in time.",
        ),
        Unreached(
            "Server.forward",
            "if update not in self.forwarded:",
            "A repetition, as the Copy or the takeover precedes the client's timeout.",
        ),
    ),
)
