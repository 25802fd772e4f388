"""Writes the file of `parley export LINK --output run.html`."""

from __future__ import annotations

import sys
from typing import Final

from playground.features.web_page.saved_page import leaves_out_challenge, saved_page, subject_of
from protocols import Scenario
from protocols.exams.diagram.names import read_names
from protocols.frontends.cli.output_file import write_output
from protocols.teaching.link_fragment import read_notes

CHALLENGE_LEFT_OUT: Final = (
    "Left out: This page does not show the challenge. "
    "To keep it, export with --changes, and without --embed.\n"
)


def export(scenario: Scenario, link: str, output: str, *, changes: bool, embed: bool) -> int:
    """Writes the page to that file, or for `-` to standard output. Returns its size in bytes.

    Raises Refused, and what the protocol raises.
    """
    for problem in (*read_notes(link).problems, *read_names(link).problems):
        sys.stderr.write(f"Left out: {problem}\n")
    if leaves_out_challenge(link, changes=changes, embed=embed):
        sys.stderr.write(CHALLENGE_LEFT_OUT)
    content = saved_page(subject_of(scenario), link, changes=changes, embed=embed).encode()
    write_output(content, output)
    return len(content)
