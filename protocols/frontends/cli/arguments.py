"""Parses the arguments of the command line into options and the text of a scenario."""

from __future__ import annotations

import argparse
import re
import shutil
from typing import Any, Final, NamedTuple, NoReturn
from urllib.parse import quote

import protocols
from protocols.frontends.cli.output_file import STANDARD_OUTPUT
from protocols.kernel.authoring.free_play import free_play_of
from protocols.kernel.scenario.intervention_grammar import GRAMMAR
from protocols.kernel.scenario.link_parser import protocol_and_pieces
from protocols.kernel.scenario.link_text import split_link
from protocols.pictures.themes import THEMES
from protocols.search.analysis.search_setting import FAULTS_MAX, KINDS, WIDENED_KINDS
from protocols.search.jobs import DEFAULT_SECONDS, DEFAULT_SEEDS


class Command(NamedTuple):
    """What the help says about a command. argparse lists its options."""

    arguments: str
    purpose: str
    details: str = ""


FILE_HELP: Final = """\
For a protocol of your own, write FILE.py in place of SLUG, or before a link.
The .zip that the editor downloads and its folder work too."""
SCENARIO_HELP: Final = f"""\
SLUG is a name from `list`, and name=value sets a parameter from `show`.
A link, in quotes, works in place of SLUG. Values and options replace its own.
{FILE_HELP}"""
CHECK_HELP: Final = """\
It writes FILE again as CSV, with the marks.
CHALLENGE is its link, in quotes, or a name such as raft/split-vote.
FILE is a list of links, a course platform's CSV export, or - for standard input.
FILE.py is the protocol, if it is your own."""
WITH_VALUES: Final = "SLUG [name=value …]"
COMMANDS: Final = {
    "list": Command("[FILE.py]", "lists the protocols"),
    "show": Command("SLUG", "describes a protocol and its scenarios", FILE_HELP),
    "run": Command(WITH_VALUES, "simulates a run and draws it", SCENARIO_HELP),
    "export": Command(
        "LINK --output FILE",
        "saves a run as a file",
        "FILE is a picture or, only with `parley export`, a web page (.html).\n"
        f"LINK may also be {WITH_VALUES}, as for `run`.\n{FILE_HELP}",
    ),
    "measure": Command(WITH_VALUES, "runs many seeds and prints means", SCENARIO_HELP),
    "find": Command(WITH_VALUES, "searches for a counterexample", SCENARIO_HELP),
    "shrink": Command("LINK", "makes a counterexample smaller", FILE_HELP),
    "new": Command("NAME", "writes a small protocol and its test", "It replaces no file."),
    "lesson": Command(
        "[FILE.py] FILE …",
        "checks tours",
        "FILE is a tour in Markdown. FILE.py has your own protocols, if it links to them.",
    ),
    "check": Command("[FILE.py] CHALLENGE FILE", "marks students' solutions", CHECK_HELP),
}
FORMATS: Final = {
    "run": ["text", "json", "url", "svg", "png", "gif", "mermaid"],
    "export": ["html", "text", "json", "svg", "png", "gif", "mermaid"],
    "measure": ["text", "json", "csv", "csv-semicolon", "svg", "lines"],
    "find": ["text", "json", "url", "lines"],
    "shrink": ["text", "json", "url"],
}
KEYS: Final = {
    "seed": ("N", "decides every random choice"),
    "net": ("LO-HI", "the delay of messages, in ticks"),
    "loss": ("SHARE", "the share of lost messages, from 0 to 1"),
    "fifo": ("0|1", "1: messages between two nodes keep their order"),
    "until": ("TICK", "the last tick"),
    "live": ("0|1", "1: the run does not end at its goal"),
}
"""the keys of a link that are also options, with their values and meanings"""
SEVERAL: Final[dict[str, Any]] = {"nargs": "+", "action": "extend", "default": []}
WITHIN: Final = f"{DEFAULT_SECONDS}s"
WIDTH_MIN: Final = 40
WIDTH_MAX: Final = 1_000


class Parser(argparse.ArgumentParser):
    """An argument parser that raises its errors as a Refused with one line."""

    def error(self, message: str) -> NoReturn:
        """Instead of printing a usage text."""
        raise protocols.Refused(f"{message}.")


def how_to_write(command: str) -> str:
    """The hint of a refusal about missing or surplus arguments."""
    return f"It is written {command} {COMMANDS[command].arguments}."


def overview(program: str, commands: dict[str, Command]) -> str:
    """The commands with their purposes, for --help."""
    rows = {f"{program} {name} {one.arguments}": one.purpose for name, one in commands.items()}
    width = max(map(len, rows))
    lines = "\n".join(f"  {form:{width}}  {purpose}" for form, purpose in rows.items())
    return f"{lines}\n\n{program} COMMAND --help lists the options of a command."


def _parser(command: str, program: str) -> Parser:
    arguments, purpose, details = COMMANDS[command]
    forms = "\n".join(f"  {form}" for form, _, _ in GRAMMAR.values())
    parser = Parser(
        prog=f"{program} {command}",
        usage=f"%(prog)s {arguments} [options]",
        description=f"{purpose.capitalize()}.\n{details}",
        epilog=f"interventions:\n{forms}" if command in FORMATS else None,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        allow_abbrev=False,
    )
    parser.set_defaults(width=None)
    if command == "check":
        _add_check_options(parser)
    elif command not in ("new", "lesson"):
        _add_output_options(parser, FORMATS.get(command, ["text", "json"]))
    if command in FORMATS:
        add_own_options = {
            "run": _add_picture_options,
            "export": _add_export_options,
            "measure": _add_measure_options,
            "find": _add_find_options,
            "shrink": _add_shrink_options,
        }
        add_own_options[command](parser)
        _add_scenario_options(parser)
    return parser


def _add_output_options(parser: Parser, formats: list[str]) -> None:
    meanings = {
        "url": "only the link",
        "csv-semicolon": "with decimal commas",
        "lines": "one line of JSON for each result, as soon as it is known",
    }
    explained = "".join(f"; {name}: {text}" for name, text in meanings.items() if name in formats)
    add = parser.add_argument
    add("--format", choices=formats, default="text", help=f"what to write{explained}")
    add("--width", type=int, help="columns of the text (default: those of the terminal)")


def _add_scenario_options(parser: Parser) -> None:
    add = parser.add_argument_group("scenario").add_argument
    add("--preset", metavar="NAME", help="start from one of the scenarios that `show` lists")
    for key, (value, meaning) in KEYS.items():
        add(f"--{key}", metavar=value, help=meaning)
    add("--do", metavar="INTERVENTION", help="add faults or requests, as listed below", **SEVERAL)


def _add_time_limit(parser: Parser, meaning: str = "the time limit") -> None:
    explained = f"{meaning}, such as 500ms or 2m (default: %(default)s)"
    parser.add_argument("--within", metavar="TIME", default=WITHIN, help=explained)


def _add_check_options(parser: Parser) -> None:
    add = parser.add_argument
    add("--output", metavar="FILE", default=STANDARD_OUTPUT, help="write the marks to this file")
    add("--column", metavar="NAME", help="the answers' column; also numbers from 1, as 2,3")
    add("--format", choices=("csv", "csv-semicolon"), help="the separator (default: that of FILE)")
    _add_time_limit(parser, "the processor time for one run")


def _add_picture_options(parser: Parser) -> None:
    parser.set_defaults(format=None)  # the suffix of --output may name it
    parser.add_argument(
        "--output",
        metavar="FILE",
        default=STANDARD_OUTPUT,
        help="write or replace this file; its suffix selects the format",
    )
    add = parser.add_argument_group("picture").add_argument
    add("--theme", choices=tuple(THEMES), default="light", help="print uses only greys")
    add("--ticks", metavar="FROM-TO", help="draw only these ticks")
    add("--events", metavar="N", type=int, help="draw only the first N events")
    add("--show-all", action="store_true", help="do not fold quiet ticks")
    add("--slide", action="store_true", help="draw the last moment as a 16:9 slide")
    add("--storyboard", action="store_true", help="draw several moments, or a scenario's steps")
    add("--panels", metavar="TICK,…", default="", help="the ticks of a storyboard")
    add("--view", metavar="NAME", default="", help="the state view of a slide or a storyboard")


def _add_export_options(parser: Parser) -> None:
    add = parser.add_argument_group("web page").add_argument
    add("--changes", action="store_true", help="readers may change the run; adds about 10 MB")
    add("--embed", action="store_true", help="use the small layout, for slides")
    _add_picture_options(parser)
    parser.set_defaults(output=None, theme=None)


def _add_measure_options(parser: Parser) -> None:
    add = parser.add_argument
    add(
        "--seeds",
        metavar="K",
        default=str(DEFAULT_SEEDS),
        help="how many runs (default: %(default)s)",
    )
    add(
        "--sweep",
        metavar="NAME=VALUES",
        help="vary a parameter: n=3..9, n=3..15/3 or n=3,5,8; the formats svg and lines need it",
    )
    add("--formula", metavar="N", help="add the faults and requests that formula N assumes")
    add("--of", metavar="MEASURE", default="", help="the measure that --format svg draws")


def _add_shrink_options(parser: Parser) -> None:
    meaning = "the property that must stay violated; only the first name counts"
    parser.add_argument("--property", metavar="NAME", help=meaning, **SEVERAL)
    _add_time_limit(parser)


def _add_find_options(parser: Parser) -> None:
    add = parser.add_argument
    add(
        "--property",
        metavar="NAME",
        help="the properties to violate, or a witness to reach (default: all safety properties, "
        "or those that the deliberate bug violates)",
        **SEVERAL,
    )
    add(
        "--faults",
        help=f"how often each fault may happen, from 0 to {FAULTS_MAX}: drop=2,crash=1, or none. "
        f"The faults are {', '.join(KINDS)}, and with --widen also "
        f"{', '.join(one for one in WIDENED_KINDS if one not in KINDS)} "
        "(default: each tolerated fault once, and up to 2 faulty nodes; with --widen, as many "
        "as are tolerated)",
    )
    _add_time_limit(parser)
    add("--widen", action="store_true", help="also add requests, use fewer nodes, vary parameters")
    add("--first", action="store_true", help="stop at the first violation, even if it is large")
    add("--smaller-than", metavar="N", help="accept only runs with fewer than N faults")
    add("--another", metavar="LINK", help="accept only runs that differ from these", **SEVERAL)
    add(
        "--fair",
        action="store_true",
        help="keep all requests, as a challenge requires; --property may then be any goal. "
        "Not with --widen",
    )


def read(command: str, words: list[str], program: str) -> tuple[argparse.Namespace, list[str]]:
    """The options, and all arguments that are none, wherever they are."""
    parser = _parser(command, program)
    options, plain = parser.parse_known_args(words)
    options.command = command
    no_options = ("--",) if command in ("new", "lesson", "list") else ("--", "-")
    unknown = next((one for one in plain if one.startswith("-") and one not in no_options), None)
    if unknown is not None:
        known = ", ".join(key for key in parser._option_string_actions if key.startswith("--"))
        raise protocols.Refused(f"There is no option “{unknown[:40]}”.", f"Options: {known}.")
    width = options.width or shutil.get_terminal_size((100, 24)).columns
    options.width = min(max(width, WIDTH_MIN), WIDTH_MAX)
    return options, [word for word in plain if word != "--"]


def scenario_text(options: argparse.Namespace, plain: list[str]) -> str:
    """The scenario's text: that of the link or preset, where options replace values and `--do`
    adds.
    """
    words = [*plain, *options.do]
    given = [word for word in words if re.match(r"[^\W\d]\w*=", word)]
    places = [word for word in plain if word not in given]
    if len(places) != 1:
        said = f"“{places[1][:40]}” is too much." if places else "Which protocol?"
        raise protocols.Refused(said, how_to_write(options.command))
    pairs = [(key, value) for key, _, value in (word.partition("=") for word in given)]
    pairs += [(key, value) for key in KEYS if (value := getattr(options, key)) is not None]
    pairs += [("do", word) for word in options.do if word not in given]
    place = _place(places[0], options.preset)
    if options.command in ("run", "export") and "?" not in place and "do" not in dict(pairs):
        return _from_free_play(place, pairs) or _changed(place, pairs)
    return _changed(place, pairs)


def _from_free_play(place: str, pairs: list[tuple[str, str]]) -> str | None:
    """A protocol without presets starts with the query of its free play, if the values fit it."""
    protocol, _ = protocol_and_pieces(place, protocols.get)
    declared = None if protocol.presets else free_play_of(protocol)
    if declared is None:
        return None
    text = _changed(f"{protocol.slug()}/?{declared.query}", pairs)
    try:
        protocols.parse(text)
    except protocols.Refused:
        return None
    return text


def _place(place: str, preset: str | None) -> str:
    if preset is None:
        return place
    if "?" in place:
        raise protocols.Refused("A link and --preset together.", "Give a slug with --preset.")
    return protocols.preset(split_link(place)[0], preset).text


def _changed(text: str, pairs: list[tuple[str, str]]) -> str:
    if not pairs:
        return text
    protocol, pieces = protocol_and_pieces(text, protocols.get)
    new = {key for key, _ in pairs if key != "do"}
    kept = [part for part in pieces if part.partition("=")[0] not in new]
    added = [f"{key}={_quoted(value)}" for key, value in pairs]
    return f"{protocol.slug()}/?{'&'.join([*kept, *added])}"


def _quoted(value: str) -> str:
    if re.search("[&#?]", value):  # they would end the value, even percent-encoded
        raise protocols.Refused(f"“{value[:40]}” is not one value.", "Give each on its own.")
    return quote(value, safe="~:@,/=*", errors="replace")
