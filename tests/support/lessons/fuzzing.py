"""`python -m tests.support.lessons.fuzzing PARSER SECONDS SEED` feeds a parser bad input.

It ends with a traceback and the input if the parser raises anything but a refusal, or exceeds a
limit. The limits hold for the whole process, so the tests start this as a process of its own.
"""

import re
import resource
import signal
import sys
from contextlib import suppress
from pathlib import Path
from random import Random
from time import monotonic

import protocols
from protocols.teaching.lessons.errors import BadLesson
from protocols.teaching.lessons.file_text import decode
from protocols.teaching.lessons.links import read_run_link
from protocols.teaching.lessons.reader import read_lesson
from tests.support import diagrams

MEMORY_MAX_BYTES = 800 * 2**20
INPUT_MAX_CPU_SECONDS = 20
REPEATED_MAX_CHARS = 30_000
ROOT = Path(__file__).parents[3]
PIECES = [
    *"\n\r\t\0 \\`*_[]()<>#|&%=?/:@~,.-+!☒→\xa0\u202e\ufeff٣²",
    *("<!--", "-->", "%%", "<!—", "```\n", "~~~", "---\n", "\n## ", "\n# ", "\n- [x] ", "\n> "),
    *("- ", "> ", "1. ", "|-", "\n|a|\n|-|\n", "![", "](", "]: ", "{#", "&#x20;", "data:image/"),
    *("http://", "//[", "%23", "%25", "%ff", "&amp;", "#e=", "&vs=", "#goal=", "&with=", "&do="),
    *("&set=", "&n=", "&until=", "&live=1", "drop:", "crash:", "-1", "1e999", "nan", "9" * 30),
]


def lessons():
    """Mostly a lesson with short runs, so that the time goes into parsing."""
    paths = [
        *ROOT.glob("protocols/teaching/lessons/tours/*.md"),
        *ROOT.glob("tests/released/lesson*.md"),
    ]
    short = (ROOT / "tests/released/lesson.md").read_text("utf-8")
    return [path.read_text("utf-8") for path in sorted(paths)] + [short] * 200


def links():
    in_lessons = re.findall(r"(?:https://|\(#)[^\s)]+", "".join(dict.fromkeys(lessons())))
    presets = [
        f"/{slug}/?{preset.query}"
        for slug in protocols.catalogue()
        for preset in protocols.get(slug).presets
    ]
    return [link.lstrip("(") for link in in_lessons] + presets


def given_times():
    return [
        "/raft/?do=lag:s1~s2:3&do=fire:s2.election.running@10&do=lag:s3/s1,s2:1000",
        "/bully/?n=7&t_ok=2&skips=1&do=lag:4,5~6,7:12&do=fire:4.answer.running@1",
    ]


def damaged(samples, random):
    text = random.choice(samples)
    for _ in range(random.choice([1, 1, 2, 4, 12])):
        start = random.randint(0, len(text))
        end = start + random.choice([0, 0, 1, 3, 40])
        other = random.choice(samples)
        at = random.randrange(len(other))
        new = random.choice(["", other[at : at + 30], *random.sample(PIECES, 3)])
        if random.random() < 0.05:
            new += random.choice(["", *PIECES])
            new *= random.randint(1, REPEATED_MAX_CHARS // max(len(new), 1))
        text = text[:start] + new + text[end:]
    return text


def try_lesson(text, random):
    content = text.encode(random.choice(["utf-8"] * 6 + ["utf-16", "cp1251"]), "replace")
    try:
        messages = read_lesson(decode(content))["warnings"]
    except BadLesson as bad:
        messages = bad.errors
    assert all(one["line"] >= 1 and one["sentence"] for one in messages)


def try_link(text, _random):
    with suppress(protocols.Refused):
        scenario = protocols.parse(text)
        assert protocols.parse(scenario.text) == scenario
    with suppress(protocols.Refused):
        protocols.salvage(text)
    with suppress(protocols.Refused):
        read_run_link(text, protocols.parse("two-generals/?r=3"))


def fuzz(parser, seconds, seed):
    samples, attempt = {
        "lessons": (lessons, try_lesson),
        "links": (links, try_link),
        "times": (given_times, try_link),
        "diagrams": (diagrams.links_to_damage, diagrams.try_link),
    }[parser]
    inputs, deadline, count = samples(), monotonic() + seconds, 0
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY_MAX_BYTES, MEMORY_MAX_BYTES))
    # KeyboardInterrupt passes every `except Exception` of the parser.
    signal.signal(signal.SIGVTALRM, signal.default_int_handler)
    while monotonic() < deadline:
        random = Random(f"{seed} {count}")
        text = damaged(inputs, random)
        signal.setitimer(signal.ITIMER_VIRTUAL, INPUT_MAX_CPU_SECONDS)
        try:
            attempt(text, random)
        except BaseException as error:
            error.add_note(f"Input {count} of seed {seed}: {text!r}")
            raise
        count += 1
    sys.stdout.write(f"{parser}: {count} inputs\n")


if __name__ == "__main__":
    fuzz(sys.argv[1], float(sys.argv[2]), sys.argv[3])
