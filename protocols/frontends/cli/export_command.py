"""The command `export`: writes a run to a file, which may also be a web page."""

from __future__ import annotations

import argparse
import re
import sys
from collections.abc import Callable
from typing import Final

import protocols
from protocols import Refused, Scenario
from protocols.frontends.cli import run_output
from protocols.frontends.cli.arguments import scenario_text
from protocols.frontends.cli.output_file import STANDARD_OUTPUT, check_writable, write_output
from protocols.kernel.scenario.link_parser import protocol_and_pieces
from protocols.kernel.scenario.link_text import split_link
from protocols.pictures.options import DEFAULT_OPTIONS

PAGE_OPTIONS: Final = ("changes", "embed")
PICTURE_OPTIONS: Final = (
    "theme",
    "ticks",
    "events",
    "show_all",
    "slide",
    "storyboard",
    "panels",
    "view",
)
EDITOR_PAGES: Final = ("edit", "new")
OTHER_PAGES: Final = {
    "a short link": re.compile(r"/s/\w+/?(?:#|$)"),
    "a link to a tour": re.compile(r"/learn/[\w-]+(?:/\d+)?/?(?:#|$)"),
    "a link to a comparison": re.compile(r"/compare/[\w-]+/[\w-]+/?(?:[?#]|$)"),
}
"""Their last word may be a slug, but they open another run than that protocol's page."""
HISTORY: Final = "history"


SaveWebPage = Callable[[Scenario, str, argparse.Namespace], int]
"""Writes the page of a run, given its link with the fragment and the options; returns its bytes.
The page needs templates, so `playground` brings this function."""


def export(
    options: argparse.Namespace, plain: list[str], save: SaveWebPage | None
) -> tuple[str, int]:
    """Writes the file. Returns the line to print, if any, and the run's status. Raises Refused."""
    plain = [_outside_editor(word) for word in plain]
    for word in plain:
        _refuse_other_pages(word)
    scenario = protocols.parse(_text_as_on_the_page(options, plain))
    if options.output is None:
        raise Refused("Which file?", "Add --output run.html.")
    name = run_output.chosen_format(options.format, options.output, with_web_page=True)
    check_writable(options.output)
    if name != run_output.WEB_PAGE:
        return _write_picture(scenario, options, plain)
    if given := _first_given(options, PICTURE_OPTIONS):
        hint = "Leave it out. A link that ends with #e=N opens after N events."
        raise Refused(f"--{given.replace('_', '-')} is for pictures, not for a web page.", hint)
    if save is None:
        raise Refused("This command writes no web page.", run_output.WEB_PAGE_HINT)
    link = next(word for word in plain if not re.match(r"[^\W\d]\w*=", word))
    size = save(scenario, link, options)
    if scenario.slug in protocols.own_slugs():  # the page tells its readers of these mistakes
        run = run_output.prepared_run(scenario, name, DEFAULT_OPTIONS)
        mistakes = run_output.display_mistakes(run)
        sys.stderr.writelines(f"Warning: {one}\n" for one in mistakes)
    return _written(options.output, size), run_output.check_to_end(protocols.Run(scenario))


def _outside_editor(word: str) -> str:
    """A link of the editor stands for a run of the file that was given with it."""
    if split_link(word)[0] not in EDITOR_PAGES or split_link(word)[0] in protocols.own_slugs():
        return word
    if not protocols.own_slugs():
        hint = "Download the code in the editor, and give that file before the link."
        raise Refused("This is a link to the editor, and no command runs the code in a link.", hint)
    return protocols.own_slugs()[0] + re.sub(r"^[^?#]*", "/", word)


def _refuse_other_pages(word: str) -> None:
    if split_link(word)[0] == HISTORY and HISTORY not in protocols.own_slugs():
        hint = "Share the link itself, which contains the whole history."
        raise Refused("This is a link to a history, which cannot be exported.", hint)
    for kind, pattern in OTHER_PAGES.items():
        if pattern.search(word):
            hint = "Open it in the browser, and copy the link of a single run from there."
            raise Refused(f"This is {kind}, which does not contain a run.", hint)


def _text_as_on_the_page(options: argparse.Namespace, plain: list[str]) -> str:
    """A link without a query opens the protocol's first scenario."""
    text = scenario_text(options, plain)
    protocol, pieces = protocol_and_pieces(text, protocols.get)
    return text if pieces else protocols.describe(protocol.slug())["first_scenario"]


def _first_given(options: argparse.Namespace, names: tuple[str, ...]) -> str | None:
    values = ((name, getattr(options, name)) for name in names)
    return next((name for name, value in values if value or type(value) is int), None)


def _write_picture(
    scenario: Scenario, options: argparse.Namespace, plain: list[str]
) -> tuple[str, int]:
    if given := _first_given(options, PAGE_OPTIONS):
        hint = "Leave it out, or use --output run.html."
        raise Refused(f"--{given} is only for a web page.", hint)
    options.theme = options.theme or "light"
    name, picture = run_output.export_name(options), run_output.picture_options(options, plain)
    run = run_output.prepared_run(scenario, name, picture)
    status = run_output.check_to_end(run)
    content = run_output.exported(run, name, picture, options.width)
    write_output(content, options.output)
    return _written(options.output, len(content)), status


def _written(output: str, size: int) -> str:
    """The line about a file of so many bytes; empty for standard output."""
    amount = f"{size / 1e6:.1f} MB" if size >= 1e6 else f"{max(round(size / 1e3), 1)} kB"
    return "" if output == STANDARD_OUTPUT else f"Wrote {output} ({amount})."
