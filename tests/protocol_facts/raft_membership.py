"""What the shared tests cannot derive about raft-membership."""

from protocols.library.raft_membership.configuration import configuration_from
from protocols.library.raft_membership.rules import Server
from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import was_asked
from tests.support.library.served import raft_has_committed
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def majority_of_voters_runs(view, down):
    """Of the last committed configuration, and of each later one that may still be committed."""
    servers = list(view.each(Server))
    informed = max(servers, key=lambda one: max(one.applied, default=0))
    index, committed = informed.configuration_at(max(informed.applied, default=0))
    later = (one.configuration for one in servers if one.configuration_index > index)
    running = {one.id for one in servers} - down
    return all(configuration_from(one).is_quorum(running) for one in (committed, *later))


def has_unguarded_removal(run):
    values = run.scenario.values
    removes = values["logs"] == "left-over" or was_asked(run, "remove", "replace")
    return removes and not values["sticky"]


FACTS = Facts(
    # The pending property also waits for servers that a working leader cannot reach.
    progress=Progress(raft_has_committed, settles_in=45, may_stay_pending=("settled",)),
    progress_condition=majority_of_voters_runs,
    stalls=(
        Stall(
            ("settled", NEW_REQUEST),
            "A removed server deposes every leader, unless the others ignore its vote requests.",
            has_unguarded_removal,
        ),
    ),
    gives_up_in=("wanted_voters",),
    decision_fields=("role", "term", "log", "commit", "configuration"),
    counts_quorum=True,
    unreached=(
        Unreached(
            "Server.log_start",
            "return self.snapshot_index, term_of(self.stale_entry)",
            "Only a deliberate bug keeps a stale entry.",
        ),
    ),
)
