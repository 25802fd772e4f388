"""`python manage.py wirejs` generates static/js/wire.js: the frames of the sockets as JSDoc types.

With them tsc checks that the browser reads what the server sends.
"""

from __future__ import annotations

import json
import re
import types
from collections.abc import Iterator
from typing import Annotated, Any, Literal, NotRequired, Union, get_args, get_origin, get_type_hints

import msgspec

from playground.features.rooms.model import frames as room_frames
from playground.features.rooms.model import lesson_shapes as room_lesson_shapes
from playground.features.rooms.model import own_steps, poll_shapes, presence, state
from playground.features.rooms.model.game import shapes as game_shapes
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.close_codes import CloseCode
from playground.management.generated_file import GeneratesFile
from playground.runs.wire import frames, protocol_shapes, run_shapes, view_shapes
from protocols import KINDS, report_shapes
from protocols.exams.diagram import shapes as diagram_shapes
from protocols.frontends.stage.stream import LONG_TICKS
from protocols.frontends.stage.view_windows import WINDOW_EVENTS
from protocols.teaching.lessons import shapes as lesson_shapes

HEAD = """/**
 * The shapes of the wire. Generated from playground/runs/wire/ and
 * playground/features/rooms/model/ by `python manage.py wirejs`; do not edit.
 */
"""
SIMPLE: dict[Any, str] = {
    int: "number",
    float: "number",
    str: "string",
    bool: "boolean",
    type(None): "null",
    Any: "any",
}


class Command(GeneratesFile):
    """Keeps the browser's types equal to Python's."""

    help = "Generate static/js/wire.js from the shapes of the wire."
    path = "static/js/wire.js"

    def text(self) -> str:
        """The whole text of wire.js."""
        constants = {
            "WIRE_VERSION": (
                run_shapes.WIRE_VERSION,
                "The version of the wire that this file describes.",
            ),
            "COUNT_MAX": (frames.COUNT_MAX, "No run has more events."),
            "FRAME_MAX_BYTES": (
                socket_limits.frame_max_bytes,
                "The server refuses a larger command.",
            ),
            "LONG_TICKS": (LONG_TICKS, "A run with more ticks may come in parts."),
            "WINDOW_EVENTS": (WINDOW_EVENTS, "The events whose views one `views` command brings."),
            "KINDS": (KINDS, "Every kind of event."),
            "CODES": (run_shapes.CODES, "Every code of a refusal."),
            "COMMANDS": (frames.COMMANDS, "What a command may ask for: exactly one of these keys."),
            "FRAMES": (frames.FRAMES, "What a frame down may be: exactly one of these keys."),
            "CLOSE_CODES": (
                {code.name.lower(): code.value for code in CloseCode},
                "The codes with which the server closes a socket.",
            ),
        }
        parts = [_constant(name, *about) for name, about in constants.items()]
        return HEAD + "\n" + "\n".join(parts) + "\n" + "\n".join(map(_typedef, _sent_shapes()))


def _constant(name: str, value: Any, said: str) -> str:
    if isinstance(value, int | dict):
        return f"/** {said} */\nexport const {name} = {_literal(value)};"
    lines = "\n".join(f"  {json.dumps(one)}," for one in value)
    shown = f"/** @type {{readonly string[]}} */ ([\n{lines}\n])"
    return f"/** {said} */\nexport const {name} = {shown};"


def _literal(value: Any) -> str:
    if not isinstance(value, dict):
        return str(value)
    rows = "".join(f"  {name}: {one},\n" for name, one in value.items())
    return f"/** @type {{const}} */ ({{\n{rows}}})"


def _classes() -> Iterator[Any]:
    """Every shape of the modules, in the order in which they are written."""
    rooms = (poll_shapes, room_lesson_shapes, own_steps, state, presence, game_shapes, room_frames)
    runs = (view_shapes, diagram_shapes, run_shapes, report_shapes)
    for home in (*runs, protocol_shapes, lesson_shapes, frames, *rooms):
        for name, thing in vars(home).items():
            named = isinstance(thing, type) and not name.startswith("_")
            ours = named and thing.__module__ == home.__name__
            if ours and (issubclass(thing, dict | msgspec.Struct) or hasattr(thing, "__total__")):
                yield thing


def _sent_shapes() -> list[Any]:
    """Commands are left out, because the server checks those; some of their parts come back."""
    sent = [shape for shape in _classes() if not _is_strict(shape)]
    types_used = " ".join(str(get_type_hints(shape)) for shape in sent)
    return [
        one for one in _classes() if one in sent or re.search(rf"\.{one.__name__}\b", types_used)
    ]


def _is_strict(shape: Any) -> bool:
    return issubclass(shape, msgspec.Struct) and shape.__struct_config__.forbid_unknown_fields


def _typedef(shape: Any) -> str:
    doc = [line.strip() for line in (shape.__doc__ or "").strip().splitlines()]
    hints = get_type_hints(shape, include_extras=True)
    defaulted = _defaulted(shape)
    rows = [f" * @typedef {{object}} {shape.__name__}"]
    rows += [_property(name, hint, name in defaulted) for name, hint in hints.items()]
    return "\n".join(["/**", *(f" * {line}".rstrip() for line in doc), " *", *rows, " */\n"])


def _defaulted(shape: Any) -> set[str]:
    """The fields that a client may leave out because we know their default; we send them all."""
    if not _is_strict(shape):
        return set()
    return {field.name for field in msgspec.structs.fields(shape) if not field.required}


def _property(name: str, hint: Any, optional: bool) -> str:
    hint, absent = _unwrapped(hint)
    shown = f"[{name}]" if optional or absent else name
    return f" * @property {{{_js(hint)}}} {shown}"


def _unwrapped(hint: Any) -> tuple[Any, bool]:
    """The type itself, and whether its field may be absent."""
    if get_origin(hint) is NotRequired:
        return get_args(hint)[0], True
    parts = [part for part in _options(hint) if part is not msgspec.UnsetType]
    absent = len(parts) < len(_options(hint))
    return (Union[tuple(parts)] if absent else hint), absent  # noqa: UP007 - built at run time


def _options(hint: Any) -> list[Any]:
    return list(get_args(hint)) if get_origin(hint) in (Union, types.UnionType) else [hint]


def _js(hint: Any) -> str:
    """A Python type as JSDoc writes it."""
    if hint in SIMPLE:
        return SIMPLE[hint]
    args = get_args(hint)
    match get_origin(hint):
        case origin if origin is Annotated:
            return _js(args[0])
        case origin if origin is Literal:
            return "|".join(json.dumps(one) for one in args)
        case origin if origin in (Union, types.UnionType):
            return "|".join(dict.fromkeys(_js(one) for one in args))
        case origin if origin is list:
            inner = _js(args[0])
            return f"({inner})[]" if "|" in inner else f"{inner}[]"
        case origin if origin is tuple:
            return f"[{', '.join(map(_js, args))}]"
        case origin if origin is dict:
            return f"Record<{_js(args[0])}, {_js(args[1])}>"
    return str(hint.__name__)
