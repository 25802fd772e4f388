"""The limits of a history and of its checks, each with its unit."""

from __future__ import annotations

from typing import Final

TEXT_MAX_CHARACTERS: Final = 4_000
"""without what is skipped in a log of Jepsen's"""
LOG_MAX_BYTES: Final = 120_000
"""in UTF-8, with what is skipped; so that it fits the limit for the body of a request"""
OPERATIONS_MAX: Final = 40
CLIENTS_MAX: Final = 10
NAME_MAX_CHARACTERS: Final = 16
"""of a client, a key or a value"""
TIME_MAX: Final = 1_000_000_000
"""in the unit of the history"""
STEPS_MAX: Final = 20_000
"""partial orders that one verdict may try, and its conflict again; each check is NP-complete"""
CASES_MAX: Final = 6
"""cases in the explanation of a contradiction, if reads have several possible writes"""
