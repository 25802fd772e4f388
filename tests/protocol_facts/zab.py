"""What the shared tests cannot derive about zab."""

from protocols.library.zab.rules import Server
from tests.support.campaigns.stalls import quorum_runs
from tests.support.library.served import has_appended
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    # The pending property also waits for servers that a working leader cannot reach.
    progress=Progress(has_appended("ever_committed"), settles_in=60, may_stay_pending=("settled",)),
    progress_condition=quorum_runs(Server),
    decision_fields=("role", "leader", "history", "committed"),
    counts_quorum=True,
    # The leader sends to n − 1 followers and each answers. The first answers commit.
    command_cost=(2, lambda n: 2 * (n - 1)),
    without_formula={"leader": "The number of Votes depends on their order of arrival."},
    shows_catch=lambda run: run.commits[0].at < run.sent("Read")[0].at and run.sent("Value"),
    unreached=(
        Unreached(
            "Disk.finish_disk_write",
            "elif self.leader and not self.confirmed_leader:",
            "Only a deliberate bug confirms before the last write.",
        ),
        Unreached(
            "Server.on_new_epoch",
            "self.start_election(narration.why_refuse_epoch(self, sender, new))",
            "A leader sends no epoch below the one in CEPOCH.",
        ),
        Unreached(
            "Server.on_commit",
            "self.unknown_commit = commit.zxid",
            "A connection brings each transaction before its commit.",
        ),
    ),
)
