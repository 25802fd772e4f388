"""What the page shows of a finished run: the statuses of a node, and the headline."""

from itertools import groupby

from protocols import Run


def _statuses(run: Run, node: str) -> list[dict]:
    found = (run.beside(i).get("status") for i, e in enumerate(run.events) if e.node == node)
    return [one for one in found if one]


def statuses(run: Run, node: str, key: str = "name") -> list[str]:
    """One part of each status that the node has had, without direct repetitions."""
    return [value for value, _ in groupby(one[key] for one in _statuses(run, node))]


def status_names(run: Run, node: str) -> list[str]:
    """The names of the node's statuses; a name in brackets is drawn as a bar."""
    names = (f"[{one['name']}]" if one["lasts"] else one["name"] for one in _statuses(run, node))
    return [name for name, _ in groupby(names)]


def head_texts(run: Run, node: str) -> list[str]:
    """Each status as the node's head shows it: “name, detail”."""
    return [f"{one['name']}, {one['detail']}".removesuffix(", ") for one in _statuses(run, node)]


def headline(run: Run) -> str:
    """The sentence about the run's result."""
    return run.report()["result"]["text"]
