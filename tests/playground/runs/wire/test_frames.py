"""Commands from anybody are read or refused, and wire.js has the shapes that are sent."""

from __future__ import annotations

import json
from collections.abc import Callable
from typing import Any

import msgspec
import pytest
from django.core.management import CommandError, call_command
from hypothesis import given
from hypothesis import strategies as st

from playground.features.pages.protocol_list import first_scenario
from playground.infrastructure.transport import socket_limits
from playground.runs.wire import frames, protocol_shapes, run_shapes
from playground.runs.wire.frames import id_of, read_command, write
from protocols import KINDS, catalogue, describe, errors, header, parse, report_shapes
from protocols.kernel import as_far_as_fits
from protocols.kernel.scenario.link_notes import Declared
from tests.conftest import GOLDEN
from tests.support.longest_words import LONGEST
from tests.support.reference_client import Conversation, TraceClient, whole, wire_events
from tests.support.variants import sampled

LONG = "x" * 200


def refused(frame: Any) -> errors.Refused:
    with pytest.raises(errors.Refused) as caught:
        read_command(frame)
    assert caught.value.sentence
    assert caught.value.hint
    return caught.value


@pytest.mark.parametrize(
    "frame",
    [
        '{"id":"c1","open":{"scenario":"a/?b=1"}}',
        '{"id":"c1","open":{"scenario":"a/?b=1","have":12,"digest":"' + "0" * 64 + '"}}',
        '{"id":"c2","add":"drop:3~1.Order"}',
        '{"id":"c3","remove":"drop:3~1.Order"}',
        ' {"ping" : true , "id" : "c4"} ',
    ],
)
def test_commands_are_read(frame: str) -> None:
    assert read_command(frame).id == json.loads(frame)["id"]


@pytest.mark.parametrize(
    "frame",
    [
        "",
        "null",
        "[]",
        "7",
        "{}",
        "{",
        '{"id":"c1"}',
        '{"id":"c1","ping":false}',
        '{"id":"c1","ping":1}',
        '{"id":"c1","extend":0}',
        '{"id":"c1","near":5}',
        '{"id":"c1","move":-1}',
        '{"id":"c1","views":1e9}',
        '{"id":"c1","steps":{"asked":1,"notes":[{"key":"3","text":"Secret"}]}}',
        '{"id":"c1","ping":true,"add":"x"}',
        '{"id":"c1","ping":true,"more":1}',
        '{"id":"","ping":true}',
        '{"id":7,"ping":true}',
        '{"id":"<b>","ping":true}',
        f'{{"id":"{LONG}","ping":true}}',
        '{"id":"c1","open":"a"}',
        '{"id":"c1","open":{}}',
        '{"id":"c1","open":{"scenario":"a","have":-1}}',
        '{"id":"c1","open":{"scenario":"a","have":1e9}}',
        '{"id":"c1","open":{"scenario":"a","digest":"xyz"}}',
        '{"id":"c1","open":{"scenario":"a","why":1}}',
        '{"id":"c1","open":{"scenario":"a","have":' + "9" * 5_000 + "}}",
        '{"id":"c1","add":NaN}',
        '{"id":"c1","add":"\\ud800"}',
        '{"id":"c1","add":"' + "a" * 9_000 + '"}',
        "[" * 16_000,
        '{"a":' * 3_000,
        '{"id":' + "[" * 10_000,
        "\x00",
        b'{"id":"c1","ping":true}',
        b"\xff\xfe",
        None,
    ],
)
def test_anything_else_is_refused_in_words(frame: Any) -> None:
    assert refused(frame).code == "Malformed"


def test_the_pictures_of_the_longest_notes_fit_into_a_command() -> None:
    notes = [{"key": key, **declared._asdict()} for key, declared in LONGEST.declared.items()]
    command = {"id": "c1", "steps": {"asked": 1, "notes": notes}}
    assert read_command(json.dumps(command, separators=(",", ":"))).steps


def test_size_is_looked_at_before_anything_else() -> None:
    spaces = socket_limits.frame_max_bytes - len('{"id":"c1","ping":true}')
    assert read_command('{"id":"c1","ping":true}' + " " * spaces).ping
    assert refused('{"id":"c1","ping":true}' + " " * (spaces + 1)).code == "LimitReached"
    assert refused("é" * (socket_limits.frame_max_bytes // 2 + 1)).code == "LimitReached"


@pytest.mark.parametrize(
    ("frame", "found"),
    [
        ('{"id":"c1","nonsense":1}', "c1"),
        ('{"id":"c1","deep":' + "[" * 9_000 + "}", ""),
        ('{"id":"<b>"}', ""),
        ("nonsense", ""),
        (None, ""),
    ],
)
def test_a_refusal_names_the_id_where_it_can(frame: Any, found: str) -> None:
    assert id_of(frame) == found


JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(max_size=20),
    lambda inner: (
        st.lists(inner, max_size=4) | st.dictionaries(st.text(max_size=8), inner, max_size=4)
    ),
    max_leaves=12,
)
KEYS = st.sampled_from(
    ["id", "open", "add", "remove", "extend", "ping", "scenario", "have", "digest", "x"]
)
OBJECTS = st.dictionaries(KEYS, JSON | st.dictionaries(KEYS, JSON, max_size=3), max_size=4)


@given(st.text(max_size=200) | st.binary(max_size=50) | OBJECTS.map(json.dumps))
def test_no_frame_raises_anything_but_a_refusal(frame: str | bytes) -> None:
    answer = json.loads(write(Conversation().session.receive(frame)))
    assert len(answer) == 1
    assert next(iter(answer)) in {"ack", "refusal", "pong"}


@pytest.mark.parametrize("slug", sampled(catalogue()))
def test_the_kernel_gives_the_shapes_that_the_wire_promises(slug: str) -> None:
    run = whole(first_scenario(slug))
    exactly(describe(slug), protocol_shapes.Description)
    exactly(header(parse(first_scenario(slug))), run_shapes.Header)
    exactly(run.report(), report_shapes.Report)
    for event in wire_events(run):
        exactly(event, run_shapes.WireEvent)
        assert event["kind"] in KINDS


def exactly(value: Any, shape: Any) -> None:
    """The value, as JSON, has this shape and nothing beside it, at any depth."""
    plain = json.loads(json.dumps(value))
    assert json.loads(json.dumps(msgspec.convert(plain, shape, strict=True))) == plain


def test_a_sentence_with_a_remark_is_sent_as_text() -> None:
    assert frames.encode([as_far_as_fits("One.", "Two.")]) == b'["One. Two."]'
    assert type(whole("two-phase-commit/").report()["result"]["text"]) is str


def test_wire_js_is_up_to_date() -> None:
    call_command("wirejs", "--check")


def test_a_stale_wire_js_is_said(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(run_shapes, "WIRE_VERSION", run_shapes.WIRE_VERSION + 1)
    with pytest.raises(CommandError, match="stale"):
        call_command("wirejs", "--check")


def recorded() -> dict[str, Any]:
    """One short conversation with every frame in it, and the list it must come to."""
    talk = Conversation()
    talk.frames.append(json.loads(write(frames.hello())))
    commands: list[dict[str, Any]] = [
        {"id": "c1", "open": {"scenario": "byzantine-generals/?n=3&m=1&seed=7"}},
        {"id": "c2", "add": "drop:1~2.Order"},
        {"id": "c3", "add": "drop:9~3.Order"},
        {"id": "c4", "remove": "drop:1~2.Order"},
        {"id": "c5", "ping": True},
        {"id": "c6", "extend": 60},
        {"id": "c7", "move": 5},
        {"id": "c8", "views": 500},
        {"id": "c9", "steps": {"asked": 1, "notes": [{"key": "3", **Declared()._asdict()}]}},
        {"id": "c10", "short": 2},
    ]
    for command in commands:
        talk.frames.append(talk.send(command))
        talk.finish()
    text = talk.session.scenario.text
    sorry = {"revision": 3, "sentence": "This run broke a rule of ours.", "scenario": text}
    heard = [*talk.frames, {"error": sorry}]
    return {"commands": commands, "frames": heard, "events": talk.page.events}


def test_the_golden_conversation(golden: Callable[[str, str], None]) -> None:
    """tests/js/wire.test.js reads the same file: neither side can change the wire alone."""
    golden("wire.json", json.dumps(recorded(), indent=1, ensure_ascii=False) + "\n")


def test_python_reads_the_golden_conversation() -> None:
    story = json.loads((GOLDEN / "wire.json").read_text("utf-8"))
    page = TraceClient()
    for frame in story["frames"]:
        msgspec.convert(frame, frames.Down, strict=True)
        if "trace" in frame:
            page.fold(frame["trace"])
    assert page.events == story["events"]
    assert {key for frame in story["frames"] for key in frame} == set(frames.FRAMES)
    for command in story["commands"]:
        assert read_command(json.dumps(command)).id == command["id"]
