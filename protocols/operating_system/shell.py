"""What differs between the shells and terminals of Windows and those of other systems."""

from __future__ import annotations

import ctypes
import errno
import io
import re
import shlex
import sys
from collections.abc import Iterable
from glob import glob
from typing import Final

PLAIN_ON_WINDOWS: Final = re.compile(r"[\w.:/\\=+-]+")
STD_OUTPUT_HANDLE: Final = -11
ENABLE_VIRTUAL_TERMINAL_PROCESSING: Final = 4


def is_windows() -> bool:
    return sys.platform == "win32"


def quoted(word: str) -> str:
    """One argument of a command to copy. cmd.exe knows only double quotes."""
    if not is_windows():
        return shlex.quote(word)
    if PLAIN_ON_WINDOWS.fullmatch(word):
        return word
    # A backslash before a quote would escape it.
    return '"' + re.sub(r'(\\+)(?="|$)', r"\1\1", word).replace('"', '""') + '"'


def command_line(words: Iterable[str]) -> str:
    return " ".join(map(quoted, words))


def variable_prefix(name: str, value: str) -> str:
    """Sets a variable for the command after it. On Windows the form is PowerShell's."""
    return f"$env:{name}='{value}'; " if is_windows() else f"{name}={value} "


def python_program() -> str:
    """Starts this Python again. On Windows, a launcher may have replaced the typed name."""
    return sys.executable if is_windows() else sys.orig_argv[0]


def expanded(names: list[str]) -> list[str]:
    """The files that `*.md` stands for: the shells of Windows leave that to the program."""
    if not is_windows():
        return names
    found = (sorted(glob(name.replace("[", "[[]"))) or [name] for name in names)  # noqa: PTH207 (a pattern may be absolute)
    return [file for files in found for file in files]


def is_closed_pipe(error: OSError) -> bool:
    """Whether a write failed because nobody reads on, as after `| head`."""
    # Windows has the same number for a name that it forbids.
    as_on_windows = is_windows() and error.errno == errno.EINVAL and error.filename is None
    return as_on_windows or isinstance(error, BrokenPipeError)


def tolerate_code_page() -> None:
    """Windows encodes redirected output in a code page, which lacks most characters."""
    if is_windows() and isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="replace")


def enable_colours() -> bool:
    """Whether standard output now shows colours. A console of Windows does so only on request."""
    has_colours = sys.stdout.isatty()
    if sys.platform == "win32":
        system, mode = ctypes.windll.kernel32, ctypes.c_ulong()
        console = system.GetStdHandle(STD_OUTPUT_HANDLE)
        has_colours = bool(
            has_colours
            and system.GetConsoleMode(console, ctypes.byref(mode))
            and system.SetConsoleMode(console, mode.value | ENABLE_VIRTUAL_TERMINAL_PROCESSING)
        )
    return has_colours
