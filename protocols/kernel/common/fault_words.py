from typing import NamedTuple


class FaultWords(NamedTuple):
    noun: str
    nouns: str


N = dict(
    crash="crash",
    powerloss="power loss",
    wipe="lost disk",
    pause="pause",
    traitor="traitor",
    twin="traitor",
    say="lie",
    clock="wrong clock",
    cut="partition",
    hold="partition",
    drop="dropped message",
    copy="duplicate",
    delay="delay",
    deliver="moved message",
    lag="slow link",
    fire="moved timeout",
    choose="fixed choice",
    link="cut link",
    mutation="bug",
    net="uneven network",
    loss="lossy network",
    fifo="reordering network",
)
FAULT_WORDS = {
    k: FaultWords(v, v + ("es" if v[-2:] in ("sh", "ss") else "s")) for k, v in N.items()
}
