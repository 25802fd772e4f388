"""What the shared tests cannot derive about casper-ffg."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without
from tests.support.library.served import has_finalised_more, honest_states
from tests.support.protocol_facts import Facts, Progress, Stall


def later_checkpoint_is_final(run, tick):
    epoch = tick // run.scenario.protocol.epoch_ticks + 1
    newest = (
        state["final"][-1] if state["final"] else "g0" for state in honest_states(run).values()
    )
    return all(int(one[1:].split(".")[-1]) > epoch for one in newest)


FACTS = Facts(
    progress=Progress(
        later_checkpoint_is_final,
        {"traitor": "traitors have a third of the stake"},
        takes_requests=False,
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
    bugs_only_involved={
        "only-double-votes": (
            "The traitors break finality anyway. The bug lets them keep their stake."
        ),
    },
    counts_quorum=True,
    # In each of two epochs, a Block and n Votes go to n − 1 others. The second begins at tick 3.
    command_cost=(5, lambda n: 2 * (n + 1) * (n - 1)),
    shows_catch=lambda run: "accountable_safety" in run.violated() and not run.faulty(),
    has_wide_view=True,
)
