"""The command line of `parley publish`."""

from __future__ import annotations

import sys
from argparse import ArgumentParser
from collections.abc import Sequence
from concurrent.futures import BrokenExecutor
from pathlib import Path
from typing import Final

from playground.features.static_site.folder import own_files, write_folder
from protocols import Refused, errors, own_slugs, own_warnings, use_source
from protocols.frontends.cli.progress import progress_line
from protocols.operating_system.shell import expanded, is_windows, quoted
from protocols.own_file.commands import run_command
from protocols.own_file.loading import existing_file, names_file, names_folder, read_source
from protocols.own_file.watchdog import start_watchdog

USAGE: Final = "publish FOLDER [TOUR.md ...] [PROTOCOL.py]"
LESSON_SUFFIXES: Final = (".md", ".markdown", ".txt")
REFUSED, MISTAKE, INTERRUPTED = 2, 4, 130
"""exit statuses, as in the other commands"""


def main(arguments: Sequence[str], program: str) -> int:
    """Runs the command with the words after `publish`; returns the exit status."""
    options = _parser(program).parse_args(arguments)
    try:
        _publish(options.folder, expanded(options.files))
    except Refused as refused:
        is_mistake = isinstance(refused.__cause__, errors.ProtocolMistake)
        status, sentence = MISTAKE if is_mistake else REFUSED, str(refused)
    except errors.ProtocolMistake as mistake:
        run = f" To see it again: {run_command(program, options.files)} {quoted(mistake.scenario)}"
        status, sentence = MISTAKE, mistake.sentence + (run if mistake.scenario else "")
    except OSError as error:
        place = error.filename2 or error.filename or options.folder
        status, sentence = REFUSED, f"“{place}”: {error.strerror}. Correct this and publish again."
    except BrokenExecutor:
        status, sentence = REFUSED, "A process has ended, maybe for lack of memory. Publish again."
    except KeyboardInterrupt:
        return INTERRUPTED
    else:
        return 0
    sys.stderr.write(f"{program}: {sentence}\n")
    return status


def _parser(program: str) -> ArgumentParser:
    parser = ArgumentParser(
        prog=f"{program} publish",
        usage=f"{program} {USAGE}",
        description="Writes Parley as a static site, which any file server can serve under any "
        "path. Classes and short links need Parley's server, and are left out.",
        allow_abbrev=False,
    )
    parser.add_argument(
        "folder",
        metavar="FOLDER",
        help="a new or empty folder, or one that this command wrote before",
    )
    parser.add_argument(
        "files",
        nargs="*",
        default=[],
        metavar="FILE",
        help="your tours (.md), and at most one protocol of your own: a .py file, a package's "
        "folder or a .zip of it",
    )
    return parser


def _publish(name: str, words: list[str]) -> None:
    if not name or ((names_file(name) or _names_lesson(name)) and not names_folder(name)):
        raise Refused(f"The folder comes first; got “{name}”.", f"It is written {USAGE}.")
    folder = Path(name).expanduser()
    own_files(folder)  # refuses before the long work
    lessons = [_lesson_file(word) for word in words if _names_lesson(word)]
    _load_protocol([word for word in words if not _names_lesson(word)])
    sys.stdout.write("Recording the runs and writing the pages. This can take a few minutes.\n")
    sys.stdout.flush()
    files = _site_files(folder, lessons)
    for path in write_folder(folder, files):
        sys.stderr.write(
            f"Warning: {path} is no longer needed. It stays, because it was changed.\n"
        )
    megabytes = sum(map(len, files.values())) / 1e6
    python = quoted(sys.executable) if is_windows() else "python3"
    sys.stdout.write(
        f"Wrote {len(files)} files ({megabytes:.0f} MB) to {folder}. To see the site, run\n"
        f"  {python} -m http.server --bind 127.0.0.1 --directory {quoted(str(folder))}\n"
        "and open http://127.0.0.1:8000/\n"
    )


def _names_lesson(word: str) -> bool:
    return word.lower().endswith(LESSON_SUFFIXES)


def _lesson_file(word: str) -> Path:
    if not Path(word).is_file():
        raise Refused(f"There is no file “{word}”.")
    return Path(word)


def _load_protocol(words: list[str]) -> None:
    for word in words:
        if not (names_file(word) or names_folder(word)):
            allowed = "A tour's name ends with .md, and a protocol's with .py or .zip."
            raise Refused(f"“{word}” is neither a tour nor a protocol.", allowed)
    if len(words) > 1:
        hint = "Give one file; it may contain several protocols."
        raise Refused(f"“{words[1]}” is a second protocol file.", hint)
    if not words:
        return
    source = read_source(existing_file(words[0]))
    start_watchdog()
    use_source(*source, trial_run=True)
    sys.stderr.writelines(f"Warning: {one.sentence}\n" for one in own_warnings())


def _site_files(folder: Path, lessons: list[Path]) -> dict[str, bytes]:
    """Django is imported only now, because the views need its settings."""
    from django.urls import resolve  # noqa: PLC0415

    from playground.features.static_site.workers import set_up_django, workers  # noqa: PLC0415

    set_up_django()
    from playground.features.static_site.contents import site_files  # noqa: PLC0415
    from playground.features.static_site.parts import Parts  # noqa: PLC0415

    for slug in own_slugs():
        # Teach and “Which protocol?” leave their address to an own protocol.
        if resolve(f"/{slug}/").url_name not in ("stage", "teach", "which_protocol"):
            raise Refused(f"/{slug}/ is one of Parley's pages.", "Rename your protocol's file.")
    with progress_line() as show, workers() as start:
        return site_files(Parts(folder, start, show), lessons)
