"""What the shared tests cannot derive about orders."""

from tests.support.library.served import is_told
from tests.support.protocol_facts import Facts, Progress, Unreached

FACTS = Facts(
    progress=Progress(is_told("confirmed"), settles_in=50),
    gives_up_in=("status", "step", "told"),
    unreached=(
        Unreached(
            "Product.take_from_stock",
            "if self.protocol.compensation:",
            "Without compensation, nothing is guaranteed.",
        ),
    ),
)
