"""The commands of `parley` that need no Django. `python -m protocols` runs them too.

Exit status: 0; 1 if a safety property was violated or a search found a violation; 2 with one line
if the request is not possible; 3 if a search gave up, or a limit cut a run short before any
violation; 4 if a protocol or the kernel has a bug.
`list` names the protocols that it leaves out because of a mistake, and still returns 0.
`lesson` returns 1 if a lesson has a mistake. `check` returns 0 however many links are wrong, and 3
if it could not decide a row.
"""

from __future__ import annotations

import argparse
import io
import json
import sys
import traceback
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from time import monotonic
from typing import Any, Final

import protocols
from protocols import pictures
from protocols.frontends.cli import run_output, search_output
from protocols.frontends.cli.arguments import COMMANDS, how_to_write, overview, read, scenario_text
from protocols.frontends.cli.export_command import SaveWebPage, export
from protocols.frontends.cli.job_arguments import job_of_options, seconds_of
from protocols.frontends.cli.measure_output import (
    chart_of,
    comma_separated,
    semicolon_separated,
    table,
)
from protocols.frontends.cli.output_file import STANDARD_OUTPUT, check_writable, write_output
from protocols.frontends.cli.text_pages import catalogue_page, protocol_page, summary
from protocols.kernel.common.errors import ProtocolBug, ProtocolMistake
from protocols.kernel.common.garbage import collecting_rarely
from protocols.kernel.scenario.link_text import escape_markup, split_link
from protocols.operating_system.shell import (
    command_line,
    enable_colours,
    expanded,
    is_closed_pipe,
    quoted,
    tolerate_code_page,
)
from protocols.own_file.commands import create_files, run_command, with_file_loaded
from protocols.own_file.loading import names_file, names_folder
from protocols.own_file.prints import own_prints_on_standard_error
from protocols.pictures.plain_text.text_canvas import LETTERS, Row, plain_letters
from protocols.pictures.plain_text.text_diagram import draw, title_rows
from protocols.search.jobs import run_job

PROGRAM: Final = "python -m protocols"
COLOURS: Final = {"bad": "1;31", "good": "32", "warn": "33", "faint": "2", "head": "1"}


def main(
    argv: Sequence[str] | None = None, program: str = PROGRAM, save: SaveWebPage | None = None
) -> int:
    """Runs the command; returns the exit status. `program` is what the user typed before it."""
    words = list(sys.argv[1:] if argv is None else argv)
    tolerate_code_page()
    try:
        with own_prints_on_standard_error():
            return _obey(words, program, save)
    except protocols.Refused as refused:
        status = 4 if isinstance(refused.__cause__, ProtocolMistake) else 2
        return _complain(str(refused), status, program)
    except ProtocolMistake as mistake:
        run = f"{run_command(program, words)} {quoted(mistake.scenario)}"
        again = run if mistake.scenario else f"{program} {command_line(words)}"
        return _complain(f"{mistake.sentence} To see it again: {again}", 4, program)
    except ProtocolBug as bug:
        traceback.print_exception(bug)
        return _complain(
            f"a bug of ours: {run_command(program, words)} {quoted(bug.scenario)}", 4, program
        )
    except SystemExit as left:  # argparse, after --help
        return int(left.code or 0)
    except KeyboardInterrupt:
        return 130


def _printable(sentence: str) -> str:
    return "".join(c if c.isprintable() else "?" for c in " ".join(sentence.split()))


def _complain(sentence: str, status: int, program: str = PROGRAM) -> int:
    line = _printable(sentence)
    shown = line if _knows_letters(sys.stderr) else plain_letters(line)
    sys.stderr.write(f"{program.rpartition(' ')[2]}: {shown}\n")
    return status


def _obey(words: list[str], program: str, save: SaveWebPage | None) -> int:
    command = words[0] if words else ""
    if command in ("-h", "--help", "help"):
        print(f"usage:\n{overview(program, COMMANDS)}")
        return 0
    if command not in COMMANDS:
        said = f"There is no command “{command[:40]}”." if command else "No command."
        raise protocols.Refused(said, f"Commands: {', '.join(COMMANDS)}; --help says more.")
    options, plain = read(command, words[1:], program)
    if command == "new":
        return _new(plain, program)
    if command == "lesson":
        return _lesson(with_file_loaded(expanded(plain), needs_protocol=False))
    if command == "check":
        return _check(options, plain, program)
    plain = [_link_on_standard_input() if word == "-" else word for word in plain]
    options.run_command = run_command(program, plain)
    plain = with_file_loaded(plain, needs_protocol=command != "list")
    if command == "export":
        line, status = export(options, plain, save)
        _write([Row(_printable(line))] if line else [])
        return status if status == run_output.CUT_SHORT else 0
    doers = {"list": _list, "show": _show, "run": _run, "measure": _measure, "find": _find}
    doers["shrink"] = _shrink
    return doers[command](options, plain)


def _link_on_standard_input() -> str:
    """A link with many notes can be longer than the operating system lets an argument be."""
    with suppress(OSError, UnicodeDecodeError):
        if sys.stdin and (link := sys.stdin.read().strip()):
            return link
    raise protocols.Refused("“-” stands for a link on standard input, but there is none.")


def _new(plain: list[str], program: str) -> int:
    if len(plain) != 1:
        said = f"“{plain[1][:40]}” is too much." if plain else "Which name?"
        raise protocols.Refused(said, how_to_write("new"))
    protocol, test = (quoted(str(path)) for path in create_files(plain[0]))
    serve = "./dev run" if program == PROGRAM else program
    lines = (
        f"Wrote {protocol} and {test}.",
        f"Open it in the browser:  {serve} {protocol}",
        f"Run it in the terminal:  {program} run {protocol}",
        f"Test it:                 {quoted(sys.executable)} {test}",
    )
    _write(map(Row, lines))
    return 0


@contextmanager
def _needing(task: str, *packages: str) -> Iterator[None]:
    """Surrounds an import that needs packages, so that the other commands run without them."""
    try:
        yield
    except ModuleNotFoundError as error:
        hint = f"Type: pip install {' '.join(packages)}"
        raise protocols.Refused(f"{task} needs {' and '.join(packages)}.", hint) from error


def _lesson(files: list[str]) -> int:
    if not files:
        raise protocols.Refused("Which file?", how_to_write("lesson"))
    with _needing("Checking a lesson", "markdown-it-py", "webencodings"):
        from protocols.teaching.lessons.checker import check_file  # noqa: PLC0415
    status = 0
    for file in files:
        warnings: list[Any] = []
        errors = check_file(file, warnings)
        lines = [f"{file}:{one['line']}: {one['sentence']}" for one in errors]
        lines += [f"{file}:{one['line']}: warning: {one['sentence']}" for one in warnings]
        _write([Row(_printable(line)) for line in lines or [f"{file}: no mistakes"]])
        status |= bool(errors)
    return status


def _check(options: argparse.Namespace, plain: list[str], program: str) -> int:
    with _needing("Marking answers", "webencodings"):
        from protocols.frontends.cli.check_command import check_answers  # noqa: PLC0415

    if len(plain) < 2:
        hint = f"{how_to_write('check')} Put a link in quotes: a shell cuts it at the &."
        raise protocols.Refused("Which file?" if plain else "Which challenge?", hint)
    *named, answers = plain  # the answers are never loaded as a protocol, whatever their name
    has_own = len(named) > 1 and (names_file(named[0]) or names_folder(named[0]))
    own = named.pop(0) if has_own else None
    challenge, *others = named
    if others:
        hint = f"{how_to_write('check')} Give one file of answers."
        raise protocols.Refused(f"“{others[0][:40]}” is too much.", hint)
    summary, is_decided = check_answers(
        challenge,
        answers,
        protocol_file=own,
        output=options.output,
        column=options.column,
        table_format=options.format,
        seconds=seconds_of(options.within),
    )
    return _complain(summary, 0 if is_decided else 3, program)


def _list(options: argparse.Namespace, plain: list[str]) -> int:
    if plain:
        raise protocols.Refused(f"“{plain[0][:40]}” is too much.", how_to_write("list"))
    for mistake in protocols.mistakes().values():
        _complain(mistake.sentence, 4)
    keys = ("slug", "title", "subtitle", "family")
    found = [protocols.describe(slug) for slug in protocols.catalogue()]
    shown = [{key: one[key] for key in keys} for one in found]
    return _print_as(options, shown, catalogue_page(shown, options.width))


def _show(options: argparse.Namespace, plain: list[str]) -> int:
    if len(plain) != 1:
        raise protocols.Refused("Which protocol?", how_to_write("show"))
    found = protocols.describe(split_link(plain[0])[0])
    return _print_as(options, found, protocol_page(found, min(options.width, 100)))


def _print_as(options: argparse.Namespace, found: Any, rows: Iterable[Row]) -> int:
    if options.format == "json":
        _write([Row(json.dumps(found, ensure_ascii=not _knows_letters(sys.stdout)))])
    else:
        _write(rows)
    return 0


@collecting_rarely()
def _run(options: argparse.Namespace, plain: list[str]) -> int:
    scenario = protocols.parse(scenario_text(options, plain))
    options.format = run_output.export_name(options)
    picture = run_output.picture_options(options, plain)
    if options.format == "url":
        _write([Row(escape_markup(picture.link(scenario)))])
        return 0
    check_writable(options.output)
    run = run_output.prepared_run(scenario, options.format, picture)
    status = run_output.check_to_end(run)
    if options.output != STANDARD_OUTPUT or options.format not in ("text", "json"):
        content = run_output.exported(run, options.format, picture, options.width)
        write_output(content, options.output)
    elif options.format == "json":
        _print_as(options, pictures.run_json(run, picture), ())
    else:
        rows = [*title_rows(picture, options.width), *draw(run, options.width, picture)]
        if picture.ticks is None and picture.events is None:  # or it would reveal later events
            rows += summary(run, options.width, options.run_command)
        _write(rows)
    if scenario.slug in protocols.own_slugs():
        for sentence in run_output.display_mistakes(run):
            _complain(sentence, 0)
    return status


def _measure(options: argparse.Namespace, plain: list[str]) -> int:
    lines = run_job(job_of_options(options, plain), monotonic)
    if options.sweep is None and options.format in ("svg", "lines"):
        raise protocols.Refused(f"{options.format} shows a sweep.", "Say --sweep n=3..15, say.")
    if options.format == "lines":
        for line in lines:
            _write([Row(json.dumps(line))])
        return 0
    *_, last = lines
    found = last["measured" if options.sweep is None else "sweep"]
    if options.format == "svg":
        chart = chart_of(found, options.of)
        if not _knows_letters(sys.stdout):  # `plain_letters` would turn ≤ into markup
            chart = chart.encode("ascii", "xmlcharrefreplace").decode()
        _write([Row(chart)])
        return 0
    writers = {"csv": comma_separated, "csv-semicolon": semicolon_separated}
    rows = writers.get(options.format, table)(found)
    return _print_as(options, found, rows)


def _find(options: argparse.Namespace, plain: list[str]) -> int:
    from protocols.frontends.cli.all_cores import run_on_all_cores  # noqa: PLC0415 (only for this command)

    lines = run_on_all_cores(job_of_options(options, plain), monotonic)
    asked = next(lines)
    if options.format == "lines":
        _write([Row(search_output.one_line(asked))])
    for line in lines:
        if options.format == "lines" and not _write([Row(search_output.one_line(line))]):
            return 0  # nobody reads on
    finding = line["finding"]
    if options.format == "json":
        _print_as(options, asked | line, ())
    elif options.format == "url":
        _write([_link(finding["found"])] if finding["found"] else [])
    elif options.format == "text":
        _write(search_output.page(asked["asked"], finding, options.width, options.run_command))
    return {"found": 1, "none": 0, "gave up": 3}[str(finding["verdict"])]


def _shrink(options: argparse.Namespace, plain: list[str]) -> int:
    short = next(run_job(job_of_options(options, plain), monotonic))["shrunk"]
    if options.format == "url":
        _write([_link(short)])
    else:
        told = search_output.short_page(short, options.width, options.run_command)
        _print_as(options, {"shrunk": short}, told)
    return 0


def _link(found: dict[str, Any]) -> Row:
    return Row(escape_markup(search_output.link_to_violation(found)))


def _knows_letters(stream: Any) -> bool:
    """Whether the stream's encoding has the characters of the drawing."""
    try:
        "".join(map(chr, LETTERS)).encode(getattr(stream, "encoding", None) or "ascii")
    except UnicodeEncodeError, LookupError:
        return False
    return True


def _write(rows: Iterable[Row]) -> bool:
    """Prints the rows. Returns False if the reader has closed the pipe, as `| head` does."""
    letters, colour = _knows_letters(sys.stdout), enable_colours()
    lines = [_painted(row, letters, colour) for row in rows]
    try:
        sys.stdout.write("\n".join([*lines, ""]))
        sys.stdout.flush()
    except OSError as error:
        if not is_closed_pipe(error):
            raise
        sys.stdout = io.StringIO()  # or Python would try once more at its end, and complain
        return False
    return True


def _painted(row: Row, letters: bool, colour: bool) -> str:
    line = row.text if letters else plain_letters(row.text)
    return f"\x1b[{COLOURS[row.tone]}m{line}\x1b[0m" if colour and row.tone else line


if __name__ == "__main__":
    sys.exit(main())
