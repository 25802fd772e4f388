"""Mutations: common implementation mistakes of a protocol, which a parameter turns on."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final, NamedTuple

from protocols.kernel.authoring.fault import AnyFault
from protocols.kernel.authoring.parameter import Parameter

MUTATION: Final = "mutation"  # the parameter's name
NONE: Final = "none"


class Mutation(NamedTuple):
    """A mistake that people make when they implement this protocol.

    `label` names the mistake, `sentence` says why it is tempting or what follows from it, and
    `breaks` lists the properties that it can violate.

    A search for the violation starts from the preset that shows it: with the preset's parameters
    and requests, and as many faults as happen there. Where that is too large for a search, `small`
    is the query of a smaller scenario, and `faults` lists the faults that may happen in it, each as
    often as it is named.

    `needs` is for a mistake that has no effect with some values of the parameters. It gets the
    protocol and says whether the mistake can show, as in `needs=lambda p: p.n % 2 == 0`.
    """

    label: str
    sentence: str
    breaks: tuple[str, ...]
    small: str = ""
    faults: tuple[AnyFault, ...] = ()
    needs: Callable[[Any], bool] | None = None

    def plate(self) -> str:
        """The label of a run with this mutation."""
        return f"Deliberate bug: {self.label}"


def parameter_for(names: tuple[str, ...]) -> Parameter:
    """The parameter that selects one of these mutations; `none` by default."""
    said = "Runs the protocol with a common implementation mistake."
    choices = (NONE, *names)
    return Parameter(
        MUTATION, "Deliberate bug", "choice", NONE, None, None, choices, said, added=True
    )
