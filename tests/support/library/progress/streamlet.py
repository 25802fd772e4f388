"""Streamlet."""

from tests.support.library.progress import Progress
from tests.support.library.progress.byzantine_consensus import states


def later_block_is_final(run, tick):
    epoch = tick // run.scenario.protocol.epoch_ticks
    finals = [state["final"] for state in states(run).values()]
    return bool(finals) and all(final and int(final[-1][:-1]) > epoch for final in finals)


PROGRESS = {
    "streamlet": Progress(
        later_block_is_final, {"traitor": "too few leaders are honest"}, 40, takes_requests=False
    )
}
