"""What the shared tests cannot derive about tendermint."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without
from tests.support.library.served import changes_by_request, honest_states
from tests.support.protocol_facts import Excepted, Facts, Progress, Stall, Unreached


def height_is_decided(run, tick):
    changed = changes_by_request(run, tick)
    return bool(changed) and all(
        len(state["commits"]) >= changed["wanted"] for state in honest_states(run).values()
    )


FACTS = Facts(
    progress=Progress(height_is_decided, {"traitor": "more than f validators lie"}, 40),
    stalls=(
        Stall(
            (), "The bounded version has a last round, and no catch-up.", loss_without("endless")
        ),
        Stall(
            ("progress", "decided", NEW_REQUEST),
            "Late messages can make every view, round or epoch fail up to the last one of the run.",
            lambda run: not run.scenario.values["endless"] and run.world.ended != "horizon",
        ),
    ),
    search_seeds={
        "unlocks-on-nil": Excepted(range(1, 9), "A search with the first seed may miss it.")
    },
    counts_quorum=True,
    # n − 1 Proposals; all n validators send a Prevote and a Precommit to n − 1 others.
    command_cost=(3, lambda n: (n - 1) * (2 * n + 1)),
    # n − 1 validators send a Prevote and a Precommit for nil to n − 1 others.
    leader_messages=lambda n: 2 * (n - 1) ** 2,
    shows_catch=lambda run: run.sent("Proposal")[0].cause.startswith("fired"),
    unreached=(
        Unreached(
            "Validator.on_proposal",
            "if sender == self.proposer(proposal.round):",
            "Another sender, because no lie changes a message's kind or round.",
        ),
    ),
)
