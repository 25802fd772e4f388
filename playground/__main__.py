"""The command `parley`: serves the playground on this machine, or runs a command of `protocols`.

`python -m playground` is the same.
"""

from __future__ import annotations

import os
import sys
from argparse import ArgumentParser, ArgumentTypeError, Namespace, RawDescriptionHelpFormatter
from collections.abc import Sequence
from pathlib import Path
from typing import Final

import protocols
from playground.features.static_site import command as publishing
from playground.infrastructure.transport.listening import FIRST
from protocols.__main__ import main as run_command
from protocols.frontends.cli.arguments import COMMANDS, Command, overview
from protocols.operating_system.shell import tolerate_code_page
from protocols.own_file.loading import existing_file, names_file, names_folder

PROGRAM: Final = "parley"
REFUSED: Final = 2
"""the exit status"""
SERVE: Final = "serve"
PUBLISH: Final = "publish"
DELETE_SHORT_LINK: Final = "delete-short-link"
BACKUPS: Final = {
    "backup": Command("FILE", "backs up the database in DATABASE_URL"),
    "backup-links": Command("FILE", "backs up only the short links of PostgreSQL"),
    "restore": Command("FILE", "restores a backup into the database in DATABASE_URL"),
}
OTHER_COMMANDS: Final = COMMANDS | {
    PUBLISH: Command("FOLDER [FILE …]", "writes Parley as a static site"),
    DELETE_SHORT_LINK: Command("ID", "deletes a short link"),
    **BACKUPS,
}


def main(argv: Sequence[str] | None = None) -> int:
    """Run the command; return the exit status. Without a command it is `serve`."""
    tolerate_code_page()
    try:
        return _run(list(sys.argv[1:] if argv is None else argv))
    except SystemExit as left:
        if not isinstance(left.code, str):
            raise
        # Python would exit with 1, which means a violation or a failed backup here.
        sys.stderr.write(f"{left.code}\n")
        return REFUSED


def _run(words: list[str]) -> int:
    if words and words[0] in COMMANDS:
        return run_command(words, PROGRAM, _save_web_page)
    if words and words[0] == PUBLISH:
        return publishing.main(words[1:], PROGRAM)
    if words and words[0] == DELETE_SHORT_LINK:
        return _delete_short_link(words[1:])
    if words and words[0] in BACKUPS:
        from playground.cli import backup_command  # noqa: PLC0415 - it imports a part of Django

        backup_command.main(words[0], BACKUPS[words[0]].purpose, words[1:], PROGRAM)
    has_file = any(names_file(word) or names_folder(word) for word in words)
    if has_file and words[0] not in (SERVE, "help"):
        words.insert(0, SERVE)
    options = parser().parse_intermixed_args(["--help"] if words == ["help"] else words)
    _set_addresses(options)
    if options.file:
        os.environ["DJANGO_SETTINGS_MODULE"] = "playground.features.watched_file.settings"
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
    # Only now: the other commands do not need Django, which takes most of a second to import.
    from playground.cli.serve_command import serve  # noqa: PLC0415

    try:
        serve(options.port, browser=options.browser, file=options.file)
    except KeyboardInterrupt:
        return 130
    return 0


def parser() -> ArgumentParser:
    """The options of `parley serve`; its help also lists the other commands."""
    made = ArgumentParser(
        prog=PROGRAM,
        usage=f"{PROGRAM} [{SERVE}] [FILE] [options]",
        description="Serves the playground on this machine and opens it in the browser.",
        epilog=f"other commands:\n{overview(PROGRAM, OTHER_COMMANDS)}",
        formatter_class=RawDescriptionHelpFormatter,
        allow_abbrev=False,
    )
    made.add_argument("command", nargs="?", type=_serve, metavar=SERVE, help="may be left out")
    made.add_argument(
        "file",
        nargs="?",
        type=_file,
        metavar="FILE",
        help="your own protocol: a .py file, a package's folder or a .zip of it; the page follows "
        "when you save it. The other commands take it in place of SLUG",
    )
    made.add_argument(
        "--class",
        dest="for_class",
        action="store_true",
        help="let phones join a class: listen on the local network, and print the address",
    )
    made.add_argument("--port", type=_port, default=FIRST, help=f"the first port to try ({FIRST})")
    made.add_argument(
        "--listen",
        metavar="ADDRESS",
        help="127.0.0.1 is for this machine alone (default), 0.0.0.0 for the whole network; "
        "PARLEY_BASE_URL is then the address that the others open. With --class, it chooses one "
        "of this machine's addresses",
    )
    made.add_argument(
        "--public",
        type=_public,
        metavar="ADDRESS",
        help="the address of a tunnel or a proxy on this machine, such as https://parley.example; "
        "links and classes then use it",
    )
    made.add_argument(
        "--no-browser", dest="browser", action="store_false", help="do not open the browser"
    )
    made.add_argument("--version", action="version", version=f"Parley {protocols.__version__}")
    return made


def _set_addresses(options: Namespace) -> None:
    """Hands the options about addresses to the settings. Raises SystemExit if they cannot work."""
    # Only now: the other commands do not need the network adapters.
    from playground.cli.class_option import class_command, class_variables  # noqa: PLC0415

    os.environ["PARLEY_CLASS_COMMAND"] = class_command(options)
    if options.listen:
        os.environ["PARLEY_LISTEN"] = options.listen
    if options.public:
        os.environ["PARLEY_PUBLIC"] = options.public
    if options.for_class:
        try:
            os.environ.update(class_variables(options))
        except ValueError as wrong:
            raise SystemExit(f"Parley cannot start: {wrong}") from None


def _save_web_page(scenario: protocols.Scenario, link: str, options: Namespace) -> int:
    # Only now: the templates need Django.
    from playground.features.web_page.export import export  # noqa: PLC0415

    return export(scenario, link, options.output, changes=options.changes, embed=options.embed)


def _delete_short_link(arguments: list[str]) -> int:
    """Runs the management command: an installed package has no manage.py."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "playground.settings")
    import django  # noqa: PLC0415
    from django.core.management import load_command_class  # noqa: PLC0415

    django.setup()
    command = load_command_class("playground", "delete_short_link")
    command.run_from_argv([PROGRAM, DELETE_SHORT_LINK, *arguments])
    return 0


def _serve(text: str) -> str:
    if text == SERVE:
        return text
    known = ", ".join([SERVE, *OTHER_COMMANDS])
    raise ArgumentTypeError(f"the first word must be one of {known}; got {text[:40]!r}")


def _file(text: str) -> Path:
    if not (names_file(text) or names_folder(text)):
        allowed = "the name of a protocol's file ends with .py or .zip, or is that of a folder"
        raise ArgumentTypeError(f"{allowed}; got {text[:40]!r}")
    try:
        return existing_file(text)
    except protocols.Refused as refused:
        raise ArgumentTypeError(str(refused)) from refused


def _public(text: str) -> str:
    # Only now: the other commands do not need it.
    from playground.infrastructure.config.public_address import pasted_origin  # noqa: PLC0415

    if names_file(text) and "://" not in text:  # `parley --public raft.py`
        raise ArgumentTypeError(f"needs an address, not the name of a file; got {text[:40]!r}")
    try:
        return pasted_origin(text)
    except ValueError as wrong:
        raise ArgumentTypeError(str(wrong)) from None


def _port(text: str) -> int:
    if text.isascii() and text.isdigit() and 0 < int(text) < 65536:
        return int(text)
    raise ArgumentTypeError(f"a port is one number from 1 to 65535, not {text[:40]!r}")


if __name__ == "__main__":
    sys.exit(main())
