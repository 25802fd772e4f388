"""The process that renders: python -m playground.infrastructure.render_pool.child DESCRIPTOR

On the connection with that descriptor it sends None when it is ready. It then answers each Job with
a Body, a Refused or a RenderBug. It does not import Django.
"""

from __future__ import annotations

import json
import sys
import traceback
from collections.abc import Callable
from contextlib import suppress
from time import process_time
from typing import Final

from playground.infrastructure.body_store import Body, compressed
from playground.infrastructure.child_processes import own_source
from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.job import Job, RenderBug
from playground.infrastructure.render_pool.qr_code import qr_file
from protocols import Refused, Run, Scenario, errors, parse, pictures
from protocols.exams.history.answer import answer as history_answer
from protocols.operating_system.process_limits import limit_this_process
from protocols.operating_system.processes import PipeEnd
from protocols.pictures.content.beginning import shortened
from protocols.pictures.preparation import STEADY_TICKS, prepare, run_for_export, within
from protocols.pictures.preview.preview_card import preview_file, preview_words
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.tasks import solution_steps

GZIP_LEVEL: Final = 6
SIZE_SAMPLE_EVENTS: Final = 2_000
"""from which the size of a JSON file is estimated"""
FROM_RUN: Final[dict[str, Callable[[Run, pictures.PictureOptions], str | bytes]]] = {
    "run.svg": pictures.svg,
    "run.png": pictures.png,
    "run.gif": pictures.gif,
    "run.mmd": pictures.mermaid,
    "run.txt": pictures.text,
    "run.json": lambda run, options: json.dumps(pictures.run_json(run, options)),
    "view.svg": pictures.view_svg,
    "slide.svg": pictures.slide_svg,
    "slide.png": pictures.slide_png,
    "storyboard.svg": pictures.storyboard_svg,
    "storyboard.png": pictures.storyboard_png,
}
PREVIEWS: Final = ("preview.png", "story.json")
FROM_TEXT: Final[dict[str, Callable[[str], bytes]]] = {
    "neutral.png": pictures.neutral_preview_png,
    "qr.svg": lambda link: qr_file(link, "svg"),
    "qr.png": lambda link: qr_file(link, "png"),
    "lesson.json": lambda text: json.dumps(read_lesson(text)).encode(),
    "history.json": lambda text: json.dumps(history_answer(text)).encode(),
    "solution.json": lambda link: json.dumps(solution_steps(link)).encode(),
}


def main() -> None:
    """Answer jobs until the parent ends."""
    limit_this_process(render_limits.nice, render_limits.memory_max_bytes)
    with PipeEnd(int(sys.argv[1])) as parent, suppress(EOFError, ConnectionError):
        parent.send(None)
        while True:
            parent.send(answer(parent.recv()))


def answer(job: Job) -> Body | Refused | RenderBug:
    """The job's file, or the exception that the parent shall raise."""
    try:
        own_source.load_in_child()
        return compressed(_render(job), GZIP_LEVEL)
    except Refused as refused:
        return refused
    except MemoryError:
        return errors.LimitReached("This picture needs too much memory.", job.advice)
    except Exception as error:
        if job.version and isinstance(error, errors.ProtocolMistake):
            return Refused(error.sentence)
        return RenderBug(traceback.format_exc())


def _render(job: Job) -> bytes:
    if job.kind in FROM_TEXT:
        made: str | bytes = FROM_TEXT[job.kind](job.subject)
    elif job.kind in PREVIEWS:
        made = _preview(job)
    else:
        made = FROM_RUN[job.kind](_prepared(parse(job.subject), job), job.options)
    content = made.encode() if isinstance(made, str) else made
    if len(content) > (most := render_limits.file_max_bytes):
        sentence = f"This file has {len(content):,} bytes; the server sends at most {most:,}."
        raise errors.LimitReached(sentence, job.advice)
    return content


def _preview(job: Job) -> str | bytes:
    """A chat program shows no refusal, so a run that is too long gets a neutral preview."""
    linked, is_picture = parse(job.subject), job.kind == "preview.png"
    try:
        shown = _prepared(shortened(linked), job)
    except errors.LimitReached:
        return pictures.neutral_preview_png(linked.protocol.title) if is_picture else "[]"
    return preview_file(shown, linked) if is_picture else json.dumps(preview_words(shown, linked))


def _prepared(scenario: Scenario, job: Job) -> Run:
    """Raises LimitReached as soon as it is clear that the job would pass a limit.

    It counts processor time, so that a busy server does not call a run too long.
    """
    name, advice = job.kind.removeprefix("run."), job.advice
    run = run_for_export(scenario, name)
    steps = prepare(run, name, job.options)
    size, counted, most = 0, 0, render_limits.file_max_bytes
    for step in within(steps, render_limits.slow_seconds, process_time, advice):
        if job.kind == "run.json" and step.ready >= SIZE_SAMPLE_EVENTS:
            size, counted = size + sum(map(len, run.lines[counted : step.ready])), step.ready
            if size * (step.expected / counted if step.tick >= STEADY_TICKS else 1) > most:
                said = f"This file would be too large; the server sends at most {most:,} bytes."
                raise errors.LimitReached(said, advice)
    return run


if __name__ == "__main__":
    main()
