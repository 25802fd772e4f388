"""Says what a search has found or proven."""

from __future__ import annotations

from protocols.kernel.common.wording import quantity
from protocols.search.find import Finding


def said(one: Finding) -> str:
    """The verdict in a sentence that claims no more than is known; never that a protocol is
    correct.
    """
    if one.found:
        # The explanation lists the faults, also those of timing, which `found.faults` leaves out.
        size = quantity(one.found.steps, "step")
        return f"Counterexample found: {size}.{' No smaller one exists.' if one.minimal else ''}"
    if one.verdict == "none":
        return "No counterexample exists within these bounds: the search tried every run."
    number, _, rest = one.bound.partition(" ")
    bound = f"{int(number):,} {rest}" if number.isdecimal() else one.bound
    where = "when its time was up" if one.bound == "time" else f"at {bound}"
    proven = f" None exists with fewer than {quantity(one.clean, 'fault')}." if one.clean else ""
    if one.timeouts == 0:
        proven = " None exists in which no timer fires."
    elif one.timeouts is not None:
        proven = f" None exists with at most {quantity(one.timeouts, 'timeout')}."
    return f"No counterexample found; the search stopped {where}.{proven}"
