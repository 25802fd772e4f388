"""Mysticeti."""

from tests.support.library.progress import Progress
from tests.support.library.progress.byzantine_consensus import states


def order_has_grown(run, tick):
    grown = {one.node for one in run.events if one.at >= tick and "final" in dict(one.state)}
    return grown >= states(run).keys()


PROGRESS = {
    "mysticeti": Progress(
        order_has_grown, {"traitor": "more than f validators lie"}, 40, takes_requests=False
    ),
}
