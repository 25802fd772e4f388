"""What the page shows of a finished run: the statuses of a node, and the headline."""

from itertools import groupby

from protocols import Run


def statuses(run: Run, node: str, key: str = "name") -> list[str]:
    """One part of each status that the node has had, without direct repetitions."""
    found = (run.beside(i).get("status") for i, e in enumerate(run.events) if e.node == node)
    return [value for value, _ in groupby(one[key] for one in found if one)]


def headline(run: Run) -> str:
    """The sentence about the run's result."""
    return run.report()["result"]["text"]
