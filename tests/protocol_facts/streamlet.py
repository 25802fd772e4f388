"""What the shared tests cannot derive about streamlet."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without
from tests.support.library.served import has_finalised_more, honest_states
from tests.support.protocol_facts import Facts, Progress, Stall


def later_block_is_final(run, tick):
    epoch = tick // run.scenario.protocol.epoch_ticks
    finals = [state["final"] for state in honest_states(run).values()]
    return bool(finals) and all(final and int(final[-1][:-1]) > epoch for final in finals)


def has_epochs_shorter_than_a_round_trip(run):
    return run.scenario.protocol.epoch_ticks < 2 * run.scenario.network.hi


FACTS = Facts(
    progress=Progress(
        later_block_is_final, {"traitor": "too few leaders are honest"}, 40, takes_requests=False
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
        Stall(
            ("progress", NEW_REQUEST),
            "A proposal and its votes must arrive within one epoch.",
            has_epochs_shorter_than_a_round_trip,
        ),
    ),
    counts_quorum=True,
    # In each of two epochs, the leader's proposal and n − 1 Votes go to n − 1 others.
    command_cost=(4, lambda n: 2 * n * (n - 1)),
    shows_catch=lambda run: run.commits[0].at > run.sent("Propose")[2 * 3].at,
    has_wide_view=True,
)
