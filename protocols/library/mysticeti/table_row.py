"""The row of Mysticeti in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Command, Row
from .presets import PRESETS

ROW = Row(
    title="Mysticeti",
    node="validator",
    fault=Fault.TRAITOR,
    command=Command(
        query=lambda f: f"n={3 * f + 1}&last_round=3&round_ticks=1",
        proposal="Block",
        commits=lambda changed: changed.get("final"),
        pattern="Each validator sends a block to all others in every round.",
        note="These are three rounds, and each of their blocks can carry commands. In a steady "
        "stream, a third of these messages orders as many blocks as there are validators.",
        stream_share="a third",
        delays_note="The leader's block, its votes and its certificates each take one round. "
        "The other validators' blocks wait one round longer, for the next leader block.",
        delays_remark="for a leader's block",
    ),
    leader=None,
    without_leader="After a timeout, the usual blocks skip the slot of a crashed leader.",
    missed_turn=lambda f: f"n={3 * f + 1}&last_round=4&do=crash:a@0",
    catch=Catch(
        "One undecided slot stops the order, even if later leader blocks are already committed.",
        next(one.query for one in PRESETS if one.name == "indirect-commit"),
    ),
    with_faults=lambda f: f"n={3 * f + 1}&last_round=6",
    strategy="equivocate",
)
