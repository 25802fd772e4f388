"""The row of Multi-Paxos in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Command, LeaderChange, Row
from .presets import PRESETS


def _two_commands(f: int) -> str:
    """The first command establishes the leader."""
    return f"n={2 * f + 1}&t=12&do=request:r1:submit:command=a@0&do=request:r1:submit:command=b@7"


ROW = Row(
    title="Multi-Paxos",
    node="replica",
    fault=Fault.CRASH,
    command=Command(
        query=lambda f: f"{_two_commands(f)}&until=12",
        proposal="Accept",
        commits=lambda changed: changed.get("executed"),
        pattern="Each replica answers only the leader.",
        own_page="Its own page also counts phase 1, which a leader runs once, and the later "
        "Commits.",
        next_request="submit:command=z",
    ),
    leader=LeaderChange(
        query=lambda f: f"{_two_commands(f)}&until=60&do=crash:r1@12",
        may_propose=lambda changed: changed.get("phase") == "leading",
        pattern="The first replica that times out runs phase 1 with all others.",
        note="The random timeout is Parley's choice: the paper prescribes no election.",
    ),
    heartbeats=("Heartbeat",),
    catch=Catch(
        "A crashed leader can leave a gap in the log. Later commands wait until the next leader "
        "fills the gap.",
        next(one.query for one in PRESETS if one.name == "hole"),
    ),
)
