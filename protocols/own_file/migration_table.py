"""What has moved since a release stored code in links, drafts and downloads.

Add a row when a change would break such code. migration.py applies the table, and the editor's page
gets it as JSON.
"""

from __future__ import annotations

from typing import Final, TypedDict


class Patch(TypedDict):
    """Replacements in each file whose path has this ending, and whose text `lacks` a name."""

    ending: str
    lacks: str
    replacements: dict[str, str]


class MigrationTable(TypedDict):
    """`modules` and `names` give the new dotted name for an old one.

    The name of a file in library/_shared/ begins with `_shared`.
    """

    modules: dict[str, str]
    names: dict[str, str]
    patches: list[Patch]


def _moved(family: str, *, services: str = "", shared: str = "") -> dict[str, str]:
    old = [
        *(f"protocols.services.{name}" for name in services.split()),
        *(f"_shared.{name}" for name in shared.split()),
    ]
    return {one: f"_shared.{family}.{one.rpartition('.')[2].lstrip('_')}" for one in old}


_MODULES: Final = {
    **_moved(
        "byzantine",
        services="byzantine_replication lagging_replicas",
        shared="finality missed_commits too_few_nodes",
    ),
    **_moved(
        "commit",
        services="atomic_commitment transactions",
        shared="false_votes honest_sites unanimity",
    ),
    **_moved(
        "common",
        services="_instances leader_situation reliable_channels shared_accidents",
        shared="honest_nodes invented_values subjects table_rows",
    ),
    **_moved("election", services="election_result election_ring", shared="false_winners"),
    **_moved(
        "generals", services="generals generals_situation", shared="generals_model timely_delivery"
    ),
    **_moved(
        "mutex",
        services="critical_section entry_labels entry_situation",
        shared="entry_lies entry_requests",
    ),
    **_moved("paxos", services="paxos_acceptors paxos_ballots"),
    **_moved("raft", services="raft_diagram raft_situation", shared="raft_lies raft_quorums"),
    **_moved(
        "storage",
        services="client_updates",
        shared="client_quorum invented_updates lost_updates repeated_updates",
    ),
    **_moved(
        "texts",
        services="shortened_lists side_effect_texts verb_agreement",
        shared="breaker_texts running_nodes",
    ),
    **_moved(
        "workflow",
        services="repeated_orders workflow_diagram workflow_history workflow_messages "
        "workflow_nodes workflow_orders workflow_server workflow_situation workflow_view",
        shared="order_subjects workflow_lies workflow_payments workflow_timeouts",
    ),
}

_NAMES: Final = {
    "protocols.kernel.Moment": "protocols.kernel.NetworkView",
    "protocols.kernel.common.sentences.fitted": "protocols.kernel.as_far_as_fits",
    "protocols.kernel.common.sentences.parts_of": "protocols.kernel.sentence_parts",
    "protocols.services.leader_situation.as_far_as_fits": "protocols.kernel.as_far_as_fits",
}

_KERNEL_IMPORT: Final = "\nfrom protocols.kernel import"
_RAFT_LOG_IMPORT: Final = f"\nfrom protocols.services.raft_log import RaftLog{_KERNEL_IMPORT}"
_PATCHES: Final = [
    Patch(ending=".py", lacks="view.delays", replacements={"view._delays": "view.delays"}),
    Patch(ending=".py", lacks="view.liars", replacements={"view._liars": "view.liars"}),
    Patch(
        ending="storage/client_updates.py",
        lacks="says_template",
        replacements={"self._says": "self.says_template"},
    ),
    # Raft's properties find the servers by this base class.
    Patch(
        ending="services/raft_core.py",
        lacks="RaftLog",
        replacements={
            _KERNEL_IMPORT: _RAFT_LOG_IMPORT,
            "class RaftServer(Node[": "class RaftServer(RaftLog[",
        },
    ),
    Patch(
        ending="services/raft_properties.py",
        lacks="RaftLog",
        replacements={_KERNEL_IMPORT: _RAFT_LOG_IMPORT, "(RaftServer": "(RaftLog"},
    ),
    # The situation of the library's workflow protocols reads these.
    Patch(
        ending="workflow/workflow_server.py",
        lacks="late_tasks",
        replacements={
            "\nTASK_TIMEOUT": "\nIN_A_ROW = 3\nTASK_TIMEOUT",
            "\n    chips = ": "\n    late_tasks = late_attempts = ()\n    chips = ",
        },
    ),
]

TABLE: Final = MigrationTable(modules=_MODULES, names=_NAMES, patches=_PATCHES)
