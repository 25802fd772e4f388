"""The warning that a run starts from a given state, which no run of the protocol need reach."""

from __future__ import annotations

from typing import NamedTuple

from protocols.kernel.authoring.given_state import state_texts
from protocols.kernel.authoring.protocol import Protocol


class StateWarning(NamedTuple):
    """`reason`: why the state is unreachable, where the protocol can tell.

    `usual`: the parameters of the usual initial state, as a link writes them; empty if there is
    none.
    """

    reason: str
    usual: str

    @property
    def headline(self) -> str:
        """Short enough to follow the sentence of a violation."""
        return f"The given state {'is' if self.reason else 'may be'} unreachable."

    @property
    def proof(self) -> str:
        """The reason as it stands apart from the headline; empty if there is none."""
        return self.reason and f"No run reaches the given state. {self.reason}"

    def __str__(self) -> str:
        detail = self.reason or "If a property is violated, the state may be the cause."
        return f"{self.headline} {detail}"


def state_warning(protocol: Protocol) -> StateWarning | None:
    """None if the run starts from a proper initial state."""
    values = {one.name: getattr(protocol, one.name) for one in protocol.parameters}
    for one, text in state_texts(protocol.parameters, values):
        reason = str((text.unreachable and text.unreachable(protocol)) or "")
        is_default = values[one.name] == one.default
        if reason or not (text.always_reachable or is_default):
            # Named states keep the number of nodes, so that the interventions still fit.
            nodes = f"&{text.nodes}={values[text.nodes]}" if text.nodes and one.choices else ""
            return StateWarning(reason, "" if is_default else f"{one.name}={one.default}{nodes}")
    return None
