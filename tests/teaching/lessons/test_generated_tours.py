"""“Turn into a tour” keeps a sender's words, and the checker has nothing to say about them."""

import pytest

from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.spans import plain_text
from tests.support.in_node import answers_of_script

TEXTS = [
    *("A --> B", "[a](b)", "## two", "a ## b", "# one", "[x] done", "[a]: b", "[a][b]", "[ ]"),
    *("<!-- a -->", "Why? > So", "> a", "<details>a", "||a||", "☐ a", "- ( ) a", "a \u2014>"),
    *("%% a %%", "/* a */", "{>> a <<}", "::: notes", "Teacher notes: a", "!-- a", "<aside>"),
    *("see /raft/?n=3", "#e=3", "a %23e=3", "a {#b}", "&gt; a", "\uff1e a", "\uff03\uff03 a"),
    *("[a] (/b)", "a) [x] b", "• [x] a", "---", "\u2014", "`a`", "1. a", "a \\"),
]
TOUR = """(text) => page.tourOf(text, "/two-generals/?r=3&seed=1",
    [{ text, tick: 0, count: 2, detail: text, note: text }])"""


@pytest.mark.slow
def test_marks_in_titles_and_notes_stay_text_without_a_warning():
    wrong = {}
    for text, tour in zip(TEXTS, answers_of_script("lesson/markdown.js", TOUR, TEXTS), strict=True):
        file = read_lesson(tour)
        (step,) = file["lesson"]["steps"]
        read = [file["lesson"]["title"], step["title"], *map(plain_text, step["text"])]
        if file["warnings"] or read != [text, text, f"Tick 0. {text}", text]:
            wrong[text] = read, file["warnings"]
    assert not wrong
