"""The row of Tendermint in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Command, LeaderChange, Row

ROW = Row(
    title="Tendermint",
    node="validator",
    fault=Fault.TRAITOR,
    command=Command(
        query=lambda f: f"n={3 * f + 1}",
        proposal="Proposal",
        commits=lambda changed: changed.get("decision"),
        pattern="Each validator sends its votes to all other validators.",
        note="Parley sends each vote directly; the paper's gossip costs more messages.",
    ),
    leader=LeaderChange(
        query=lambda f: f"n={3 * f + 1}&do=crash:0@0",
        may_propose=lambda changed: changed.get("round"),
        pattern="All validators vote twice for no value (nil).",
        own_page="Tendermint's own page also counts the next round, which decides.",
    ),
    catch=Catch(
        "After a failed round, the validators wait for a timeout, however fast the network is.",
        "do=crash:0@0",
    ),
)
