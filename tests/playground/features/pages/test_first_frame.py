"""A preset's page brings the run's first frame, and the socket then has nothing to add."""

import json
import re

import pytest
from django.test import Client

from playground.features.pages.first_frame import EVENTS_MAX, first_frame
from playground.features.stage_socket.session import Session
from protocols import Run, catalogue, describe, parse
from tests.support.reference_client import pump


def brought(link: str) -> dict | None:
    """The frame that a page holds."""
    page = Client(headers={"host": "localhost"}).get(link).content.decode()
    found = re.search(r'<script id="forerun" type="application/json">(.*?)</script>', page)
    return json.loads(found[1]) if found else None


def test_the_socket_has_nothing_to_add() -> None:
    text = describe("bully")["presets"][0]["query"]
    frame = first_frame(text)
    assert frame
    session = Session()
    opening = {"scenario": text, "have": len(frame["events"]), "digest": frame["digest"]}
    session.receive(json.dumps({"id": "c1", "open": opening}))
    while session.busy:
        said = pump(session, 1_000)
    assert said.trace.keep == len(frame["events"])
    assert said.trace.events == []
    assert said.trace.digest == frame["digest"]


@pytest.mark.slow
def test_of_a_long_run_the_page_brings_the_beginning() -> None:
    presets = [one["query"] for slug in catalogue() for one in describe(slug)["presets"]]
    long = next(text for text in presets if len(Run(parse(text)).finish().events) > EVENTS_MAX)
    frame = first_frame(long)
    assert frame
    assert EVENTS_MAX // 2 < len(frame["events"]) <= EVENTS_MAX  # a frame's bytes are limited too
    assert not frame["done"]


def test_no_visitors_run_is_simulated_for_a_page() -> None:
    assert brought("/bully/")
    assert brought("/bully/?n=4&do=crash:4@1") is None
