"""What the shared tests cannot derive about pbft."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without
from tests.support.library.served import changes_by_request, honest_states, states_of
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def operation_is_answered(run, tick):
    changed, nodes = changes_by_request(run, tick), honest_states(run)
    op = changed["asking"].split()[-1] if changed else None
    results = run.report()["nodes"]["client"]["state"]["results"]
    replicas = [state for node, state in nodes.items() if node != "client"]
    return op in results and all(op in state["executed"] for state in replicas)


def has_a_replica_alone_in_its_view(run):
    replicas = [shown for node, shown in states_of(run).items() if node != "client"]
    is_bounded = not run.scenario.values["endless"]
    return is_bounded and len({replica["entered"] for replica in replicas}) > 1


FACTS = Facts(
    progress=Progress(
        operation_is_answered, {"traitor": "the client lies, or more than f replicas"}
    ),
    unsafe_after_rolling_restarts=(
        Stall(
            ("agreement", "same_order"),
            "Without “Go on and catch up”, a replica has no disk, and stays faulty "
            "after a restart.",
            lambda run: not run.scenario.values["endless"],
        ),
    ),
    stalls=(
        Stall(
            (), "The bounded version has a last round, and no catch-up.", loss_without("endless")
        ),
        Stall(
            (NEW_REQUEST,),
            "The bounded version has no catch-up for a replica that has asked for "
            "a later view alone.",
            has_a_replica_alone_in_its_view,
        ),
    ),
    counts_quorum=True,
    # n − 1 PrePrepares; n − 1 backups send a Prepare to n − 1 others; n replicas send a Commit to
    # n − 1 others: (n − 1)(1 + n − 1 + n).
    command_cost=(3, lambda n: 2 * n * (n - 1)),
    # n − 1 backups send ViewChange to n − 1 others, and the new primary n − 1 NewViews.
    leader_messages=lambda n: n * (n - 1),
    shows_catch=lambda run: run.commits[0].at > run.sent("NewView")[0].at,
    unreached=(
        Unreached(
            "Replica.on_pre_prepare",
            "self.because(narration.why_ignore_backup(self, message))",
            "A lie changes neither the kind nor the view of a message.",
        ),
        Unreached(
            "Replica.on_prepare",
            "self.because(narration.why_ignore_prepare_of_primary(self, message))",
            "A lie changes neither the kind nor the view of a message.",
        ),
        Unreached(
            "Replica.on_new_view",
            "self.because(narration.why_ignore_new_view_of_backup(self, sender, message))",
            "No lie invents a NewView, and a forwarded one counts as the primary's.",
        ),
        Unreached(
            "Replica.on_new_view",
            "self.because(narration.why_ignore_unproved_new_view(self, message))",
            "Both fields are signed, so no lie changes them.",
        ),
    ),
)
