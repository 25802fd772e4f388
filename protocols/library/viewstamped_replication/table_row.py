"""The row of Viewstamped Replication in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Command, LeaderChange, Row
from .presets import PRESETS


def _one_command(f: int) -> str:
    return f"n={2 * f + 1}&do=request:c1:submit:operation=a@0"


ROW = Row(
    title="Viewstamped Replication",
    node="replica",
    fault=Fault.CRASH,
    command=Command(
        query=_one_command,
        proposal="Prepare",
        commits=lambda changed: changed.get("executed"),
        pattern="Each backup answers only the primary.",
        own_page="Its own page also counts the client's Request, the Reply and the later Commits.",
    ),
    leader=LeaderChange(
        query=lambda f: f"{_one_command(f)}&until=60&do=crash:r0@8",
        may_propose=lambda changed: changed.get("status") == "normal",
        announcement="StartView",
        pattern="Every backup tells all replicas, then sends its log to one.",
    ),
    heartbeats=("Commit",),
    catch=Catch(
        "The log is only in memory. If a majority crashes at once, the service stops for good.",
        next(one.query for one in PRESETS if one.name == "majority-restarts"),
    ),
)
