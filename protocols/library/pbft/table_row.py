"""The row of PBFT in “Which protocol?”."""

from protocols.kernel import Fault

from .._shared.common.table_rows import Catch, Command, LeaderChange, Row

ROW = Row(
    title="PBFT",
    node="replica",
    fault=Fault.TRAITOR,
    command=Command(
        query=lambda f: f"f={f}",
        proposal="PrePrepare",
        commits=lambda changed: changed.get("executed"),
        pattern="Each replica sends its votes to all other replicas.",
        own_page="PBFT's own page also counts the client's Request and each replica's Reply.",
    ),
    leader=LeaderChange(
        query=lambda f: f"f={f}&do=crash:0@0",
        may_propose=lambda changed: changed.get("entered"),
        announcement="NewView",
        pattern="Every backup tells all replicas.",
        note="These messages are large, because they carry the proofs of earlier votes.",
    ),
    catch=Catch(
        "A lying primary can stop all commands until the backups time out and replace it.",
        "do=traitor:0:equivocate",
    ),
)
