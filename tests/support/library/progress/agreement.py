"""The algorithms that decide once among generals, by broadcast, or with coins."""

from protocols import Run
from tests.support.library.progress import Progress

NO_RESENDING = "the algorithm assumes reliable channels and sends no message again"
TOO_MANY = "more than f nodes may fail, and a restarted node has forgotten its votes"
STOPPED_BY = {"drop": NO_RESENDING, "cut": NO_RESENDING, "crash": TOO_MANY, "traitor": TOO_MANY}


def values_of(run: Run, field: str) -> dict:
    """Of the nodes that have neither crashed nor lied."""
    faulty = {one.node for one in run.events if one.kind in ("node-crashed", "node-turned")}
    nodes = run.report()["nodes"].items()
    return {node: one["state"][field] for node, one in nodes if node not in faulty}


def have_decided(run: Run, _tick: int) -> bool:
    return None not in values_of(run, "decision").values()


def have_delivered(run: Run, _tick: int) -> bool:
    """With a faulty sender, it is enough that no node delivers."""
    delivered = values_of(run, "delivered")
    return all(delivered.values()) or ("0" not in delivered and not any(delivered.values()))


PROGRESS = {
    "byzantine-generals": Progress(have_decided, settles_in=30, takes_requests=False),
    "signed-generals": Progress(have_decided, settles_in=30, takes_requests=False),
    "two-generals": Progress(have_decided, settles_in=30, takes_requests=False),
    "reliable-broadcast": Progress(have_delivered, STOPPED_BY, settles_in=35, takes_requests=False),
    "flooding-consensus": Progress(have_decided, settles_in=30, takes_requests=False),
    "ben-or": Progress(have_decided, STOPPED_BY, settles_in=50, takes_requests=False),
}
