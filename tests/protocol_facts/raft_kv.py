"""What the shared tests cannot derive about raft-kv."""

from protocols.library.raft_kv.rules import Server
from tests.support.campaigns.stalls import quorum_runs
from tests.support.library.served import has_received
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(
        has_received("Written", lambda body: body.value),
        {"wipe": "A leader does not send the entries again that a follower has confirmed."},
        settles_in=80,
    ),
    progress_condition=quorum_runs(Server),
    # A minority may hold elections for ever.
    decision_fields=("log", "commit", "value"),
    counts_quorum=True,
    unreached=(
        Unreached(
            "Server.on_write",
            'elif self.protocol.confirm == "leader":',
            "With this setting, a confirmed write can be lost.",
        ),
        Unreached(
            "Server.on_save_timeout",
            "for index in self.unsaved:",
            "Only a deliberate bug sets this timer.",
        ),
        Unreached(
            "Server.on_read",
            "self.answer_read(sender, read.number, narration.why_read_own_copy(self))",
            "Such a read can return an outdated value.",
        ),
        Unreached(
            "Server.on_read",
            "self.answer_read(sender, read.number, narration.why_read_locally(self))",
            "Such a read can return an outdated value.",
        ),
    ),
)
