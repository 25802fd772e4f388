"""No student gets `yes` for a solution outside the column of the students' answers."""

import csv
import io
from collections import Counter

import pytest

from tests.support.seeds import has_reached, seeded
from tests.teaching.homework.platform_exports import EXPORTS, export

START = "http://a.example/two-generals/?r=3"
CHALLENGE = f"{START}#goal=agreement&with=drop.1"
RIGHT, WRONG = f"{START}&do=drop:a~b.Ack", f"{START}&do=drop:b~a.Ack"
NO_SOLUTIONS = ["", "-", "no idea", "42", "run.pdf", f"{START}&seed=1", CHALLENGE, WRONG]
TEACHERS = ["Teacher", "Notes", "Feedback", "Solution", "Musterlösung", "Tutor's hint", "Key"]
TEACHERS += ["Right answer 1", "What the lecturer has written about your solution"]
NEUTRAL = ["Answer", "Link", "Your link", "Response 1", "Online text", "Essay", "Week 3", "答案"]
HEADINGS = [*TEACHERS, *NEUTRAL, "", "Name", "Email", "Points", "Response 2", "102: Link", "2027"]
HEADINGS += [name for header, _ in EXPORTS.values() for name in header.split("|")]
PERSONS = [{"Name": "Ann"}, {"Wer": "Ann"}, {"Student": "Ann", "Email": "a@a.example", "ID": "7"}]


def saved(rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue()


def own_table(rng, answers):
    person = rng.choice(PERSONS)
    rows = [[*person, rng.choice(NEUTRAL)], *([*person.values(), one] for one in answers)]
    return rows, len(person)


def with_solution(rng, rows, answers_at):
    """The solution is in a new column, or replaces one that has neither names nor answers."""
    at = rng.randint(0, len(rows[0]))
    is_replaced = at > answers_at and rng.random() < 0.5
    text = rng.choice([RIGHT, f"Try {RIGHT}"])
    cells = [text, *(rng.choice([text, text, "", "Good", WRONG]) for _ in rows[2:])]
    heading = rng.choice([rng.choice(HEADINGS), rng.choice(NEUTRAL), rng.choice(rows[0])])
    column = zip(rows, [heading, *rng.sample(cells, len(cells))], strict=True)
    return [[*row[:at], cell, *row[at + is_replaced :]] for row, cell in column]


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(3))
def test_a_solution_in_any_other_column_under_any_heading_earns_no_mark(check, seed):
    rng, statuses = seeded(seed), Counter()
    for _ in range(150):
        choices = rng.sample(NO_SOLUTIONS, rng.randint(1, 3))
        answers = rng.choices(choices, k=rng.randint(1, 4))
        if rng.random() < 0.5:
            rows, number = export(rng.choice([*EXPORTS]), [(one, "") for one in answers])
            rows = with_solution(rng, rows, number - 1)
        else:
            rows = with_solution(rng, *own_table(rng, answers))[rng.random() < 0.2 :]
        outcome = check(CHALLENGE, saved(rows))
        assert b",yes," not in outcome.content, rows
        assert outcome.status == 0 or "--column" in outcome.said, rows
        statuses[outcome.status] += 1
    assert has_reached(statuses[0] > 30 and statuses[2] > 30)


@pytest.mark.parametrize("person", PERSONS)
def test_the_only_column_counts_unless_its_heading_suggests_the_teacher(check, person):
    for heading in (*NEUTRAL, "Paste the link to your solution", *TEACHERS):
        outcome = check(CHALLENGE, saved([[*person, heading], [*person.values(), RIGHT]]))
        expected = (2, False) if heading in TEACHERS else (0, True)
        assert (outcome.status, b",yes," in outcome.content) == expected, heading


def test_the_question_names_the_candidates(check):
    text = f"Name,Answer,Teacher\nAda,{START}&seed=1,Try {RIGHT}\nBob,no idea,"
    refused = check(CHALLENGE, text)
    assert (refused.status, refused.content) == (2, b"")
    assert refused.said.endswith("--column: 2 “Answer”, 3 “Teacher”.\n")
    assert "0 of 1 solved" in check(CHALLENGE, text, "--column", "Answer").said


def test_a_row_of_totals_is_no_failed_student(check):
    text = f"Name,Answer,Points\nPoints Possible,,10\nAda,{RIGHT},\nBo,{WRONG},\nOverall average,,"
    checked = check(CHALLENGE, f"{text}\nMax,,\nTotal,{RIGHT},")
    assert "2 of 3 solved, 1 not solved. 1 row has no link." in checked.said
    assert [row["solved"] for row in checked.marks()] == ["", "yes", "no", "", "no", "yes"]


@pytest.mark.parametrize(
    "time",
    [
        "5 Jan 2027",
        "05-Jan-27",
        "Jan 5th, 2027 at 10:15 AM",
        "Tuesday, 5 January 2027, 10:15 AM",
        "Tue Jan  5 10:15:00 2027",
        "5. März 2027 10:15",
        "5 de enero de 2027",
        "2027年1月5日 10:15",
        "10:15",
    ],
)
def test_a_column_of_dates_has_no_answers(check, time: str):
    text = f'Name,Submitted,Run\nAda,"{time}",{RIGHT}\nBo,"{time}",{WRONG}'
    assert "1 of 2 solved" in check(CHALLENGE, text).said


@pytest.mark.parametrize("answer", ["I tried 5 runs", "drop 1 of 20", "5 Jan 2027: no idea"])
def test_a_column_of_words_with_numbers_may_have_answers(check, answer: str):
    assert check(CHALLENGE, f"Name,Submitted,Run\nAda,{answer},{RIGHT}").status == 2
