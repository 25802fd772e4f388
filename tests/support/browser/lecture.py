"""A class's free play, which goes on while its host's tab is hidden."""

import json
import re
from pathlib import Path
from typing import Any

from tests.support.browser.lesson import Class
from tests.support.browser.stage import Stage

HIDDEN_TAB = Path(__file__).with_name("hidden-tab.js")


def set_hidden(stage: Stage, hidden: bool) -> None:
    stage.page.evaluate("hidden => setTabHidden(hidden)", hidden)


def tick(stage: Stage) -> int:
    return int(re.findall(r"\d+", stage.page.locator("#place").text_content() or "")[0])


def changes(lesson: Class, stage: Stage) -> list[dict[str, Any]]:
    frames = map(json.loads, lesson.frames[stage.page])
    return [one for frame in frames for one in frame.get("changes", {}).get("changes", [])]


def extensions(lesson: Class, stage: Stage) -> list[dict[str, Any]]:
    return [one for one in changes(lesson, stage) if one["body"].get("longer")]
