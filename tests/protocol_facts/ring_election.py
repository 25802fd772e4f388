"""What the shared tests cannot derive about ring-election."""

from tests.support.library.served import has_elected
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(has_elected, settles_in=50),
    unreached=(
        Unreached(
            "Member.on_election",
            "if not self.accepts(sender):",
            "Another sender, because no node is skipped without a crash or a late Ack.",
        ),
        Unreached(
            "Member.on_elected",
            "if not self.accepts(sender):",
            "Another sender, because no node is skipped without a crash or a late Ack.",
        ),
    ),
)
