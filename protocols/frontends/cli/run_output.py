"""Makes a picture or another export of a run, as the options of a command ask for it."""

from __future__ import annotations

import argparse
import json
import re
import sys
from typing import Final

from protocols import Refused, Run, Scenario, errors, own_slugs, pictures
from protocols.exams.diagram.names import read_names
from protocols.frontends.cli.output_file import STANDARD_OUTPUT
from protocols.frontends.cli.progress import follow, tick_progress
from protocols.kernel.authoring.declarations import declared_in
from protocols.kernel.authoring.evidence import DeclaredEvidence
from protocols.kernel.authoring.free_play import usual_requests_of
from protocols.kernel.authoring.situation import DeclaredSituation
from protocols.kernel.authoring.try_this import tries_of
from protocols.kernel.scenario.link_notes import read_notes
from protocols.pictures.content.selection import ExportRun
from protocols.pictures.options import CHALLENGE
from protocols.pictures.preparation import prepare, run_for_export
from protocols.run import report_without_premises
from protocols.story.report.cut import cut_sentence, is_cut
from protocols.teaching.link_fragment import fragment_fields

FORMAT_OF_SUFFIX: Final = {
    "svg": "svg",
    "png": "png",
    "gif": "gif",
    "mmd": "mermaid",
    "mermaid": "mermaid",
    "txt": "text",
    "json": "json",
    "html": "html",
    "htm": "html",
}
VIOLATED: Final = 1
CUT_SHORT: Final = 3
BINARY_FORMATS: Final = ("png", "gif")
WEB_PAGE: Final = "html"
WEB_PAGE_HINT: Final = "Use `parley export`."
SEES_LEFT_OUT: Final = "Only a web page can show what one node sees (sees=)."
CHALLENGE_LEFT_OUT: Final = (
    "Only a web page can show the challenge (goal=). Export one with --changes."
)


def chosen_format(asked: str | None, output: str, *, with_web_page: bool = False) -> str:
    """The format that `--format` or the suffix of `--output` names. Raises Refused."""
    if output == STANDARD_OUTPUT:
        if asked in BINARY_FORMATS and sys.stdout.isatty():
            hint = f"Add --output run.{asked}, or redirect the output to a file."
            raise Refused(f"A terminal cannot show a {asked.upper()} file.", hint)
        return asked or "text"
    if asked == "url":
        raise Refused("--format url prints one line and writes no file.", "Leave out --output.")
    implied = FORMAT_OF_SUFFIX.get(output.rpartition(".")[2].lower()) if "." in output else None
    if implied == WEB_PAGE and not with_web_page:
        if not asked:
            raise Refused("`run` writes no web page.", WEB_PAGE_HINT)
        implied = None
    if asked and implied and asked != implied:
        raise Refused(f"--format {asked} does not match “{output}”.", "Change one of them.")
    if chosen := asked or implied:
        return chosen
    known = (one for one, name in FORMAT_OF_SUFFIX.items() if with_web_page or name != WEB_PAGE)
    hint = f"Use one of .{', .'.join(known)}, or add --format."
    hint += "" if with_web_page else " `parley export` also writes .html."
    raise Refused(f"“{output}” has no known suffix.", hint)


def picture_options(options: argparse.Namespace, plain: list[str]) -> pictures.PictureOptions:
    """The options of a picture, with the title and notes of the link. Raises Refused.

    Standard error says which of those are left out, and that `sees` and a challenge are.
    """
    ticks = None if options.ticks is None else pictures.parse_ticks(options.ticks)
    if options.ticks is not None and ticks is None:
        raise Refused(f"--ticks must be a range such as 10-40, not “{options.ticks[:40]}”.")
    panels = pictures.parse_panels(options.panels)
    link = next((word for word in plain if not re.match(r"[^\W\d]\w*=", word)), "")
    sent, names = read_notes(link), read_names(link)
    fields = fragment_fields(link)
    unshown = {"sees": SEES_LEFT_OUT, "goal": CHALLENGE_LEFT_OUT}
    left_out = (
        *sent.problems,
        *names.problems,
        *(said for key, said in unshown.items() if fields.get(key)),
    )
    sys.stderr.writelines(f"Warning: Part of the link is left out. {one}\n" for one in left_out)
    return pictures.PictureOptions(
        options.theme,
        ticks,
        options.events,
        view=options.view,
        panels=panels,
        words="&".join(filter(None, (sent.fields, names.fields))),
        show_all=options.show_all,
        challenge=_challenge(fields),
    )


def _challenge(fields: dict[str, str]) -> str:
    """For the link inside a picture; empty if these fields of a fragment describe none."""
    parts = [f"{key}={fields[key]}" for key in ("goal", "with") if fields.get(key)]
    text = "&".join([*parts, "locked"] if "locked" in fields else parts)
    return text if CHALLENGE.fullmatch(text) else ""


def export_name(options: argparse.Namespace) -> str:
    """The name that `exported` takes for the format, `--slide` and `--storyboard`.

    Raises Refused if they do not go together.
    """
    name = chosen_format(options.format, options.output)
    if options.slide and (options.storyboard or options.panels):
        raise Refused("--slide shows one moment, a storyboard several.", "Choose one of them.")
    if not (options.slide or options.storyboard or options.panels or options.view):
        return name
    kind = "slide" if options.slide else "storyboard"
    if name not in ("svg", "png"):
        hint = f"Add --output {kind}.png or --format svg."
        raise Refused(f"A {kind} is SVG or PNG, not {name}.", hint)
    return f"{kind}.{name}"


def prepared_run(scenario: Scenario, name: str, options: pictures.PictureOptions) -> Run:
    """The run, as far as that format needs it. A long run shows its progress."""
    # An author also learns of the mistakes that only the layout of a view shows.
    run = ExportRun(scenario) if scenario.slug in own_slugs() else run_for_export(scenario, name)
    follow(prepare(run, name, options))
    return run


def check_to_end(run: Run) -> int:
    """Simulates the rest of the run, whatever part is drawn, and returns its exit status.

    Standard error says if a limit has cut the run short.
    """
    with tick_progress("Checking the properties") as reached:
        while run.extend(1):
            reached(run.world.now, run.scenario.until)
    if cut := cut_sentence(run.scenario, run.world):
        sys.stderr.write(f"Warning: {cut}\n")
    rows = report_without_premises(run)["properties"]
    if any((one["type"], one["status"]) == ("safety", "violated") for one in rows):
        return VIOLATED
    return CUT_SHORT if is_cut(run.world) else 0


def display_mistakes(run: Run) -> list[str]:
    """Why state views, the situation, the evidence or buttons have stopped, with file and line.

    A limit is no mistake.
    """
    protocol = type(run.scenario.protocol)
    declared = (
        usual_requests_of(protocol),
        declared_in(protocol, DeclaredSituation),
        declared_in(protocol, DeclaredEvidence),
        tries_of(protocol),
    )
    if not (protocol.state_views or any(declared)):
        return []
    changes = (
        one
        for beside in map(run.beside, range(len(run.events)))
        for one in (
            *beside.get("views", {}).values(),
            beside.get("button", {}),
            *beside.get("further_buttons", ()),
            beside.get("situation", {}),
            beside.get("guilt", {}),
            *beside.get("tries", ()),
        )
    )
    stops = (one["stopped"] for one in changes if "stopped" in one and one["stopped"]["file"])
    mistakes = (errors.ProtocolMistake(one["sentence"], one["file"], one["line"]) for one in stops)
    return list(dict.fromkeys(one.sentence for one in mistakes))


def exported(run: Run, name: str, options: pictures.PictureOptions, width: int) -> bytes:
    """The file in the format of that name. Text is UTF-8, whatever the terminal's encoding."""
    match name:
        case "png":
            return pictures.png(run, options)
        case "gif":
            return pictures.gif(run, options)
        case "slide.png":
            return pictures.slide_png(run, options)
        case "storyboard.png":
            return pictures.storyboard_png(run, options)
        case "slide.svg":
            text = pictures.slide_svg(run, options)
        case "storyboard.svg":
            text = pictures.storyboard_svg(run, options)
        case "svg":
            text = pictures.svg(run, options)
        case "mermaid":
            text = pictures.mermaid(run, options)
        case "json":
            text = json.dumps(pictures.run_json(run, options), ensure_ascii=False) + "\n"
        case _:
            text = pictures.text(run, options, width)
    return text.encode()
