"""The words for each kind of fault. `python manage.py termsjs` generates the page's from them."""

from __future__ import annotations

from typing import Final, NamedTuple


class FaultName(NamedTuple):
    """`verb` is said of one node, `verbs` of several. `past` is also the fate of a message."""

    noun: str
    nouns: str
    verb: str = ""
    verbs: str = ""
    past: str = ""
    undo: str = ""  # the button that removes it, unless that is “Undo the …”


FAULT_WORDS: Final = {
    "crash": FaultName("crash", "crashes", "crashes", "crash", "crashed"),
    "powerloss": FaultName("power loss", "power losses", "loses power", "lose power", "lost power"),
    "wipe": FaultName(
        "lost disk",
        "lost disks",
        "restarts with an empty disk",
        "restart with an empty disk",
        "restarted with an empty disk",
    ),
    "recover": FaultName("restart", "restarts", "restarts", "restart", "restarted"),
    "pause": FaultName("pause", "pauses", "is paused", "are paused", "paused"),
    "traitor": FaultName("traitor", "traitors", "becomes a traitor", "become traitors"),
    "twin": FaultName(
        "traitor",
        "traitors",
        "becomes a traitor with two copies",
        "become traitors with two copies each",
    ),
    "say": FaultName("lie", "lies"),
    "clock": FaultName("wrong clock", "wrong clocks"),
    "cut": FaultName("partition", "partitions"),
    "hold": FaultName("partition", "partitions"),
    "drop": FaultName("dropped message", "dropped messages", past="dropped", undo="Undo the drop"),
    "copy": FaultName("duplicate", "duplicates", past="duplicated"),
    "delay": FaultName("delay", "delays", past="delayed"),
    "deliver": FaultName("moved message", "moved messages", past="moved to another tick"),
    "lag": FaultName("slow link", "slow links"),
    "fire": FaultName("moved timeout", "moved timeouts"),
    "choose": FaultName("fixed choice", "fixed choices"),
    "link": FaultName("cut link", "cut links"),
    "slowdown": FaultName("network slowdown", "network slowdowns", undo="Undo the slowdown"),
    "truthful": FaultName("repair", "repairs", "stops lying", "stop lying", "stopped lying"),
    "mutation": FaultName("bug", "bugs", undo="Fix the bug"),
    "net": FaultName("uneven network", "uneven networks", undo="Turn off random delays"),
    "loss": FaultName("lossy network", "lossy networks", undo="Turn off random loss"),
    "fifo": FaultName("reordering network", "reordering networks", undo="Keep messages in order"),
}
"""by the keyword in a link; `link` is a cut between two nodes, `slowdown` a lag on several links,
and `truthful` a traitor switched off"""
