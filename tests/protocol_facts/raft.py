"""What the shared tests cannot derive about raft."""

from protocols.library.raft.rules import Server
from tests.support.campaigns.stalls import quorum_runs
from tests.support.library.served import raft_has_committed
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    # The pending property also waits for servers that a working leader cannot reach.
    progress=Progress(raft_has_committed, settles_in=45, may_stay_pending=("settled",)),
    progress_condition=quorum_runs(Server),
    decision_fields=("role", "term", "leader", "log", "commit"),
    counts_quorum=True,
    # The leader sends to n − 1 followers and each answers. The first answers commit.
    command_cost=(2, lambda n: 2 * (n - 1)),
    # The candidate asks n − 1 others, and n − 2 answer. Its announcement is a heartbeat.
    leader_messages=lambda n: (n - 1) + (n - 2),
    shows_catch=lambda run: run.status("split_vote") == "witnessed",
    unreached=(
        Unreached(
            "RaftLog.term_at",
            "start, term = self.log_start()",
            "In Raft, only the reasons of rejections call it, for an entry of the log.",
        ),
    ),
)
