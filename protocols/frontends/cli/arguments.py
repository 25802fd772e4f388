"""Parses the arguments of the command line into options and the text of a scenario."""

from __future__ import annotations

import argparse
import re
import shutil
from typing import Any, Final, NoReturn
from urllib.parse import quote

import protocols
from protocols.frontends.cli.output_file import STANDARD_OUTPUT
from protocols.kernel.authoring.free_play import free_play_of
from protocols.kernel.scenario.intervention_grammar import GRAMMAR
from protocols.kernel.scenario.link_parser import protocol_and_pieces
from protocols.kernel.scenario.link_text import split_link
from protocols.pictures.themes import THEMES
from protocols.search.jobs import DEFAULT_SECONDS, DEFAULT_SEEDS

USAGE: Final = {
    "list": "list [--format text|json]",
    "show": "show SLUG [--format text|json]",
    "run": "run SLUG [name=value …] [--preset NAME] [--seed N] [--net LO-HI] [--loss P]"
    " [--fifo 0|1] [--do INTERVENTION …] [--until TICKS] [--live 0|1]"
    " [--format text|json|url|svg|png|gif|mermaid] [--output FILE] [--theme light|dark|print]"
    " [--ticks FROM-TO] [--events N] [--show-all] [--slide] [--storyboard] [--panels TICK,…]"
    " [--view NAME]",
    "export": "export LINK --output FILE.html [--changes] [--embed] [and run's options]",
    "measure": "measure SLUG [name=value …] [--seeds K] [--sweep NAME=FROM..TO[/STEP]]"
    " [--formula N] [and run's options] [--format text|json|csv|csv-semicolon|svg|lines]"
    " [--of MEASURE]",
    "find": "find SLUG [name=value …] [--property P …] [--faults drop=2,crash=1] [--within 10s]"
    " [--smaller-than N] [--another LINK …] [--first] [--fair] [and run's options]"
    " [--format text|json|url|lines]",
    "shrink": "shrink LINK [--property P] [--within 10s] [and run's options]"
    " [--format text|json|url]",
    "new": "new NAME",
    "lesson": "lesson [FILE.py] FILE …",
    "check": "check [FILE.py] CHALLENGE FILE [--output FILE] [--column NAME]"
    " [--format csv|csv-semicolon] [--within 10s]",
}
FORMATS: Final = {
    "run": ["text", "json", "url", "svg", "png", "gif", "mermaid"],
    "export": ["html", "text", "json", "svg", "png", "gif", "mermaid"],
    "measure": ["text", "json", "csv", "csv-semicolon", "svg", "lines"],
    "find": ["text", "json", "url", "lines"],
    "shrink": ["text", "json", "url"],
}
FILE_HELP: Final = (
    "For a protocol of your own, write FILE.py in place of SLUG, or before a link.\n"
    "The .zip that the editor downloads and its folder work too."
)
CHECK_HELP: Final = (
    "Marks students' solutions of a challenge, and writes FILE again as CSV, with the marks.\n"
    "CHALLENGE is its link, in quotes, or a name such as raft/split-vote.\n"
    "FILE is a list of links, a course platform's CSV export, or - for standard input.\n"
    "FILE.py is the protocol, if it is your own."
)
KEYS: Final = ("seed", "net", "loss", "fifo", "until", "live")
WITHIN: Final = f"{DEFAULT_SECONDS}s"
WIDTH_MIN: Final = 40
WIDTH_MAX: Final = 1_000


class Parser(argparse.ArgumentParser):
    """An argument parser that raises its errors as a Refused with one line."""

    def error(self, message: str) -> NoReturn:
        """Instead of printing a usage text."""
        raise protocols.Refused(f"{message}.")


def _parser(command: str, program: str) -> Parser:
    forms = "\n".join(f"  {form}" for form, _, _ in GRAMMAR.values())
    parser = Parser(
        prog=f"{program} {command}",
        usage=f"{program} {USAGE[command]}",
        description=FILE_HELP if command not in ("list", "new", "lesson") else None,
        epilog=f"interventions:\n{forms}" if command in FORMATS else None,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        allow_abbrev=False,
    )
    if command in ("new", "lesson"):
        parser.set_defaults(width=None)
        return parser
    if command == "check":
        _add_check_options(parser)
        return parser
    formats = FORMATS.get(command, ["text", "json"])
    parser.add_argument("--format", choices=formats, default="text")
    parser.add_argument("--width", type=int, help="columns of the text (those of the terminal)")
    if command == "run":
        _add_picture_options(parser)
    if command == "export":
        _add_export_options(parser)
    if command == "measure":
        parser.add_argument(
            "--seeds", metavar="K", default=str(DEFAULT_SEEDS), help="how many runs"
        )
        parser.add_argument("--sweep", metavar="NAME=VALUES", help="n=3..15, n=3,5,8")
        parser.add_argument("--formula", metavar="N", help="let happen what this one is about")
        parser.add_argument("--of", metavar="MEASURE", default="", help="what a chart shows")
    if command in ("find", "shrink"):
        several: dict[str, Any] = {"nargs": "+", "action": "extend", "default": []}
        parser.add_argument("--property", metavar="NAME", help="what is broken", **several)
        parser.add_argument("--within", metavar="TIME", default=WITHIN, help="10s, 500ms, 2m")
    if command == "find":
        _add_bounds(parser, several)
    if command in FORMATS:
        parser.add_argument("--preset", metavar="NAME", help="one of those that show lists")
        for key in KEYS:
            parser.add_argument(f"--{key}", metavar=key.upper())
        parser.add_argument("--do", metavar="INTERVENTION", nargs="+", action="extend", default=[])
    return parser


def _add_check_options(parser: Parser) -> None:
    parser.description = CHECK_HELP
    parser.set_defaults(width=None)
    parser.add_argument("--output", metavar="FILE", default=STANDARD_OUTPUT, help="for the marks")
    parser.add_argument("--column", metavar="NAME", help="mark only this one; or its number")
    parser.add_argument("--format", choices=("csv", "csv-semicolon"), help="(that of FILE)")
    parser.add_argument("--within", metavar="TIME", default=WITHIN, help="CPU time for one run")


def _add_picture_options(parser: Parser) -> None:
    parser.set_defaults(format=None)  # the suffix of --output may name it
    parser.add_argument(
        "--output", metavar="FILE", default=STANDARD_OUTPUT, help="its suffix selects the format"
    )
    parser.add_argument("--theme", choices=tuple(THEMES), default="light")
    parser.add_argument("--ticks", metavar="FROM-TO", help="draw only these ticks")
    parser.add_argument("--events", metavar="N", type=int, help="draw only the first N events")
    parser.add_argument("--show-all", action="store_true", help="do not fold quiet ticks")
    parser.add_argument("--slide", action="store_true", help="the last moment, as 16:9")
    parser.add_argument("--storyboard", action="store_true", help="several moments, as 16:9")
    parser.add_argument("--panels", metavar="TICK,…", default="", help="the storyboard's ticks")
    parser.add_argument("--view", metavar="NAME", default="", help="the state view of either")


def _add_export_options(parser: Parser) -> None:
    parser.add_argument(
        "--changes", action="store_true", help="readers may change the run; adds about 10 MB"
    )
    parser.add_argument("--embed", action="store_true", help="the small page, for slides")
    _add_picture_options(parser)
    parser.set_defaults(output=None, theme=None)


def _add_bounds(parser: Parser, several: dict[str, Any]) -> None:
    """The options of a search besides its scenario."""
    bounds = {
        "faults": ("FAULTS", "how often what may go wrong: drop=2,crash=1, twin=1 or none"),
        "smaller-than": ("N", "only with fewer faults than this"),
    }
    for name, (value, meaning) in bounds.items():
        parser.add_argument(f"--{name}", metavar=value, help=meaning)
    parser.add_argument("--first", action="store_true", help="do not look for a smaller one")
    parser.add_argument("--fair", action="store_true", help="as a challenge is solved")
    parser.add_argument(
        "--widen", action="store_true", help="also add requests, use fewer nodes, vary parameters"
    )
    parser.add_argument("--another", metavar="LINK", help="unlike this, found before", **several)


def read(command: str, words: list[str], program: str) -> tuple[argparse.Namespace, list[str]]:
    """The options, and all arguments that are none, wherever they are."""
    parser = _parser(command, program)
    options, plain = parser.parse_known_args(words)
    options.command = command
    no_options = ("--", "-") if command == "check" else ("--",)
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
        raise protocols.Refused(said, f"It is written {USAGE[options.command]}.")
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
