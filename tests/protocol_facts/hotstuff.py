"""What the shared tests cannot derive about hotstuff."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without
from tests.support.library.served import changes_by_request, honest_states
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def command_is_executed(run, tick):
    changed = changes_by_request(run, tick)
    return bool(changed) and all(
        sum(block[-1] == command for block in state["executed"]) >= times
        for state in honest_states(run).values()
        for command, times in changed["requested"]
    )


def has_too_few_leaders_in_a_row(run):
    """Three leaders propose a three-chain. A fourth may have to collect votes, or to extend it."""
    replicas, values = [*run.scenario.protocol.places], run.scenario.values
    turns = "".join("-" if node in run.world.down else "+" for node in replicas * 2)
    needs_fourth = values["votes"] == "next" or values["rule"] == "strict"
    return run.world.down and "+" * (3 + needs_fourth) not in turns


FACTS = Facts(
    progress=Progress(
        command_is_executed,
        {"traitor": "more than f replicas lie"},
    ),
    stalls=(
        Stall(
            (NEW_REQUEST,),
            "A commit needs several working leaders in a row, and the replicas lead in turn.",
            has_too_few_leaders_in_a_row,
        ),
        Stall(
            (), "The bounded version has a last round, and no catch-up.", loss_without("endless")
        ),
        Stall(
            ("progress", "decided", NEW_REQUEST),
            "Late messages can make every view, round or epoch fail up to the last one of the run.",
            lambda run: not run.scenario.values["endless"] and run.world.ended != "horizon",
        ),
    ),
    actions_without_effect={"steady": "The hint says that the change makes no difference."},
    counts_quorum=True,
    # Three views must be certified. Each has n − 1 Proposals and n − 1 Votes, because the next
    # leader does not send its own vote, and takes a round trip.
    command_cost=(6, lambda n: 3 * 2 * (n - 1)),
    # Each working replica but the next leader sends it a NewView.
    leader_messages=lambda n: n - 2,
    shows_catch=lambda run: len(run.faulty()) == 1 and not run.commits,
    has_wide_view=True,
    unreached=(
        Unreached(
            "Replica.execute",
            "new = [one for one in new if one not in self.executed]",
            "Committed chains do not conflict (Total order).",
        ),
    ),
)
