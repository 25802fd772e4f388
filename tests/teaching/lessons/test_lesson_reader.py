"""Reading a lesson: files as people save them, notes, links, and the line of each mistake."""

import json
from pathlib import Path

import pytest

from protocols.__main__ import main
from protocols.teaching.lessons import runs
from protocols.teaching.lessons.errors import BadLesson
from protocols.teaching.lessons.file_text import decode
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.spans import plain_text

ROOT = Path(__file__).parents[3]
EXAMPLE = (ROOT / "tests/released/lesson.md").read_text("utf-8")
HEAD = "# Title\n## Step\n[Tonight](/two-generals/?r=3#e=5)\n\n"  # what follows is in line 5
SAVED = {
    **{name: EXAMPLE.encode(name) for name in ("utf-8-sig", "utf-16")},
    **{
        repr(new): EXAMPLE.replace(old, new).encode()
        for old, new in [
            ("\n", "\r\n"),
            ("\n", "\r"),
            ("- [", "* ["),
            ("- [ ]", "- []"),
            ("- [ ]", "- \\[ \\]"),
            ("[x]", "[X]"),
            ("## ", "##\xa0"),
            ("  >", "\t>"),
            ("~", "%7E"),
            ("~", "\\~"),
            ("&", "&amp;"),
            ("#e=16", "&utm_source=mail#e=16&b=0123abcd"),
            ("][tonight]", "](http://127.0.0.1:8000/two-generals/?r=3#e=16)"),
        ]
    },
}


@pytest.mark.parametrize(
    ("content", "line"),
    [
        (f"{HEAD}Zähler".encode("cp1252"), 5),
        (f"{HEAD}Два".encode("cp1251"), 5),
        (f"{HEAD}cut".encode("utf-16")[:-1], 5),
        (HEAD.encode("utf-16-le"), 1),
    ],
)
def test_another_encoding_is_refused_at_its_line(content, line):
    with pytest.raises(BadLesson) as bad:
        read_lesson(decode(content))
    [error] = bad.value.errors
    assert error["line"] == line and "Save it as UTF-8" in error["sentence"]


def step_with(text):
    return read_lesson(HEAD + text)["lesson"]["steps"][0]


def errors_in(text):
    with pytest.raises(BadLesson) as caught:
        read_lesson(text)
    return [(one["line"], one["sentence"]) for one in caught.value.errors]


@pytest.mark.slow
@pytest.mark.parametrize("variant", SAVED)
def test_the_way_of_saving_does_not_change_the_lesson(variant):
    assert read_lesson(decode(SAVED[variant]))["lesson"] == read_lesson(EXAMPLE)["lesson"]


def test_links_may_be_copied_from_a_published_folder():
    lesson = (
        "# T\n## S\n[Run]({0}/two-generals/?r=3&seed=1#e=5) [Write it.]({0}/exercises/raft-vote/)"
    )
    on_server = read_lesson(lesson.format(""))["lesson"]
    assert read_lesson(lesson.format("https://school.example/2027/parley"))["lesson"] == on_server
    other = "https://school.example/tools/dice/?seed=1"
    assert step_with(f"[Dice]({other})")["text"][-1] == [{"text": "Dice", "href": other}]


def test_the_example_of_the_documentation():
    text = (ROOT / "docs/lessons.md").read_text("utf-8").split("```markdown\n")[1].split("```")[0]
    first, second = read_lesson(text)["lesson"]["steps"]
    question = first["question"]
    assert (question["right"], question["action"]) == (0, "Drop the last message.")
    assert question["outcome"]["scenario"].endswith("&do=drop:a~b.Ack")
    assert second["task"]["allowed"] == {"drop": 1}
    assert list(map(plain_text, second["hints"])) == ["Which sender never gets an answer?"]
    assert plain_text(second["explanation"][0]).startswith("The last message")


def test_students_get_no_note_wherever_it_stands():
    read = read_lesson(
        f"<!-- secret 1 -->\n{HEAD}Which <!-- secret 2 -->`<!-- code -->`?\n"
        "- [x] A <!-- secret 3 -->\n<!-- secret 4\n\n## secret 5 -->\n- [ ] B\n"
        "## Next <!-- secret 6 -->"
    )
    assert [note.count("secret") for note in read["notes"]] == [5, 1]
    assert "secret" not in json.dumps(read["lesson"]) + read["markdown"]
    assert plain_text(read["lesson"]["steps"][0]["question"]["text"]) == "Which <!-- code -->?"
    assert read_lesson(read["markdown"]) == read | {"notes": ["", ""]}


@pytest.mark.parametrize(
    ("text", "span"),
    [
        ("<b>x</b> log[i][j]", {"text": "<b>x</b> log[i][j]"}),
        ("[**B**](#b)", {"text": "B", "strong": True, "node": "b"}),
        ("[m](#a%7Eb.Ack)", {"text": "m", "message": "a~b.Ack"}),
        ("[x](https://example.org/raft/)", {"text": "x", "href": "https://example.org/raft/"}),
        ("[x](https://parley.example/learn/)", {"text": "x", "href": "/learn/"}),
        ("[x](notes.md)", {"text": "x"}),
    ],
)
def test_spans(text, span):
    assert step_with(text)["text"][1] == [span]


def test_a_step_takes_its_look_from_the_link_to_its_run():
    text = "# T\n## A\n[x](/raft/?n=3#view=majorities&quiet=show&clocks=vector)\n## B\n[y](/raft/)"
    steps = read_lesson(text)["lesson"]["steps"]
    looks = [(step["view"], step["quiet"], step["clocks"]) for step in steps]
    assert looks == [("majorities", "show", "vector"), ("", "", "")]


@pytest.mark.parametrize(
    ("target", "button"),
    [
        ("#goal=agreement&with=drop.1", ""),
        ('#goal=agreement&with=drop.1 "No parameter"', ""),
        ("#set=r=1&set=loss=0.5", "Set “Messages” to 1, set “Loss” to 0.5"),
        ('#set=r=1 "Plan one message"', "Plan one message"),
        (f'#set=r=1 "{"long " * 20}"', "Set “Messages” to 1"),
        ("/paxos/?wait=9#do=request:p2:propose:value=y@5", "P2 at tick 5: Propose a value (y)"),
        ("/raft-kv/?n=3#set=prevote=1", "Turn on “PreVote”"),
        ("/raft-kv/?n=3#set=reads=lease", "Set “Reads” to “lease”"),
        ("/raft-kv/?mutation=applies-retries#set=mutation=none", "Fix the bug"),
        (
            "/raft-kv/?n=3#set=mutation=applies-retries",
            "Turn on the bug “A server applies a repeated write again”",
        ),
    ],
)
def test_a_task_that_changes_a_parameter_or_makes_a_request_has_a_button(target, button):
    assert step_with(f"[Try it.]({target})")["task"]["button"] == button


def test_a_pasted_address_is_a_link_and_a_listed_challenge_is_no_task():
    step = step_with("See http://localhost/raft/?n=3#e=6.\n\n- [Try](#goal=agreement&with=drop.1)")
    assert step["text"][1][1]["moment"]["count"] == 6
    assert step["task"] is None
    assert step["text"][2][1]["href"].endswith("#goal=agreement&with=drop.1")


@pytest.mark.parametrize(
    ("text", "line", "said"),
    [
        ("One\ntwo [x](/raft/?n=99)", 6, "n=99"),
        ("[x](/rafft/?n=3)", 5, "rafft"),
        ("[x][nowhere]", 5, "not a valid link"),
        ("[x](javascript:void)", 5, "not a valid link"),
        ("[x](#e=999)", 5, "after the end"),
        ("[x](#e=a~b.Ack.9)", 5, "does not occur"),
        ("[x](#a~b.Akc)", 5, "Similar names: a~b.Ack"),
        ("[x](#gaol=agreement)", 5, "not a key"),
        ("[x](#vs=r=3&do=drop:a~b.Ack)", 5, "%26"),
        ("[x](#view=logs)", 5, "Known: knowledge"),
        ("[x](#sees=c)", 5, "Known: a, b"),
        ("[x](#quiet=1)", 5, "Known: show, hide"),
        ("[x](#goal=peace)", 5, "no property"),
        ("[x](#goal=c.decision=hold)", 5, "no node"),
        ("[x](#goal=a.mood=hold)", 5, "no field"),
        ("[x](#goal=agreement&with=rain.1)", 5, "not a fault"),
        ("[x](#goal=agreement=holds)", 5, "already"),
        ("[x](#goal=agreement&do=drop:b~a.Ack)", 5, "does not reach"),
        ("[x](#do=drop:a~b.Ack.9)", 5, "no effect"),
        ("[x](#set=r=3)", 5, "changes nothing"),
        ("[x](#set=r=1)\n[y](#set=r=2)", 6, "one task"),
        ("[x](/exercises/none/)", 5, "no coding exercise"),
        ("Q?\n- [ ] A\n- [ ] B", 6, "No option is right"),
        ("Q?\n- [x] A\n- [x] B", 6, "lines 6, 7"),
        ("Q?\n- [ ] A\n- [x] [B](#goal=agreement)", 7, "shows otherwise"),
        ("Q?\n- [x] A", 6, "2 to 6"),
        ("Q?\n- [x] A\n- [ ] A", 7, "Two options"),
        ("Q?\n- [x] A\n- [ ] " + "B" * 61, 7, "61 characters"),
        ("Q?\n- [x] A\n> reply\n- [ ] B", 8, "indent"),
        ("<!-- a\nb -->\n<!-- c", 7, "no end"),
        ("##", 5, "0 characters"),
        ("# Again", 5, "one title"),
        pytest.param("## More\n" * 50, 54, "at most 50", id="steps"),
        pytest.param("x" * 32_000, 5, "32,000", id="size"),
    ],
)
def test_a_mistake_names_its_line(text, line, said):
    [(found, sentence)] = errors_in(HEAD + text)
    assert found == line and said in sentence


@pytest.mark.parametrize("text", ["", "PK\3\4\0", "Text", "# Title"])
def test_a_file_that_is_no_lesson(text):
    assert [line for line, _ in errors_in(text)] == [1]


def test_each_step_reports_its_mistake_and_front_matter_counts_as_lines():
    text = f"---\ntitle: x\n---\n{HEAD}[x](#x)\n## Next\n[y](#y)"
    assert [line for line, _ in errors_in(text)] == [8, 10]


def test_the_events_of_all_runs_are_limited(monkeypatch):
    monkeypatch.setattr(runs, "EVENTS_MAX", 30)
    [(line, sentence)] = errors_in(HEAD + "[x](/raft/?n=5)")
    assert line == 5 and "more than 30 events" in sentence


def test_the_command_reports_a_task_without_a_solution(tmp_path, capsys):
    good, bad = tmp_path / "my lesson.md", tmp_path / "bad.md"
    good.write_bytes(SAVED["utf-16"])
    bad.write_text(HEAD + "[x](#goal=agreement)")
    assert main(["lesson", str(good)]) == 0
    assert main(["lesson", str(bad), str(good)]) == 1
    assert f"{bad}:2: The search found no run" in capsys.readouterr().out
    assert main(["lesson", str(tmp_path)]) == main(["lesson"]) == 2
