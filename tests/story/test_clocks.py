"""Vector clocks, compared with happened-before by brute force; events as JSON."""

import json
import re
from bisect import bisect_left
from collections import Counter
from itertools import pairwise, product

import pytest

from protocols import KINDS, clocks, happened_before, lamport
from protocols.kernel.simulation.event import PROSE, canonical
from tests.support.kernel.campaign import EVERY, campaign
from tests.support.kernel.toys import office, run, told
from tests.support.seeds import has_reached
from tests.support.variants import sampled

NODELESS = ("network-", "property-", "run-")


def reachable(events):
    """For each event its causal past, by walking the edges: a number with a bit for each event.
    And each node's own events, in order."""
    past, lines, births = [0] * len(events), {}, {}
    for at, event in enumerate(events):
        if event.node is None or event.kind == "message-dropped":
            continue
        line = lines.setdefault(event.node, [])
        before = line[-1:]
        if event.kind == "message-delivered":
            before.append(births[event.message])
        for one in before:
            past[at] |= past[one] | 1 << one
        line.append(at)
        if event.kind in ("message-sent", "message-duplicated"):
            births[event.message] = at
    return past, lines


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_clocks_tell_exactly_who_came_before_whom(slug):
    """Along a lifeline clocks grow, so each event's past ends at one place of each: compared are
    the two events at that place, and with them all pairs there are."""
    compared = 0
    for found in campaign(slug)[:15]:
        (past, lines), each = reachable(found.events), clocks(found.events)
        for line in lines.values():
            assert all(happened_before(each[a], each[b]) for a, b in pairwise(line))
        timed = {at for line in lines.values() for at in line}
        assert all((at in timed) == bool(clock) for at, clock in enumerate(each))
        for two, line in product(timed, lines.values()):
            known = bisect_left(line, True, key=lambda one: not past[two] >> one & 1)
            assert all(happened_before(each[one], each[two]) for one in line[:known][-1:])
            assert not any(happened_before(each[one], each[two]) for one in line[known:][:1])
            compared += known
    assert has_reached(compared > 50)


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_a_textbook_vector_counts_the_sends_receipts_and_local_events_in_the_past(slug):
    for found in campaign(slug)[:3]:
        events = found.events[:300]
        causes = {one.cause for one in found.events if one.kind.startswith("message-")}
        counted = [
            at
            for at, one in enumerate(events)
            if one.kind in ("message-sent", "message-delivered")
            or (one.kind == "request-made" and one.name not in causes)
        ]
        past, _ = reachable(events)
        vectors = clocks(found.events, textbook=True)
        times = lamport(found.events, textbook=True)
        assert [at for at in range(len(events)) if vectors[at]] == counted
        for at in counted:
            before = [one for one in counted if past[at] >> one & 1]
            assert vectors[at] == Counter(events[one].node for one in [*before, at])
            assert times[at] == 1 + max((times[one] for one in before), default=0)


def test_concurrent_events_stand_in_no_order():
    found = office(*told("1", "2", 5), "request:3:wind:ticks=2@5")
    each = clocks(found.events)
    at = {(e.kind, e.node): i for i, e in enumerate(found.events)}
    bell, heard = at["timer-fired", "3"], at["message-delivered", "2"]
    assert not happened_before(each[bell], each[heard])
    assert not happened_before(each[heard], each[bell])
    assert happened_before(each[at["message-sent", "1"]], each[heard])
    assert each[at["run-ended", None]] == {}


# --- Events as JSON ----------------------------------------------------------------------------

ALWAYS = {"at", "kind", "node"}
MESSAGE = {"message", "from", "to"}
ALLOWED = ALWAYS | MESSAGE | {"body", "honest", "by", "cause", "state", "why", "rule", "fault"}
MORE = {
    "timer-set": {"timer", "due"}, "timer-fired": {"timer"}, "timer-cancelled": {"timer"},
    "request-made": {"request", "args"}, "round-started": {"round"}, "node-turned": {"strategy"},
    "node-paused": {"until"}, "network-cut": {"groups", "oneway"},
    "network-held": {"groups", "oneway"}, "coin-tossed": {"coin", "options", "outcome"},
    "property-violated": {"property", "reason"}, "property-satisfied": {"property", "reason"},
    "property-pending": {"property", "reason"}, "run-ended": {"reason"},
    "clock-changed": {"speed", "dues"},
}  # fmt: skip


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_an_event_as_json_holds_what_it_should(slug):
    for found in campaign(slug)[:10]:
        for event in found.events:
            shown = json.loads(canonical(event))
            keys, more = set(shown), MORE.get(event.kind, set())
            keys -= {"time"} if event.kind == "timer-fired" else set()  # of an epoch's timer
            assert keys >= ALWAYS and keys <= ALLOWED | more
            assert keys & more == more or event.kind.startswith("property")
            assert (shown["node"] is None) == event.kind.startswith(NODELESS)
            assert (keys >= MESSAGE) == event.kind.startswith("message-")
            assert ("by" in keys) == (event.kind == "message-dropped")
            assert ("body" in keys) == (
                event.kind.startswith("message-") and event.kind != "message-withheld"
            )
            assert event.kind in KINDS and isinstance(shown["at"], int)
            assert all(
                value not in ("", {}, [])
                for key, value in shown.items()
                if key in ALLOWED - {"body"}
            )


def test_a_lie_as_json():
    found = office(*told("1", "2", 10), "traitor:1:blue", "drop:1~2.Word")
    sent = next(e for e in found.events if e.kind == "message-sent").as_dict()
    assert sent == {
        "at": 10, "kind": "message-sent", "node": "1", "message": "1~2.Word", "from": "1",
        "to": "2",
        "body": {"text": "blue", "seal": "seal1", "free": "free"},
        "honest": {"text": "red", "seal": "seal1", "free": "free"},
        "cause": "requested 1.tell:text=red,to=2@10", "why": "asked to say red",
        "rule": "the office's rule",
    }  # fmt: skip
    lost = next(e for e in found.events if e.kind == "message-dropped").as_dict()
    assert (lost["node"], lost["by"], lost["cause"]) == ("2", "you", "sent 1~2.Word")


@pytest.mark.parametrize("slug", sampled(EVERY))
def test_the_bytes_are_those_of_the_json_encoder(slug):
    """Plain messages and timers are written without it."""
    encode = json.JSONEncoder(sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode
    for found in campaign(slug)[:10]:
        shown = [event.as_dict() for event in found.events]
        assert list(map(json.loads, found.lines)) == json.loads(encode(shown))
        deeds = ({key: one[key] for key in one.keys() - PROSE} for one in shown)
        assert found.deeds(0, None).decode() == "\n".join(map(encode, deeds))


def test_the_bytes_are_canonical():
    """Sorted keys, but for the sentences for people, which stand behind."""
    prose = {"why", "rule", "reason"}
    for line in run("chatter/?do=cut:8/9@5&do=heal@9").lines:
        text = line.decode()
        shown = json.loads(text)
        keys = [*sorted(shown.keys() - prose), *sorted(shown.keys() & prose)]
        found = {key: shown[key] for key in keys}
        assert list(shown) == keys
        assert json.dumps(found, separators=(",", ":"), ensure_ascii=False) == text
        assert not re.search(r"\d\.\d", text), "no float decides or shows a run"


def test_the_digest_is_of_what_happens_and_not_of_what_is_said():
    one, two = run("chatter/?seed=3"), run("chatter/?seed=3")
    digest = one.digest()
    reworded = [event._replace(why="other", rule="words", text="here") for event in two.events]
    two.events[:] = reworded
    assert two.digest() == digest != run("chatter/?seed=4").digest()
    assert two.lines != one.lines


def test_two_different_requests_in_one_tick_are_two_causes():
    found = office(*told("1", "2", 5), *told("1", "3", 5))
    causes = {e.message: e.cause for e in found.events if e.kind == "message-sent"}
    assert causes["1~2.Word"] != causes["1~3.Word"]


def test_the_report_is_complete():
    report = office(*told("1", "2", 5), "crash:3@7").report()
    assert set(report) >= {"counts", "properties", "nodes", "budget", "ineffective", "end"}
    assert {p["type"] for p in report["properties"]} == {"safety", "liveness", "witness"}
    for row in report["properties"]:
        assert {"name", "type", "status", "at", "seq", "reason"} <= set(row)
        assert row["status"] in ("holds", "violated", "pending", "witnessed")
        assert (row["status"] in ("violated", "witnessed")) <= (row["at"] is not None)
    assert set(report["nodes"]["3"]) >= {"role", "faulty", "up", "state"}
    assert report["nodes"]["3"]["faulty"] and not report["nodes"]["3"]["up"]
    assert set(report["budget"]) >= {"used", "tolerated", "broken"}
    assert report["budget"]["used"] == {"nodes": 1, "crash": 1}
