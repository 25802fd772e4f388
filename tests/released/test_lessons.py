"""Lessons that were valid in a release keep their runs, right options and tasks."""

from pathlib import Path

import pytest

import protocols
from protocols.teaching.lessons.checker import check_file
from protocols.teaching.lessons.reader import read_lesson

DOUBT = "two-phase-commit/?n=2&mutation=doubt-aborts&do=fire:p1.decision@1"
RECORDED = {  # run, position, and the right option, the task or the exercise
    "lesson.md": [
        ("two-generals/?r=3", 16, 2),
        ("two-generals/?r=3&do=drop:a~b.Ack", 15, 1),
        ("two-generals/?r=4", None, ("agreement", {})),
    ],
    "lesson_actions.md": [
        ("raft/?n=3", 6, 1),
        ("raft/?n=3", 6, ("s1.role=leader", {})),
        ("two-generals/?r=3", 4, 2),
        ("two-generals/?r=1&seed=7&loss=0.3", None, ("agreement=holds", {"k": "5"})),
        (DOUBT, None, ("agreement=holds", {"mutation": ""})),
        (DOUBT, None, "raft-vote"),
    ],
}


def asked_in(step):
    if task := step["task"]:
        return task["goal"], task["parameters"]
    return step["question"]["right"] if step["question"] else step["exercise"]["name"]


@pytest.mark.parametrize("name", RECORDED)
def test_a_released_lesson_keeps_its_meaning(name):
    path = Path(__file__).with_name(name)
    assert check_file(path) == []
    steps = read_lesson(path.read_text("utf-8"))["lesson"]["steps"]
    assert [
        (one["moment"]["scenario"], one["moment"]["count"], asked_in(one)) for one in steps
    ] == [(protocols.parse(link).text, *rest) for link, *rest in RECORDED[name]]
