"""The row of Raft in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Command, LeaderChange, Row


def _one_command(f: int) -> str:
    return f"n={2 * f + 1}&do=fire:s1.election@2&do=request:s1:submit:command=a@6"


ROW = Row(
    title="Raft",
    node="server",
    fault=Fault.CRASH,
    command=Command(
        query=_one_command,
        proposal="AppendEntries",
        commits=lambda changed: changed.get("commit"),
        pattern="Each follower answers only the leader.",
        own_page="Raft's own page also counts the election and the heartbeats.",
        next_request="submit:command=z",
    ),
    leader=LeaderChange(
        query=lambda f: f"{_one_command(f)}&do=crash:s1@14",
        may_propose=lambda changed: changed.get("role") == "leader",
        pattern="The first server that times out asks all others for votes.",
        own_page="Raft's own page counts one more vote, because there no server has crashed.",
        note="The new leader announces itself with a heartbeat.",
    ),
    catch=Catch(
        "Two servers that time out together can split the vote. The election then starts again.",
        "n=3&do=crash:s1@0&do=fire:s2.election@14&do=fire:s3.election@14",
    ),
)
