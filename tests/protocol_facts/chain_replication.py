"""What the shared tests cannot derive about chain-replication."""

from tests.support.campaigns.checks import NEW_REQUEST, is_tolerated
from tests.support.campaigns.stalls import has_no_copy_in_memory
from tests.support.library.served import LOGS_IN_MEMORY, records
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached

FACTS = Facts(
    progress=Progress(records("confirmed"), {"crash": LOGS_IN_MEMORY}, settles_in=60),
    unsafe_after_rolling_restarts=(
        Stall(
            ("stable", "done", "kept", "answered", NEW_REQUEST),
            "The servers have no disk, and the last one crashed before it had "
            "transferred its state.",
            lambda run: not is_tolerated(run) and has_no_copy_in_memory(run),
        ),
    ),
    decision_fields=("chain", "history"),
    unreached=(
        Unreached(
            "Master.on_heartbeat_timeout",
            "if self.is_last_with_history(server):",
            "The last server with a history is silent only if all have crashed.",
        ),
        Unreached(
            "Master.on_heartbeat_timeout", "if self.protocol.rejoin:", "All servers have crashed."
        ),
        Unreached(
            "Master.on_numbered_heartbeat",
            "if sender in self.chain:",
            "A Heartbeat of a removed server, as only crashed ones are removed.",
        ),
        Unreached(
            "Master.on_join",
            "if join.incarnation < known or (join.incarnation == known and has_joined):",
            "An old Join, because a link keeps the order of its messages.",
        ),
        Unreached(
            "Master.on_join",
            "if self.is_last_with_history(sender):",
            "The last server with a history loses it only if all have crashed.",
        ),
        Unreached(
            "Master.on_restart", "if not self.protocol.rejoin:", "A restart without “Rejoin”."
        ),
        Unreached("Server.on_restart", "if self.protocol.rejoin:", "A restart without “Rejoin”."),
        Unreached(
            "Client.on_restart", "if not self.protocol.rejoin:", "A restart without “Rejoin”."
        ),
        Unreached(
            "Server.on_chain",
            "if self.protocol.rejoin and chain.number > self.number and self.id not in "
            "chain.servers:",
            "The master removes a live server only if a heartbeat is late.",
        ),
    ),
)
