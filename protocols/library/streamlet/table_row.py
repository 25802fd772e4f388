"""The row of Streamlet in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Caveat, Command, Row

ROW = Row(
    title="Streamlet",
    node="validator",
    fault=Fault.TRAITOR,
    command=Command(
        query=lambda f: f"n={3 * f + 1}&epochs=2&epoch_ticks=2",
        proposal="Propose",
        commits=lambda changed: changed.get("final"),
        pattern="Each validator sends its votes to all other validators.",
        note="These are two epochs. In a steady stream, each block costs half of these messages. "
        "In the paper, validators also echo every message, so each epoch costs about n³.",
        stream_share="half",
        delays_note="Three adjacent notarised blocks from consecutive epochs make the middle one "
        "final. Here, genesis is the first of the three, so two epochs are enough. An epoch "
        "lasts two delays here; a faster network does not shorten it.",
        delays_remark="two epochs",
    ),
    leader=None,
    without_leader="A crashed leader's epoch stays empty, and the clock starts the next one.",
    missed_turn=lambda f: f"n={3 * f + 1}&epochs=4&do=crash:v0@0",
    catch=Catch(
        "After an epoch without a block, nothing new is final until three leaders in a row have "
        "had their blocks notarised.",
        "epochs=4&do=crash:v0@0",
    ),
    with_faults=lambda f: f"n={3 * f + 1}&epochs=6&epoch_ticks=12",
    strategy="equivocate",
    caveats={
        "progress": Caveat(
            "and honest leaders in a row",
            "Against traitors, the proof also needs five honest leaders in a row, and the echo of "
            "all messages. Parley has fixed turns and no echo.",
        )
    },
)
