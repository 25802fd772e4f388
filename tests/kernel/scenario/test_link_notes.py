"""The title and the notes in a link. tests/js/text/link-notes.test.js has the same cases."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest

from protocols import parse
from protocols.kernel.scenario.link_notes import NOTES_MAX, Notes, declared_of, read_notes
from protocols.teaching.link_fragment import fragment_fields

CASES = json.loads((Path(__file__).parents[2] / "support/link_notes.json").read_text("utf-8"))


@pytest.mark.parametrize("case", CASES["written"])
def test_notes_have_the_released_form_and_survive_chat_programs(case: dict[str, Any]) -> None:
    pictures = {one[0]: declared_of(one[2]) for one in case["notes"] if one[2:]}
    notes = Notes(case["title"], {one[0]: one[1] for one in case["notes"]}, pictures=pictures)
    assert notes.fields == case["fields"]
    fields = f"{notes.fields}&e=5"
    for changed in (
        f"#{fields}).",
        f"#{fields.replace('&', '&amp;')}",
        f"#{fields.replace('%', '%25')}",
        f"#{fields[:12]}\n> {fields[12:]}",
        f"#{quote(quote(fields))}",
        f"%23{fields}",
    ):
        link = f"https://parley.example/raft/?n=3{changed}"
        assert read_notes(link) == notes
        assert fragment_fields(link) == {"e": "5"}
        assert parse(link) == parse("raft/?n=3")


@pytest.mark.parametrize("case", CASES["read"])
def test_typed_and_damaged_links_give_what_can_be_read(case: dict[str, Any]) -> None:
    texts = {one[0]: one[1] for one in case["notes"]}
    pictures = {one[0]: declared_of(one[2]) for one in case["notes"] if one[2:]}
    expected = Notes(case["title"], texts, tuple(case["problems"]), pictures)
    assert read_notes(case["fragment"]) == expected


def test_the_limits_count_characters_and_notes() -> None:
    assert read_notes(f"#title={quote('😀' * 80)}").title == "😀" * 80
    assert read_notes(f"#title={'a' * 81}&note=1f:{'a' * 601}").problems == (
        "The title has 81 characters; the limit is 80.",
        "The note at tick 1 has 601 characters; the limit is 600.",
    )
    many = read_notes("#" + "&".join(f"note={tick}" for tick in range(30)))
    assert (len(many.notes), many.problems) == (NOTES_MAX, ("The link has more than 20 notes.",))
