"""The limit of open files. Every connection is one, and usual soft limits are 256 or 1,024."""

from __future__ import annotations

import logging
from typing import Final

from protocols.operating_system.process_limits import raise_open_files_limit

logger = logging.getLogger("parley.server")
NEEDED_FILES: Final = 4_096
"""for 1,000 students with two WebSockets each, and the connections of those who arrive"""
SPARE_FILES: Final = 128
"""for the database, static files and refusals; at most a quarter of the limit"""
BATCHED_CONNECTIONS: Final = 3_000
"""on Windows, which sets no limit, but where each connection slows every turn of the event loop"""


def connections_max() -> int:
    """Raise the limit, and return how many connections fit. Logs a warning if it is too low for a
    large class.
    """
    soft = raise_open_files_limit()
    if soft is None:
        return BATCHED_CONNECTIONS
    if soft < NEEDED_FILES:
        logger.warning(
            "This process may open only %d files, so part of a large class may fail to connect. "
            "Raise the hard limit to %d or more "
            "(ulimit -Hn, LimitNOFILE in systemd, --ulimit nofile in Docker).",
            soft,
            NEEDED_FILES,
        )
    return soft - min(SPARE_FILES, soft // 4)
