"""Byzantine generals: its messages and constants."""

from __future__ import annotations

from protocols.kernel import Message, among
from protocols.services.generals import ATTACK, RETREAT

Path = tuple[str, ...]
"""The generals who passed a value on, the commander first: ("0", "2") is what 2 says 0 ordered."""


class Order(Message, label="{path}: {value}", tint="value"):
    """The commander sends his order to every lieutenant, and the lieutenants report the order.

    The label “Lt 2 said attack” means: the sender reports what Lieutenant 2 has told him.
    """

    path: Path
    value: str = among(ATTACK, RETREAT)
