"""The row of HotStuff in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Claim, Command, LeaderChange, Row


def _every_fourth_crashed(n: int, f: int) -> str:
    """The worst places for f crashes: they leave the shortest rows of working leaders."""
    return f"n={n}&views=14" + "".join(f"&do=crash:{4 * i}@0" for i in range(f))


def _progress(f: int) -> Claim:
    return Claim(
        "Eventually bounded delays",
        "Chained HotStuff with rotating leaders also needs 4 working leaders in a row.",
        "That holds if votes go to the next leader. The paper's basic version needs only one. In "
        f"this chained run all messages arrive in time, but with {f} of {3 * f + 1} replicas down, "
        "no block is executed.",
        _every_fourth_crashed(3 * f + 1, f),
        remark="chained: 4 live leaders in a row",
        stressed="remark",
    )


ROW = Row(
    title="HotStuff",
    node="replica",
    fault=Fault.TRAITOR,
    command=Command(
        query=lambda f: f"n={3 * f + 1}&endless=1&until=12",
        proposal="Proposal",
        commits=lambda changed: changed.get("executed"),
        pattern="Each replica sends its vote only to the next leader.",
        note="Empty blocks follow the command here. In a steady stream, each command costs a third "
        "of these messages.",
        own_page="HotStuff's own page counts one view.",
        stream_share="a third",
        delays_note="The command's block and two empty blocks each need a round trip.",
    ),
    leader=LeaderChange(
        query=lambda f: f"n={3 * f + 1}&do=crash:1@0",
        may_propose=lambda changed: changed.get("led"),
        pattern="Each replica tells only the next leader.",
        note="Keeping the replicas in one view is not counted. In chained HotStuff with rotating "
        "leaders, a commit then needs several working leaders in a row.",
    ),
    catch=Catch(
        "Chained HotStuff with rotating leaders can stall after f crashes if votes go to the next "
        "leader. The paper's basic version does not stall.",
        _every_fourth_crashed(4, 1),
    ),
    claims={"progress": _progress},
)
