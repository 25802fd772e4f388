"""The row of Casper FFG in “Which protocol?”."""

from protocols.kernel import Fault, quantity

from .._shared.common.table_rows import Catch, Caveat, Claim, Command, Row
from .presets import PRESETS


def _faults(f: int) -> Claim:
    n = 3 * f + 1
    return Claim(
        "Traitors",
        "Casper FFG tolerates validators that crash or lie.",
        f"This run has double votes from {f} of {n} validators. The honest validators finalise the "
        "same checkpoints, and the signed votes prove who has lied.",
        f"n={n}&epochs=2" + "".join(f"&do=traitor:v{i}:double_vote" for i in range(n - f, n)),
        remark="can be slashed",
    )


def _nodes(f: int) -> Claim:
    n = 3 * f + 1
    stakes = "-".join(map(str, [32 * (n - 1), *[32] * (n - 1)]))
    return Claim(
        str(n),
        f"Casper FFG counts stake: with equal stakes, {f} of {n} validators may lie.",
        "More than two thirds of the stake must be honest. In this run only one validator is a "
        "silent traitor, but it has half of the stake, and no checkpoint is finalised.",
        f"stakes={stakes}&epochs=3&do=traitor:v0:silent",
        remark="with equal stakes",
    )


def _progress(f: int) -> Claim:
    """The last honest validator gets the first block late, and the traitors' votes early.

    Slow links to the traitors stand for their choice to ignore those votes for an epoch.
    """
    n = 3 * f + 1
    traitors = range(2 * f + 1, n)
    faults = [
        f"delay:v0~v{2 * f}.Block:1",
        f"lag:{_ids(traitors)}~{_ids(range(2 * f))}:4:Vote",
        f"lag:{_ids(range(f))}~{_ids(traitors)}:4:Vote",
        *(f"traitor:v{i}:person" for i in traitors),
    ]
    return Claim(
        "Eventually bounded delays",
        "Casper FFG does not guarantee finality, even when messages arrive in time.",
        "The paper proves only that finality stays possible. In this run one block is late, and "
        f"then only the links of {quantity(f, 'traitor')} among {n} validators are slow. Nothing "
        "is final after ten epochs, and nobody can be slashed.",
        f"n={n}&epochs=10" + "".join(f"&do={one}" for one in faults),
        remark="and no traitor that delays votes",
        stressed="remark",
    )


def _ids(numbers: range) -> str:
    return ",".join(f"v{i}" for i in numbers)


ROW = Row(
    title="Casper FFG",
    node="validator",
    fault=Fault.TRAITOR,
    command=Command(
        query=lambda f: f"n={3 * f + 1}&epochs=2&epoch_ticks=3",
        proposal="Block",
        commits=lambda changed: changed.get("final"),
        pattern="Each validator sends its votes to all other validators.",
        note="These are two epochs with one block each, as in Parley's model. In a steady stream, "
        "each checkpoint costs half of these messages.",
        stream_share="half",
        delays_note="The votes of one epoch justify the block, and those of the next finalise it. "
        "The clock sets this time: an epoch lasts three delays here, but 32 slots in Ethereum.",
        delays_remark="two epochs",
    ),
    leader=None,
    without_leader="If a proposer has crashed, the validators vote for the last block again.",
    missed_turn=lambda f: f"n={3 * f + 1}&epochs=3&do=crash:v1@0",
    catch=Catch(
        "With the inactivity leak, both sides of a long partition finalise conflicting "
        "checkpoints, and nobody can be slashed.",
        next(one.query for one in PRESETS if one.name == "leak-partition"),
    ),
    with_faults=lambda f: f"n={3 * f + 1}&epochs=5&epoch_ticks=12",
    claims={"faults": _faults, "nodes": _nodes, "progress": _progress},
    caveats={
        "safety": Caveat(
            "without the leak",
            "With the inactivity leak, a long partition can finalise conflicting checkpoints.",
        )
    },
)
