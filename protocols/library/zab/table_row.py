"""The row of Zab in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Command, LeaderChange, Row
from .presets import PRESETS


def _one_command(f: int) -> str:
    return f"n={2 * f + 1}&start=running&do=request:z1:submit:value=a@1"


ROW = Row(
    title="Zab",
    node="server",
    fault=Fault.CRASH,
    command=Command(
        query=_one_command,
        proposal="Propose",
        commits=lambda changed: changed.get("committed"),
        pattern="Each follower answers only the leader.",
        own_page="Zab's own page also counts the later Commits.",
        next_request="submit:value=z",
    ),
    leader=LeaderChange(
        query=lambda f: f"{_one_command(f)}&until=60&do=crash:z1@8",
        may_propose=lambda changed: changed.get("phase") == "broadcast" and "acked" in changed,
        announcement="CommitLeader",
        pattern="All servers vote, then the winner synchronises each follower.",
        note="The Votes are ZooKeeper's election, which the paper leaves open.",
        own_page="Zab's own page counts the rest with no server down.",
    ),
    heartbeats=("Ping", "Pong"),
    catch=Catch(
        "A follower answers reads by itself, so a read can miss a committed write.",
        next(one.query for one in PRESETS if one.name == "stale-read"),
    ),
)
