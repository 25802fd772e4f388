"""Writes the result of a command. A full disk or Ctrl+C leaves the old file, never half a file."""

from __future__ import annotations

import errno
import io
import os
import sys
from pathlib import Path
from shutil import copymode
from typing import Final

from protocols import Refused
from protocols.operating_system.shell import is_closed_pipe, is_windows

STANDARD_OUTPUT: Final = "-"


def check_writable(output: str) -> None:
    """Raises the Refused that `write_output` would raise only after the work."""
    if output == STANDARD_OUTPUT:
        return
    path = Path(output)
    try:
        path.parent.stat()
        if path.is_dir():
            raise _refusal(output, os.strerror(errno.EISDIR))
        if not os.access(path if path.exists() else path.parent, os.W_OK):
            raise _refusal(output, os.strerror(errno.EACCES))
    except OSError as error:
        raise _refusal(output, error.strerror) from error


def write_output(content: bytes, output: str) -> None:
    """Replaces the file, or writes to standard output. Raises Refused if the system cannot."""
    check_writable(output)
    try:
        if output == STANDARD_OUTPUT:
            sys.stdout.buffer.write(content)
            sys.stdout.flush()
        elif _is_replaceable(path := Path(output)):
            _replace(path.resolve(), content)
        else:
            path.write_bytes(content)
    except PermissionError as error:
        hint = "If another program has the file open, close it there." if is_windows() else ""
        raise _refusal(output, error.strerror, hint) from error
    except OSError as error:
        if not is_closed_pipe(error):
            raise _refusal(output, error.strerror) from error
        sys.stdout = io.StringIO()  # otherwise Python flushes again when it exits, and complains


def _is_replaceable(path: Path) -> bool:
    """Not a pipe, a device such as /dev/stdout, or a file in a folder that takes no new file."""
    is_plain = path.is_file() or not os.path.lexists(path)
    return (
        is_plain and not path.is_relative_to("/dev") and os.access(path.resolve().parent, os.W_OK)
    )


def _replace(path: Path, content: bytes) -> None:
    draft = path.with_name(f".parley-{os.urandom(8).hex()}")
    try:
        draft.write_bytes(content)
        if path.exists():
            copymode(path, draft)
        draft.replace(path)
    finally:
        draft.unlink(missing_ok=True)


def _refusal(output: str, reason: str | None, hint: str = "") -> Refused:
    return Refused(f"Cannot write “{output}”: {reason}.", hint)
