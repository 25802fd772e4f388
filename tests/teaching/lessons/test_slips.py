"""A slip in a lesson is read as it was meant, or reported with its line."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

import protocols
from protocols.__main__ import main
from protocols.teaching.lessons.errors import BadLesson
from protocols.teaching.lessons.file_text import decode
from protocols.teaching.lessons.reader import read_lesson
from tests.support.lessons.outline import outline, words

PLAIN = """\
# Two generals

## One is lost

[Both attack tonight.](https://parley.example/two-generals/?r=3&seed=1#e=3)

Who attacks?

- [ ] Both
  > B misses a message.
- [x] Only A
  > A cannot see the loss.

Nobody confirms the last message.

<!-- SECRET: most pick the first. -->

## One more

[Leave one alone.](https://parley.example/two-generals/?r=4&seed=1#goal=agreement&with=drop.1)

> Which sender gets no answer?

The risk moves to B.
"""
TASK = "https://parley.example/two-generals/?r=4&seed=1#goal=agreement&with=drop.1"


def changed(*replacements):
    text = PLAIN
    for old, new in zip(replacements[::2], replacements[1::2], strict=True):
        assert old in text
        text = text.replace(old, new)
    return text


def with_text(text):
    """The text starts in line 7."""
    return changed("Who attacks?", f"{text}\n\nWho attacks?")


def warned_lines(file):
    return sorted({one["line"] for one in file["warnings"]})


def added_paragraphs(text):
    file = read_lesson(with_text(text))
    assert file["warnings"] == []
    return file["lesson"]["steps"][0]["text"][1:]


@pytest.mark.slow
@pytest.mark.parametrize(
    "note",
    [
        r"\<\!-- SECRET \--\>",
        r"\<!-- SECRET --\>",
        "&lt;!-- SECRET --&gt;",
        "<!— SECRET —>",
        "<!\u2013 SECRET\n\nSECRET →",
        "< !-- SECRET -->",
        "<-- SECRET -->",
        "<!- SECRET ->",
        "<!— SECRET",
        "SECRET -->",
        "%% SECRET %%",
        "%%\nSECRET\n\nSECRET\n%%",
        "{>> SECRET <<}",
        "{/* SECRET */}",
        "::: notes\nSECRET\n:::",
        '<aside class="notes">SECRET</aside>',
        "[//]: # (SECRET)",
        "**Teacher's note:** SECRET",
        "<!-- Draw A --> B. SECRET -->",
        "<!-- Draw A --> B --> A.\n\nSECRET -->",
    ],
)
def test_what_may_be_a_note_is_kept_from_students_with_a_warning(note):
    file = read_lesson(with_text(note))
    assert "SECRET" not in json.dumps([file["lesson"], file["warnings"]]) + file["markdown"]
    assert file["notes"][0].count("SECRET") == note.count("SECRET") + 1
    assert warned_lines(file)[0] == 7
    assert outline(file)["steps"] == outline(read_lesson(PLAIN))["steps"]


@pytest.mark.parametrize(
    "text", ["A ` sign <!-- SECRET `x` -->", "```\nx\n\n<!-- SECRET -->\n\n```python\ny\n```"]
)
def test_code_without_an_end_does_not_publish_a_note(text):
    file = read_lesson(with_text(text))
    assert "SECRET" not in json.dumps(file["lesson"]) + file["markdown"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("replacements", "lines"),
    [
        (("- [", "-["), []),
        (("- [", "   - [", "  >", "     >"), []),
        (("- [", "• ["), []),
        (("- [", "["), []),
        (("- [ ]", "- ☐", "- [x]", "- ☒"), []),
        (("- [ ] ", "- [ ]"), []),
        (("  >", "      >"), []),
        (("Only A", "~~Only A~~"), []),
        (("- [", "\\- \\[", "## ", "\\## ", "  >", "&#x20; >"), []),
        (("# Two", "\\# Two", "\n[", "\n\\[", "&", "\\&", "\n", "\n\n"), []),
        (("## ", "##"), []),
        (("## One more", "## One more {#more}", "> Which", "> [!TIP]\n> Which"), []),
        (("drop.1)\n", "drop.1)\n---\n"), []),
        (("The risk", "\\---\n\nThe risk"), []),
        (("#goal", "%23goal"), []),
        (("https://parley.example", "localhost:8000"), []),
        (("# Two generals", "---\ntitle: 'Two generals'\n---"), []),
        (("> Which", "\\> Which"), [22]),
        (("## One more", "---\nlayout: center\n---\n\n## One more"), [19]),
        (("Who attacks?", "```\n\nWho attacks?"), [7]),
        (("Who attacks?", f"![](data:image/png;base64,{'A' * 40_000})\n\nWho attacks?"), [7]),
    ],
    ids=lambda value: repr(value)[:50],
)
def test_a_slip_is_read_as_it_was_meant(replacements, lines):
    file = read_lesson(changed(*replacements))
    expected = outline(read_lesson(PLAIN))
    found = outline(file)
    found["steps"][0]["text"] = list(filter(None, found["steps"][0]["text"]))
    assert found == expected
    assert warned_lines(file) == lines
    assert read_lesson(file["markdown"])["lesson"] == file["lesson"]


def test_options_below_a_numbered_question():
    text = changed("Who attacks?\n", "1. Who attacks?", "- [", "   - [", "  >", "     >")
    question = read_lesson(text)["lesson"]["steps"][0]["question"]
    assert (words(question["text"]), question["right"]) == ("1. Who attacks?", 1)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "line", "said"),
    [
        (changed("  > A cannot see the loss.\n\n", ""), 12, "continues the option"),
        (changed("answer?\n\n", "answer?\n"), 23, "continues the option or quote"),
        (changed("  > A cannot", "> A cannot"), 12, "read as a hint"),
        (changed("- [ ] Both", "- None\n- [ ] Both"), 9, "no checkbox"),
        (changed("- [ ]", "- ( )", "- [x]", "- (x)"), 9, "checkbox"),
        (changed("?\n\n- [", "? - [", "\n- [", " - [", "\n  >", ""), 7, "checkbox"),
        (changed("first. -->", "first. →", "> Which", "<!-- Wait. -->\n> Which"), 16, "no end"),
        (changed("## One more", "### One more"), 18, "part of the step above"),
        (changed("## One more", "**One more**"), 20, "part of the step above"),
        (changed("## One more", "Next: ## One more"), 18, "this #"),
        (changed("[Leave", "1. [Leave"), 22, "no task"),
        (changed(TASK, "https://school.example/s/ABCD2345"), 20, "short link"),
        (changed(TASK, "https://other.example/raft/?utm_source=mail"), 20, "another site"),
        (changed(TASK, "notes.md"), 20, "cannot open"),
        (changed("> Which", "    > Which"), 22, "at once"),
        (changed("- [ ]", "-", "- [x]", "-"), 10, "at once"),
        (changed("alone.](", "alone.] ("), 20, "link is incomplete"),
        (changed("# Two generals", "# Two generals -->"), 1, "before this -->"),
        (with_text("A --> B"), 7, "before this -->"),
        (with_text("Remember\n---"), 7, "title of a step"),
        (with_text("```\nx\n\n## Next\n\n```"), 7, "contains a step"),
        (with_text("<details>It is A.</details>"), 7, "at once"),
        (with_text("[Two\nlines][nowhere]"), 7, "not a valid link"),
        (with_text("[With *emphasis*][nowhere]"), 7, "not a valid link"),
        (with_text("[unused]: https://example.org/"), 7, "No link uses"),
        (with_text("| a |\n|---|\n| 1 | 2 |"), 9, "more cells"),
        (with_text("\n".join(f"{'  ' * depth}- x" for depth in range(40))), 26, "too deeply"),
        (f"---\n## Lost\n---\n{PLAIN}", 1, "front matter"),
        (changed("Two generals", "Zwei GenerÃ¤le"), 1, "UTF-8"),
    ],
    ids=lambda value: str(value)[-20:],
)
def test_a_doubtful_file_stays_valid_and_gets_a_warning(text, line, said):
    assert [
        one
        for one in read_lesson(text)["warnings"]
        if one["line"] == line and said in one["sentence"]
    ]


def test_a_correction_that_would_be_a_mistake_is_left_out():
    file = read_lesson(changed("- [x]", "-[ ]", "- [ ]", "-[ ]"))
    assert file["lesson"]["steps"][0]["question"] is None
    assert any(
        one["line"] == 9 and "No option is right" in one["sentence"] for one in file["warnings"]
    )


def test_a_picture_that_makes_the_file_too_long_is_named():
    with pytest.raises(BadLesson, match="Line 7: This pasted picture"):
        decode(with_text(f"![](data:image/png;base64,{'A' * 600_000})").encode())


def test_a_list_of_twelve_levels_drops_nothing():
    [spans] = added_paragraphs("\n".join(f"{'  ' * depth}- x" for depth in range(12)))
    assert [span["depth"] for span in spans if "starts" in span] == list(range(1, 12))
    assert words(spans) == " ".join(["• x"] * 12)


def test_code_keeps_its_lines_and_its_marks():
    code = "##x\nif a --> b: %% c\n    -[x] y()"
    assert added_paragraphs(f"```\n{code}\n```") == [[{"text": code, "code": True, "block": True}]]


def test_a_table_keeps_its_cells():
    [spans] = added_paragraphs("| n | f |\n|---|---|\n|  | 1 |")
    cells = [span.get("starts", span["text"]) for span in spans]
    assert cells == ["row", "n", "cell", "f", "row", "cell", "1"]


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (r"The log is \[a\]\[b\].", "The log is [a][b]."),
        ("[Later](#one-more)", "Later"),
        ("The log is [], and C# has 100% of x > 1.", "The log is [], and C# has 100% of x > 1."),
    ],
)
def test_ordinary_text_gets_no_warning(text, shown):
    assert added_paragraphs(text) == [[{"text": shown}]]


def test_the_command_prints_warnings_and_succeeds(tmp_path, capsys):
    path = tmp_path / "lesson.md"
    path.write_text(with_text("%% SECRET %%"))
    assert main(["lesson", str(path)]) == 0
    printed = capsys.readouterr().out
    assert f"{path}:7: warning: This looks like a note" in printed
    assert "no mistakes" not in printed


@pytest.mark.slow
def test_the_command_loads_an_own_protocol(tmp_path):
    (tmp_path / "lesson.md").write_text("# Title\n## Step\n[Run](/mine/?seed=1)")
    for words_typed in (["new", "mine"], ["lesson", "mine.py", "lesson.md"]):
        # In a process of its own, because the protocol stays loaded.
        done = subprocess.run(
            [sys.executable, "-m", "protocols", *words_typed],
            cwd=tmp_path,
            env={"PYTHONPATH": str(Path(protocols.__file__).parents[1])},
            capture_output=True,
            text=True,
            check=True,
        )
    assert done.stdout == "lesson.md: no mistakes\n"
