"""The command line's part in a person's own file: `new NAME`, and a file in place of a slug."""

from __future__ import annotations

import re
import sys
from pathlib import Path

import protocols
from protocols.kernel.common.source_modules import slug_of
from protocols.operating_system.shell import quoted
from protocols.own_file.loading import NOT_HELPERS, names_file, names_folder, use_file
from protocols.own_file.packages import has_package
from protocols.own_file.template import new_files


def with_file_loaded(plain: list[str], *, needs_protocol: bool) -> list[str]:
    """Loads the file among the arguments, and returns the others. Warnings go to standard error.

    If the command needs a protocol and they name none, the file's first slug is added.
    Raises Refused for a missing file or several files, and ProtocolMistake.
    """
    files = _files_among(plain)
    if not files:
        for word in plain:
            if names_folder(word) and has_package(Path(word)):
                said = f"“{word}” is the library's protocol. For the folder, write ./{word}"
                sys.stderr.write(f"Warning: {said}\n")
        return plain
    if len(files) > 1:
        raise protocols.Refused(f"“{files[1]}” is a second file.", "Give only the protocol's file.")
    slug = use_file(files[0])
    sys.stderr.writelines(f"Warning: {one.sentence}\n" for one in protocols.own_warnings())
    rest = [word for word in plain if word not in files]
    only_values = all(re.match(r"[^\W\d]\w*=", word) for word in rest)
    return [slug, *rest] if needs_protocol and only_values else rest


def _files_among(plain: list[str]) -> list[str]:
    """A folder counts only without a file, because a slug may stand beside that."""
    return [*filter(names_file, plain)] or [*filter(_means_folder, plain)]


def _means_folder(word: str) -> bool:
    """`raft` is the library's protocol, `./raft` the folder, and `raft/` the folder if it can."""
    if not names_folder(word):
        return False
    if not re.fullmatch(r"[\w-]+/?", word):
        return True
    is_slug = not word.endswith("/") and slug_of(word) in protocols.catalogue()
    return not is_slug and has_package(Path(word))


def create_files(name: str) -> list[Path]:
    """Writes a protocol and its test, and returns their paths. `name` may begin with a folder.

    Raises Refused and writes neither if one of them exists or cannot be written.
    """
    given = Path(name)
    if not re.search("[A-Za-z]", given.name.removesuffix(".py")):
        hint = "Use at least one letter from a to z, as in my_lock."
        raise protocols.Refused(f"“{name[:40]}” cannot be the name of a protocol.", hint)
    texts = {given.parent / file: text for file, text in new_files(given.name).items()}
    if (stem := next(iter(texts)).stem) in NOT_HELPERS:
        said = f"{stem}.py would hide the Python module “{stem}” from its test."
        raise protocols.Refused(said, f"Choose another name, such as my_{stem}.")
    written: list[Path] = []
    for path, text in texts.items():
        try:
            with path.open("x", encoding="utf-8") as file:
                written.append(path)
                file.write(text)
        except OSError as error:
            for one in written:
                one.unlink()
            said = f"“{path}” cannot be created: {error.strerror}."
            raise protocols.Refused(said, "Nothing was written. Choose another name.") from error
    return written


def run_command(program: str, plain: list[str]) -> str:
    """The beginning of a command that runs a scenario again: `parley run my_lock.py`."""
    return " ".join([program, "run", *map(quoted, _files_among(plain))])
