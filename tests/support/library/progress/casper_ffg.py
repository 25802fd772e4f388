"""Casper FFG."""

from tests.support.library.progress import Progress
from tests.support.library.progress.byzantine_consensus import states


def later_checkpoint_is_final(run, tick):
    epoch = tick // run.scenario.protocol.epoch_ticks + 1
    newest = (state["final"][-1] if state["final"] else "g0" for state in states(run).values())
    return all(int(one[1:].split(".")[-1]) > epoch for one in newest)


PROGRESS = {
    "casper-ffg": Progress(
        later_checkpoint_is_final,
        {"traitor": "traitors have a third of the stake"},
        takes_requests=False,
    )
}
