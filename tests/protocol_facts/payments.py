"""What the shared tests cannot derive about payments."""

from tests.support.library.served import is_told
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(is_told("succeeded"), settles_in=70),
    gives_up_in=("result", "told"),
    premise_runs={
        "failover=naive&attempts=1&do=drop:gateway~p1.Charge&do=drop:gateway~p2.Charge": (
            "No preset has a payment that fails."
        )
    },
    unreached=(
        Unreached(
            "Gateway.on_pay",
            "if key != pay.key:",
            "A numbered payment, which needs a run without keys or a deleted key.",
        ),
        Unreached(
            "Gateway.payment_for",
            "if self.protocol.keys and (known or key not in self.book):",
            "A numbered payment, which needs a run without keys or a deleted key.",
        ),
        Unreached(
            "Gateway.record_status",
            "if self.book.get(key) in ENDED:",
            "Only a wrong rule ends a payment twice, and a property reports it.",
        ),
    ),
)
