"""What the shared tests cannot derive about mysticeti."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without
from tests.support.library.served import has_finalised_more, honest_states
from tests.support.protocol_facts import Facts, Progress, Stall


def order_has_grown(run, tick):
    grown = {one.node for one in run.events if one.at >= tick and "final" in dict(one.state)}
    return grown >= honest_states(run).keys()


FACTS = Facts(
    progress=Progress(
        order_has_grown, {"traitor": "more than f validators lie"}, 40, takes_requests=False
    ),
    goes_on=has_finalised_more,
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
    counts_indirectly="A validator fetches a missing block from others than its author.",
    counts_quorum=True,
    # In each of three rounds, n Blocks go to n − 1 others.
    command_cost=(3, lambda n: 3 * n * (n - 1)),
    shows_catch=lambda run: len(dict(run.commits[0].state)["final"]) > 1,
    has_wide_view=True,
)
