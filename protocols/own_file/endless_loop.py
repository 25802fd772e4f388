"""The exception with which a watchdog stops a person's own code."""

from __future__ import annotations

from typing import Final

from protocols.kernel.common.errors import Interrupted

CALL_MAX_SECONDS: Final = 2


class EndlessLoop(Interrupted):
    """One call of a handler or a property, or the file's import, has taken too long."""

    def __init__(self, seconds: float = CALL_MAX_SECONDS) -> None:
        super().__init__(
            f"This code was stopped after more than {seconds} seconds. Look for an "
            "endless loop. To wait, call `self.set_timer`, not `time.sleep`."
        )
