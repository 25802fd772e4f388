"""What `parley publish` makes of a teacher's lesson files."""

import json

import pytest

from playground.features.static_site import lessons
from protocols import Refused

HEAD = "# Title\n\n## Step\n\n[Tonight](/two-generals/?r=3#e=5)\n\n"  # what follows is in line 7


@pytest.fixture
def read(tmp_path, monkeypatch):
    """Reads files with these names and contents, without Parley's own tours."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(lessons, "tour_cards", dict)

    def read_files(files, encoding="utf-8"):
        for name, text in files.items():
            (tmp_path / name).write_text(text, encoding)
        return lessons.read_tours([(tmp_path / name).relative_to(tmp_path) for name in files])

    return read_files


def test_the_mistakes_of_all_files_have_their_lines(read):
    files = {"a.md": f"{HEAD}[S9](#s9)", "good.md": HEAD, "b.md": "No title"}
    with pytest.raises(Refused) as caught:
        read(files)
    assert [line.split()[0] for line in str(caught.value).splitlines()] == ["a.md:7:", "b.md:1:"]


def test_the_address_comes_from_the_name_of_the_file(read):
    tours = read({"Übung 1 (neu).md": HEAD, "第二课.md": HEAD}, "utf-16")
    assert [tour.card.name for tour in tours] == ["ubung-1-neu", "lesson-2"]


@pytest.mark.parametrize("names", [["paxos.md"], ["own.md"], ["Week 1.md", "week-1.txt"]])
def test_a_lesson_replaces_no_other_page(read, names):
    with pytest.raises(Refused, match=f"{names[-1]}: /learn/.* is taken by"):
        read(dict.fromkeys(names, HEAD))


def test_what_the_folder_cannot_do_is_a_warning(read, monkeypatch):
    monkeypatch.setattr(lessons, "SEARCH_SECONDS", 0)
    task = "## Task\n\n[Break it.](/two-phase-commit/#goal=agreement&with=drop.0)"
    (tour,) = read({"a.md": f"{HEAD}See [both](/compare/raft/paxos/).\n\n{task}"})
    assert "/compare/" not in json.dumps(tour.lesson)
    link, unsolved = tour.warnings
    assert link.startswith("a.md:3: “both” is shown without its link")
    assert unsolved.startswith("a.md:9: The search gave up")


def test_no_file_of_the_folder_has_the_teachers_notes(published):
    files = [file for file in published.glob("**/week-1*/**/*") if file.is_file()]
    files.append(published / "learn/week-1.md")
    assert len(files) > 10
    assert not [file for file in files if b"for the teacher" in file.read_bytes()]
