"""Has the child processes of the renderer read lessons and solve tasks, within their limits.

Both functions block. They raise Unavailable at a limit, and RenderBug.
"""

from __future__ import annotations

import gzip
import json
from typing import Any, cast

from playground.infrastructure.render_pool import render_limits
from playground.infrastructure.render_pool.job import Interrupted, Job, TooManyPictures, Unavailable
from playground.infrastructure.render_pool.renderer import RENDERER
from protocols.teaching.lessons.shapes import LessonFile, SolutionStep


def read_in_child(text: str, address: str) -> LessonFile:
    """The lesson that a client at this address has sent. Raises BadLesson."""
    return cast(LessonFile, _answer(Job("lesson.json", text), address))


def solve_in_child(task_link: str, address: str) -> list[SolutionStep]:
    """The solution of a task. Raises Refused if there is none."""
    return cast(list[SolutionStep], _answer(Job("solution.json", task_link), address))


def _answer(job: Job, address: str) -> Any:
    """The renderer's refusals that speak only of pictures get other sentences."""
    try:
        return json.loads(gzip.decompress(RENDERER.render(job, address).gzipped))
    except Interrupted as error:
        said = f"The runs of this tour took more than {render_limits.slow_seconds:g} seconds."
        raise Interrupted(said, "Try again, or use shorter runs.") from error
    except TooManyPictures:
        raise
    except Unavailable as error:
        raise Unavailable("The server is busy.", "Try again in a minute.") from error
