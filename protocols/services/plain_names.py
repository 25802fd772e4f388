"""Names from the code of a service, such as its activities and events, as words for the page."""

from __future__ import annotations

import re
from functools import lru_cache


@lru_cache(256)
def plain_name(name: str) -> str:
    """“ShipOrder” becomes “Ship order”, and “UserCreated ann” becomes “User created: ann”."""
    identifier, _, argument = name.partition(" ")
    words = re.sub(r"(?<=[a-z])[A-Z](?=[a-z])", lambda found: f" {found[0].lower()}", identifier)
    if words == identifier:
        return name
    return f"{words}: {argument}" if argument else words
