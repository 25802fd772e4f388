"""`check` reads the files that platforms and spreadsheets save, and writes one that they open."""

import html
import io
import subprocess
import sys
from urllib.parse import quote

import pytest

from protocols.__main__ import main
from tests.support.changed_links import IN_ADDRESSES, wrapped
from tests.teaching.homework.platform_exports import EXPORTS, export

START = "https://a.example/parley/two-generals/?variant=chain&r=3&k=1&a=attack&b=attack&seed=1"
RULES = "#goal=agreement&with=drop.1,partition.1"
CHALLENGE = START + RULES
RIGHT = f"{START}&do=drop:a%7Eb.Ack{RULES}&e=9"
WRONG = f"{START}&do=drop:b%7Ea.Ack{RULES}&e=9"
OTHER = "https://a.example/raft/?n=3&seed=1#goal=split_vote"
SHORT = "https://a.example/s/ab12cd34"
ADDED = ["solved", "why", "faults", "run"]
TABLE = [
    ["Name", "Notes", "Notes", "Answer"],
    ["Müller, Jörg", "a; b", 'said "no"\nand left', RIGHT],
    ["Zoë", "", "", WRONG],
    ["Ada", "", "", ""],
]
IN_CELLS = {
    "sentence": f"I think it is this one: {RIGHT}. Thanks!",
    "brackets": f"(see {START}&do=drop:a~b.Ack)",
    "no spaces": f"链接是{RIGHT}谢谢",
    "HTML": f'<p><a href="{html.escape(RIGHT)}">{START[:60]}...</a>&nbsp;</p>',
    "HTML text": f"<p>{html.escape(RIGHT).replace('&amp;', '<wbr>&amp;')}<br></p>",
    "Markdown": f"[my run]({RIGHT})",
    "Outlook": f"https://safelinks.example/?url={quote(RIGHT, safe='')}&data=05%7C&reserved=0",
    "Google": f"https://www.google.example/url?q={quote(RIGHT)}&sa=D&ust=1",
    "Google Docs": f"https://google.example/url?q={quote(RIGHT, safe=':/')}&sa=D",
    "encoded": quote(RIGHT, safe=""),
    "wrapped": wrapped(RIGHT, 72),
    "text below": f"{START}&do=drop:a~b.Ack\nThanks",
    "no scheme": RIGHT.removeprefix("https://"),
    "after the question": f"{CHALLENGE}\n{RIGHT}",
    "pasted twice": RIGHT + RIGHT,
    "long": f"{'x' * 200_000} {'<a ' * 20_000} {'a,' * 50_000} {RIGHT}",
} | {name: change(RIGHT) for name, change in IN_ADDRESSES.items()}


def saved(rows, separator=",", end="\r\n"):
    def cell(text):
        return '"{}"'.format(text.replace('"', '""')) if set(text) & {separator, *'"\n'} else text

    return "".join(separator.join(map(cell, row)) + end for row in rows)


def solved(outcome):
    return [one["solved"] for one in outcome.marks()]


@pytest.mark.parametrize(
    ("separator", "end", "encoding", "written"),
    [
        (",", "\n", "utf-8", "utf-8-sig"),
        (",", "\r\n", "utf-8-sig", "utf-8-sig"),
        (";", "\r\n", "cp1252", "cp1252"),
        (";", "\r", "mac-roman", "mac-roman"),
        ("\t", "\r\n", "utf-16", "utf-16"),
    ],
)
def test_the_result_has_the_form_of_the_input(check, separator, end, encoding, written):
    outcome = check(CHALLENGE, saved(TABLE, separator, end).encode(encoding), "--column", "4")
    rows = outcome.rows(written, separator)
    assert [row[:4] for row in rows] == TABLE and rows[0][4:] == ADDED
    assert [row[4] for row in rows[1:]] == ["yes", "no", "no"]
    assert outcome.content.startswith((b"\xef\xbb", b"\xff", b"\xfe")) == ("utf" in written)
    assert outcome.said == (
        "protocols: 1 of 2 solved, 1 not solved. 1 row has no link. "
        "The answers are from column 4 “Answer”.\n"
    )


@pytest.mark.parametrize(
    ("encoding", "name", "heading"),
    [
        ("cp1252", "Jörg Weiß", "Lösung"),
        ("cp1250", "Łukasz", "Odpowiedź"),
        ("cp1251", "Иван", "Ссылка"),
        ("cp932", "山田 表", "Link"),
        ("gbk", "张伟", "Link"),
    ],
)
def test_a_code_page_passes_through(check, encoding, name, heading):
    table = [["Wer", heading], [name, f"“{RIGHT}”"], ["Bo", WRONG]]
    outcome = check(CHALLENGE, saved(table, ";").encode(encoding), "--column", heading)
    rows = outcome.rows(encoding, ";")
    assert [row[:2] for row in rows] == table
    assert [row[2] for row in rows] == ["solved", "yes", "no"]


@pytest.mark.parametrize("platform", EXPORTS)
def test_an_export_in_a_code_page_gets_the_same_marks(check, platform):
    text = saved(export(platform, [(RIGHT, "Schön"), ("no idea", f"See {RIGHT}")])[0])
    assert check(CHALLENGE, text.encode("cp1252")).rows("cp1252") == check(CHALLENGE, text).rows()


@pytest.mark.parametrize("heading", ["Musterlösung", "Rückmeldung", "Bonne réponse"])
def test_the_teachers_column_is_recognised_in_a_code_page(check, heading):
    assert check(CHALLENGE, f"Name;{heading}\nAnn;{RIGHT}".encode("cp1252")).status == 2


def test_without_packages_the_command_names_the_one_it_needs():
    command = [sys.executable, "-S", "-m", "protocols", "check", CHALLENGE, "-"]
    done = subprocess.run(command, input="", capture_output=True, text=True, check=False)
    assert done.returncode == 2 and "pip install webencodings" in done.stderr


def test_the_line_that_names_the_separator_stays(check):
    outcome = check(CHALLENGE, "sep=;\r\n" + saved(TABLE, ";"), "--column", "Answer")
    assert outcome.content.startswith(b"sep=;\r\nName;Notes;Notes;Answer;solved;")


@pytest.mark.slow
def test_a_link_is_found_in_any_answer(check):
    marks = check(CHALLENGE, list(IN_CELLS.values())).marks()
    found = dict(zip(IN_CELLS, marks, strict=True))
    assert {name: one["why"] for name, one in found.items() if one["solved"] != "yes"} == {}


@pytest.mark.parametrize(
    ("text", "names", "marks"),
    [
        (f"{RIGHT}\n\n{WRONG}\n\n", ["column 1"], ["yes", "", "no"]),
        (f"Link\n{RIGHT}\n{html.escape(WRONG)}", ["Link"], ["yes", "no"]),
        (f"I could not do it\n{RIGHT}\nHere, at last: {RIGHT}", ["column 1"], ["no", "yes", "yes"]),
        (f"{CHALLENGE}\n{RIGHT}", ["column 1"], ["no", "yes"]),
        (f"Ada,{RIGHT}\nBo,{WRONG}", ["column 1", "column 2"], ["yes", "no"]),
        (f"Ada,\nBo,{RIGHT}", ["column 1", "column 2"], ["no", "yes"]),
        (f"a@b.example,no idea\nc@d.example,{RIGHT}", ["column 1", "column 2"], ["no", "yes"]),
        (f"Name,Link\nAda\nBo,{RIGHT},\nCy", ["Name", "Link", ""], ["no", "yes", "no"]),
        (f'Name,Link\n"Ada,no idea\nBo,"{RIGHT}"', ["Name", "Link"], ["no", "yes"]),
        (f'Name,"Solve {CHALLENGE}"\nAda,{RIGHT}', ["Name", f"Solve {CHALLENGE}"], ["yes"]),
        (f"ID,1: Do {OTHER},1.0\n7,{RIGHT},0", ["ID", f"1: Do {OTHER}", "1.0"], ["yes"]),
        (f"Email,Solve {SHORT} now\na@b.example,{RIGHT}", ["Email", f"Solve {SHORT} now"], ["yes"]),
        (f"Wer,Wie {WRONG}\n12345,{RIGHT}", ["Wer", f"Wie {WRONG}"], ["yes"]),
        (f"name,Such as {WRONG}\nAda,{RIGHT}", ["name", f"Such as {WRONG}"], ["yes"]),
        (f"Ada,Here: {WRONG}\nBo,{RIGHT}", ["column 1", "column 2"], ["no", "yes"]),
    ],
)
def test_lists_and_tables_with_and_without_a_header(check, text, names, marks):
    outcome = check(CHALLENGE, text)
    assert outcome.rows()[0] == [*names, *ADDED]
    assert solved(outcome) == marks


def test_a_comma_in_an_unquoted_link_does_not_end_its_cell(check):
    link = (
        "/raft/?n=3&do=cut:s1,s2/s3@5&do=request:s1:submit:a=1,b=2@3#goal=a,b&with=drop.1,crash.2"
    )
    rows = check(CHALLENGE, f"Name,Link,Mail\nAda,{link},ada@1.example").rows()
    assert rows[1][:3] == ["Ada", link, "ada@1.example"]


def test_a_title_above_the_header_is_not_marked(check):
    rows = check(CHALLENGE, f"Week 3,,\n\nName,Link,solved\nAda,{RIGHT},", "--column", "2").rows()
    assert [row[3] for row in rows] == ["", "", "solved 2", "yes"]


@pytest.mark.parametrize(
    "first",
    [
        "Ann,no idea",
        "Ann,no link",
        "Ann,-",
        f"Ann,I could not solve {CHALLENGE}",
        "Ann,\nCy,no answer",
        "Ann,keine Antwort,late",
    ],
)
def test_no_student_is_taken_for_the_header(check, first):
    options = ("--column", "2") if first.endswith(",late") else ()
    outcome = check(CHALLENGE, f"{first}\nBob,{RIGHT}", *options)
    assert outcome.marks()[0]["column 1"] == "Ann"
    assert solved(outcome) == ["no"] * len(first.splitlines()) + ["yes"]


def test_a_short_answer_is_not_the_header_of_a_list(check):
    assert solved(check(CHALLENGE, f"no idea\n{RIGHT}")) == ["no", "yes"]


def test_the_summary_says_how_to_name_an_unknown_header(check):
    text = f"Kuka,Linkkisi\nBob,{RIGHT}"
    assert "Row 1 is marked as a student's. If it is the header" in check(CHALLENGE, text).said
    named = check(CHALLENGE, text, "--column", "Linkkisi")
    assert named.said == "protocols: 1 of 1 solved.\n"


def test_plain_numbers_stay_numbers(check):
    cells = ["8", "7.5", "62,25", "10.00", "0.5", "-1", "-0,25", "66.666666666667"]
    for separator in ",;":
        outcome = check(CHALLENGE, saved([["Name"] * 9, [RIGHT, *cells]], separator))
        assert outcome.rows(separator=separator)[1][1:-4] == cells


def test_cells_stay_text(check):
    cells = ["007", "1234567890123456789", "=1+1", "+1", "@SUM(A1)", "-2+3", " =1", "\t=1", "1/3"]
    cells += ["-1.5+A1", "-1,5,=1", "07.5", "1.2.2027", "1e3", "\t7.5", "0.12345678901234567"]
    once = check(CHALLENGE, [[RIGHT, *cells, "\0=1", "12"]], "--column", "2")
    assert once.rows()[1][2:-4] == [*(f"'{one}" for one in cells), "'=1", "12"]
    assert check(CHALLENGE, once.content, "--column", "2").rows()[1][:-8] == once.rows()[1][:-4]


def test_a_column_with_the_teachers_solution_needs_a_choice(check):
    rows = [["Name", "Response 1", "Right answer 1"], ["Ada", WRONG, RIGHT], ["Bo", "-", RIGHT]]
    refused = check(CHALLENGE, saved(rows))
    assert refused.status == 2 and "--column: 2 “Response 1”, 3 “Right answer 1”" in refused.said
    for column in ("response 1", "2"):
        assert solved(check(CHALLENGE, saved(rows), "--column", column)) == ["no", "no"]
    assert "several columns" in check(CHALLENGE, saved(TABLE), "--column", "Notes").said


@pytest.mark.parametrize(
    "rows",
    [
        [["Name", "A", "B"], ["Ann", "-", RIGHT], ["Bo", "no idea", RIGHT]],
        [["Name", "A", "B"], ["Ann", WRONG, RIGHT], ["Bo", "-", RIGHT], ["Cy", WRONG, "-"]],
        [["Name", "A", "B"], ["Ann", SHORT, RIGHT], ["Bo", "-", "-"]],
        [["Name", "Response 1", "Right answer 1"], ["Ann", "-", RIGHT], ["Bo", "-", "-"]],
        [["Ann", WRONG, RIGHT], ["Bo", RIGHT, WRONG]],
        [["Name", "A", "B"], ["Ann", "no idea", f"See {RIGHT}"], ["Bo", RIGHT, ""]],
        [["Name", "A", "B"], ["Ann", "", RIGHT], ["Bo", WRONG, ""]],
        [["Name", "A", "B", "C"], ["Ann", "-", RIGHT, RIGHT], ["Bo", "-", RIGHT, RIGHT]],
        [["Name", "A", "B"], *[["Ann", "-", f"Katso {RIGHT}"]] * 2, ["Cy", "a.pdf", "Hyvä"]],
        [["Name", "A", "Question 1", "Response 1"], ["Ann", "", f"Such as {RIGHT}", "-"]],
        [["Ann", "no idea", RIGHT], ["Bo", RIGHT, ""]],
    ],
)
def test_no_student_passes_for_a_link_that_may_be_the_teachers(check, rows):
    refused = check(CHALLENGE, saved(rows))
    assert (refused.status, refused.content) == (2, b"") and "--column: " in refused.said
    assert solved(check(CHALLENGE, saved(rows), "--column", "2"))[0] != "yes"


@pytest.mark.parametrize(
    ("first", "second", "mark"),
    [
        (OTHER, RIGHT, "yes"),
        ("-", SHORT, "unknown"),
        ("https://code.example/ann99", WRONG, "no"),
        ("", f"{WRONG} https://github.com/ann99", "no"),
        ("", "https://bit.example/3xYz", "unknown"),
    ],
)
def test_the_summary_names_the_question_that_has_runs(check, first, second, mark):
    header = ["Name", "Grade/10.00", "Response 1", "Response 2"]
    outcome = check(CHALLENGE, saved([header, ["Ann", "-", first, second]]))
    assert solved(outcome) == [mark] and "from column 4 “Response 2”." in outcome.said


def test_two_questions_with_runs_need_a_choice(check):
    refused = check(CHALLENGE, f"Name,Grade/10.00,Response 1,Response 2\nAnn,-,{WRONG},{RIGHT}")
    assert refused.status == 2 and "--column: 3 “Response 1”, 4 “Response 2”." in refused.said


@pytest.mark.parametrize("platform", EXPORTS)
@pytest.mark.parametrize(
    "students",
    [
        [(RIGHT, ""), ("no idea", f"See {RIGHT}")],
        [(WRONG, f"See {RIGHT}"), (RIGHT, "Good"), ("", RIGHT)],
        [(WRONG, ""), ("", RIGHT)],
        [("no idea", f"See {RIGHT}"), ("", "")],
        [("", RIGHT)],
        [(RIGHT, f"Unlike {WRONG}"), ("", SHORT)],
    ],
    ids=["apart", "together", "wrong answer", "only feedback", "one student", "other links"],
)
def test_feedback_earns_no_mark(check, platform, students):
    rows, number = export(platform, students)
    outcome = check(CHALLENGE, saved(rows))
    assert solved(outcome) == ["yes" if answer == RIGHT else "no" for answer, _ in students]
    assert f"from column {number} " in outcome.said


@pytest.mark.parametrize("platform", EXPORTS)
def test_an_export_without_links_in_its_feedback_needs_no_choice(check, platform):
    rows, _ = export(platform, [("no idea", "Try again"), (RIGHT, "Good"), (RIGHT, "")])
    assert solved(check(CHALLENGE, saved(rows))) == ["no", "yes", "yes"]


@pytest.mark.parametrize(
    "text",
    [
        "Timestamp,Email Address,Your link\n1/3/2027 10:00:00,a@a.example,{}",
        "ID,Start time,Email,Name,Last modified time,Your link\n1,1/3/27 10:00:00,anonymous,,,{}",
    ],
    ids=["Google Forms", "Microsoft Forms"],
)
def test_a_form_with_one_question_needs_no_choice(check, text):
    assert solved(check(CHALLENGE, text.format(RIGHT))) == ["yes"]


def test_a_table_of_names_and_feedback_has_no_answers(check):
    assert check(CHALLENGE, f"Name,Feedback\nAnn,See {RIGHT}").status == 2


def test_a_question_that_each_section_of_a_form_repeats_can_count_in_all(check):
    outcome = check(CHALLENGE, f"Name,Link,Link\nAnn,{RIGHT},\nBo,,{WRONG}", "--column", "2,3")
    assert solved(outcome) == ["yes", "no"] and "columns 2 “Link”, 3 “Link”" in outcome.said


@pytest.mark.parametrize("link", [SHORT, CHALLENGE])
def test_the_link_in_a_question_is_no_answer(check, link):
    rows = [["Grade/1.00", "Question 1", "Response 1"], ["-", f"Solve {link}", "-"]]
    assert check(CHALLENGE, saved(rows)).marks()[0]["why"] == "There is no link to a run."


def test_the_name_of_a_column_shows_which_row_is_the_header(check):
    header = ["Wer", f"Wie {WRONG}"]
    outcome = check(CHALLENGE, saved([header, ["Ada", RIGHT]]), "--column", header[1])
    assert outcome.rows()[0][:2] == header and solved(outcome) == ["yes"]


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (f'[[{{"name":"Ann","a":"{RIGHT}"}},{{"name":"Bo","a":"{WRONG}"}}]]', "a JSON file"),
        (f"<!DOCTYPE html><table><tr><td>{RIGHT}<tr><td>{WRONG}</table>", "an HTML or XML file"),
        (b"PK\x03\x04\x14\x00", "save it as CSV"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1\0\0", "save it as CSV"),
        (b"%PDF-1.7", "a PDF or RTF file"),
        ("Name,Link".encode("utf-16-be"), "CSV in UTF-8"),
        ("Name,Link".encode("utf-16")[:-1], "a damaged letter"),
        ("Name,Link".encode("utf-16") + b"\xe4", "a damaged letter"),
        (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "not a text file"),
        (b"\xef\xbb\xbf\r\n", "is empty"),
    ],
)
def test_another_kind_of_file_is_refused(check, content, words):
    outcome = check(CHALLENGE, content)
    assert (outcome.status, outcome.content) == (2, b"") and words in outcome.said


def test_the_output_never_replaces_the_input(check, tmp_path):
    (tmp_path / "other.csv").symlink_to(tmp_path / "answers.csv")
    for name in ("answers.csv", "other.csv", "marks.xlsx"):
        assert check(CHALLENGE, RIGHT, "--output", str(tmp_path / name)).status == 2
        assert (tmp_path / "answers.csv").read_text() == RIGHT
    options = ("--output", str(tmp_path / "marks.csv"), "--format", "csv-semicolon")
    assert check(CHALLENGE, RIGHT, *options)[:2] == (0, b"")
    assert ";yes;" in (tmp_path / "marks.csv").read_text("utf-8")


def test_standard_input_and_a_terminal(monkeypatch, capsysbinary):
    monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(io.BytesIO(f"\x1b[2J {RIGHT}".encode())))
    monkeypatch.setattr(sys.stdout, "isatty", lambda: True)
    assert main(["check", CHALLENGE, "-"]) == 0
    shown = capsysbinary.readouterr().out
    assert shown.startswith(b"column 1,") and b",yes," in shown and b"\x1b" not in shown


def test_a_link_that_the_shell_has_cut_is_explained(capsys):
    assert main(["check", START.partition("&")[0]]) == 2
    assert "Put a link in quotes" in capsys.readouterr().err
