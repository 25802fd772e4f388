"""Logs an exception in a run once, however often clients ask for the same run again."""

from __future__ import annotations

import logging
from collections import OrderedDict
from typing import Final

from protocols import errors, own_slugs
from protocols.operating_system.shell import quoted

logger = logging.getLogger("parley")
NOTED_MAX: Final = 1_000
"""scenarios remembered as noted"""
_noted: OrderedDict[str, None] = OrderedDict()


def forget_logged() -> None:
    """After a protocol's file has changed, the same run may fail for another reason."""
    _noted.clear()


def log_bug(scenario: str, error: BaseException) -> None:
    """Log the traceback and a command line that reproduces it, unless this run was
    logged before. A mistake of a protocol's author is logged as one sentence, without traceback.
    """
    if scenario in _noted:
        return
    _noted[scenario] = None
    if len(_noted) > NOTED_MAX:
        _noted.popitem(last=False)
    if isinstance(error, errors.ProtocolMistake) and scenario.partition("/")[0] in own_slugs():
        logger.error("%s The scenario: %s", error.sentence, scenario)
        return
    command = f"python -m protocols run {quoted(scenario)}"
    if isinstance(error, errors.ProtocolMistake):
        logger.error("%s To see it again: %s", error.sentence, command)
        return
    logger.error("a run broke: %s", command, exc_info=error)
