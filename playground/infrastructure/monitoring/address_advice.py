"""What to set when requests show that the settings do not fit the address that people open.

The sentences hold nothing from a request: any stranger can cause them.
"""

from __future__ import annotations

import logging
from functools import cache
from typing import Final

logger = logging.getLogger("parley.advice")

SET_ADDRESS: Final = (
    "Behind a tunnel or a proxy on the same computer, start Parley with "
    "“parley serve --public ADDRESS”, where ADDRESS is what people open, such as "
    "https://parley.example. In all other cases set PARLEY_BASE_URL to that address. Behind a "
    "proxy, also set PARLEY_PROXY to the proxy's IP address; PARLEY_HOSTS alone is not enough."
)
TRUST_PROXY: Final = (
    "Set PARLEY_PROXY to the proxy's IP address, and let the proxy send “X-Forwarded-Proto: https” "
    "(with compose.yaml, set PARLEY_SCHEME=https). For a tunnel or a proxy on the same computer, "
    "“parley serve --public ADDRESS” replaces these settings."
)


@cache
def advise_once(problem: str, remedy: str) -> None:
    """Log a warning, the first time in this process. Both texts must be constants."""
    logger.warning("%s %s", problem, remedy)
