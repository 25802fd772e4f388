"""What the shared tests cannot derive about two-generals."""

from tests.support.library.served import have_decided
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(have_decided, settles_in=30, takes_requests=False),
    unreached=(
        Unreached(
            "RandomGeneral.decide_at_dawn",
            "self.decide(HOLD, narration.why_nothing_arrived(self))",
            "Without a loss, both arrive in round 1.",
        ),
    ),
)
