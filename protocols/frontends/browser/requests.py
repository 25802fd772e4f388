"""Answers the requests of static/js/sandbox/, one at a time.

A request is `{"name": …, "args": {…}}`. Each reply is a line of JSON with one key: any number of
`line`, then one of `result`, `refusal`, `mistake` and `stopped`.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Generator
from pkgutil import resolve_name
from typing import Any, Final

from protocols import errors
from protocols.kernel.common.author_lines import mistake_in
from protocols.kernel.common.errors import Interrupted
from protocols.kernel.common.no_keyboard import refuse_keyboard

FUNCTIONS: Final = {
    "load": "protocols.frontends.browser.stage_commands:load",
    "warnings": "protocols.frontends.browser.stage_commands:warnings",
    "nearest": "protocols.frontends.browser.stage_commands:nearest",
    "command": "protocols.frontends.browser.stage_commands:command",
    "turn": "protocols.frontends.browser.stage_commands:turn",
    "close": "protocols.frontends.browser.stage_commands:close",
    "lab": "protocols.frontends.browser.lab_jobs:lines",
    "worksheet": "protocols.exercises.page_calls:loaded_worksheet",
    "check": "protocols.exercises.page_calls:results",
    "example": "protocols.frontends.browser.example:run_example",
    "svg": "protocols.frontends.browser.exports:svg",
    "mermaid": "protocols.frontends.browser.exports:mermaid",
    "text": "protocols.frontends.browser.exports:text",
    "json": "protocols.frontends.browser.exports:run_json",
    "view": "protocols.frontends.browser.exports:view",
    "slide": "protocols.frontends.browser.exports:slide",
    "storyboard": "protocols.frontends.browser.exports:storyboard",
}
"""What the page may call, with `args` as keyword arguments. A generator yields lines and returns
the result. Modules are imported on first use, because the browser compiles them slowly.
Each also needs its row in playground/features/sandbox/reply_shapes.py."""
SENTENCE_MAX_CHARS: Final = 1_000
"""of a mistake: an exception may quote a large value"""
Reply = dict[str, Any]


def serve() -> None:
    """Answer one request from standard input on standard error. `print` keeps standard output."""
    assert sys.__stdin__ is not None
    refuse_keyboard()  # `exit()` closes the new `sys.stdin`, and later requests must still arrive
    sys.stderr = sys.stdout

    def send(reply: Reply) -> None:
        sys.stdout.flush()
        print(json.dumps(reply, separators=(",", ":")), file=sys.__stderr__, flush=True)

    answer(json.loads(sys.__stdin__.readline()), send)


def answer(request: dict[str, Any], send: Callable[[Reply], None]) -> None:
    """Call the function and send its replies. Every exception becomes a reply."""
    try:
        result = resolve_name(FUNCTIONS[request["name"]])(**request["args"])
        send({"result": _stream(result, send) if isinstance(result, Generator) else result})
    except BaseException as error:
        send(_failure(error))


def _stream(lines: Generator[Any, None, Any], send: Callable[[Reply], None]) -> Any:
    while True:
        try:
            send({"line": next(lines)})
        except StopIteration as end:
            return end.value


def _failure(error: BaseException) -> Reply:
    if errors.is_out_of_memory(error):
        return {"stopped": "memory"}
    if isinstance(error, errors.Refused):
        if not isinstance(error.__cause__, errors.ProtocolMistake):
            told = error.of_action()
            refusal: Reply = {"code": told.code, "sentence": told.sentence, "hint": told.hint}
            if isinstance(error, errors.LinkFull):
                refusal["full"] = True
            return {"refusal": refusal}
        error = error.__cause__
    found = mistake_in(error, "") or errors.ProtocolMistake(f"{type(error).__name__}: {error}")
    file = found.file.removeprefix("protocols/")
    mistake = {"sentence": found.said[:SENTENCE_MAX_CHARS], "file": file, "line": found.line}
    return {"mistake": {**mistake, "mayRetry": True} if _was_interrupted(error) else mistake}


def _was_interrupted(error: BaseException | None) -> bool:
    """Whether the watchdog has stopped the code. It measures time, so a busy device may be why."""
    return error is not None and (
        isinstance(error, Interrupted) or _was_interrupted(error.__cause__ or error.__context__)
    )
