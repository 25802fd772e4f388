"""What the shared tests cannot derive about peterson-ring."""

from tests.support.library.served import has_elected
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(has_elected, settles_in=70),
    unreached=(
        Unreached(
            "Member.on_number", "if self.mode == RESTARTED:", "The protocol tolerates no crash."
        ),
        Unreached(
            "Member.on_number",
            "elif not self.accepts(sender):",
            "Another sender, because no node is skipped without a crash or a late Ack.",
        ),
        Unreached(
            "Member.on_elected",
            "if not self.accepts(sender):",
            "Another sender, because no node is skipped without a crash or a late Ack.",
        ),
    ),
)
