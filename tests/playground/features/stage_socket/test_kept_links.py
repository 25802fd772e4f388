"""A link is simulated once for all its visitors, who then go their own ways."""

import gc
from collections.abc import Iterator
from typing import Any

import pytest

from playground.features.stage_socket.session import kept_links
from protocols import Run, forget_source, parse, use_source
from protocols.frontends.stage import KeptLinks, stream
from tests.support.library.long_play import free_play
from tests.support.reference_client import (
    Conversation,
    simulated_by,
    whole,
    wire_account,
    wire_events,
)

LIVE = parse("raft/?n=3&seed=91&live=1&until=200&do=crash:s1@60&do=recover:s1@90").text
WITH_END = parse("bully/?n=5&do=request:1:elect@1&do=crash:5@2&seed=91").text
RING = free_play("token-ring")._replace(seed=91, until=100).text
GREETER = """
from protocols.kernel import *

class Person(Node):
    said: str = ""

    @started
    def greet(self):
        self.said = "WORD"

class Greeter(Protocol):
    title = "Greeter"
    roles = (Person,)
    messages = ()

    def seats(self):
        return [Seat("a", Person, "A"), Seat("b", Person, "B")]
"""


def visitor(links: KeptLinks, text: str, **more: Any) -> Conversation:
    talk = Conversation(links)
    talk.say(open={"scenario": text}, **more)
    return talk


def assert_has_its_run(talk: Conversation) -> None:
    run = whole(talk.session.scenario.text)
    assert talk.page.events == wire_events(run)
    assert talk.page.account == wire_account(run)


def received(talk: Conversation) -> tuple[object, ...]:
    page = talk.page
    return page.header, page.events, page.later_views, page.account, page.report, page.digest


@pytest.mark.soak
@pytest.mark.parametrize(("text", "near"), [(LIVE, None), (WITH_END, None), (RING, 200)])
def test_the_next_visitor_gets_the_same_without_a_simulation(text: str, near: int | None) -> None:
    gc.collect()  # an earlier test's run is shared until it is collected
    links, more = kept_links(), {"near": near} if near else {}
    first = visitor(links, text, **more)
    assert simulated_by(first) > 0
    first.session.forget()
    second = visitor(links, text, **more)
    assert simulated_by(second) == 0
    assert received(second) == received(first)


def test_visitors_who_come_together_share_the_work_and_the_memory() -> None:
    links = kept_links()
    crowd = [visitor(links, LIVE) for _ in range(3)]
    for one in crowd:
        one.pump(100)
    assert [one.session.weight for one in crowd] == [0, 0, 0]
    assert simulated_by(*crowd) < len(whole(LIVE).events)
    for one in crowd:
        assert_has_its_run(one)


def test_another_playhead_gets_its_own_state_views() -> None:
    links = kept_links()
    visitor(links, RING, near=200).finish()
    assert_has_its_run(visitor(links, RING, near=0).finish())


@pytest.mark.parametrize("turns", [1, 99])
@pytest.mark.parametrize("command", [{"extend": 240}, {"add": "crash:s2@20"}, {"move": 0}])
def test_what_one_visitor_does_changes_nothing_for_the_next(
    command: dict[str, object], turns: int
) -> None:
    links = kept_links()
    first = visitor(links, LIVE)
    for _ in range(turns):
        first.pump(100)
    first.say(**command)
    assert_has_its_run(first.finish())
    assert_has_its_run(visitor(links, LIVE).finish())


def test_a_visitor_can_stop_a_link_that_others_have_loaded(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(stream, "LONG_TICKS", 10)
    links = kept_links()
    length = len(visitor(links, LIVE, near=9_000).finish().page.events)
    second = visitor(links, LIVE, near=9_000)
    second.pump(20)
    second.say(move=20)
    simulated_by(second)
    assert second.page.partial and len(second.page.events) < length


def test_a_visitor_gets_only_the_needed_part_of_a_run_that_another_has_exported(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(stream, "LONG_TICKS", 10)
    links = kept_links()
    visitor(links, LIVE).finish()
    alone, after_export = visitor(kept_links(), LIVE, near=5), visitor(links, LIVE, near=5)
    simulated_by(alone, after_export)
    assert after_export.page.partial
    assert received(after_export) == received(alone)


def test_a_visitor_who_reconnects_branches_from_the_link() -> None:
    links = kept_links()
    page = visitor(links, LIVE).finish().page
    again = Conversation(links)
    again.page.events = page.events
    again.say(open={"scenario": LIVE, "have": len(page.events), "digest": page.digest})
    assert simulated_by(again) == 0
    assert_has_its_run(again)


def test_the_link_that_was_opened_least_recently_goes_first() -> None:
    links = KeptLinks(2, 10**9)
    other, third = (LIVE.replace("seed=91", f"seed={seed}") for seed in (92, 93))
    for text in (LIVE, other, LIVE, third):
        visitor(links, text).finish()
    assert simulated_by(visitor(links, LIVE)) == 0
    assert simulated_by(visitor(links, other)) > 0


def test_a_link_that_outgrows_the_memory_is_not_kept_but_sent() -> None:
    links = KeptLinks(2, 400_000)
    talk = visitor(links, LIVE)
    while talk.session.busy:
        talk.pump(50)
        assert sum(one.memory for one in links) <= 400_000
    assert_has_its_run(talk)
    assert not list(links)


@pytest.mark.soak
@pytest.mark.parametrize("text", [LIVE, WITH_END])
def test_a_run_that_broke_is_not_kept(text: str, monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(run: Run, _: int) -> None:
        run.events.append(run.events[-1])
        raise ZeroDivisionError

    gc.collect()  # an earlier test's run is shared until it is collected
    links = kept_links()
    first = visitor(links, text)
    first.pump(5)
    with monkeypatch.context() as patch:
        patch.setattr(Run, "extend", broken)
        assert "error" in first.pump()
    assert_has_its_run(visitor(links, text).finish())


@pytest.fixture
def own_protocol() -> Iterator[None]:
    yield
    forget_source()


@pytest.mark.usefixtures("own_protocol")
@pytest.mark.parametrize("query", ["", "live=1&until=100"])
def test_an_edited_protocol_gets_no_stale_run(query: str) -> None:
    links = kept_links()
    for word in ("Hello", "Goodbye"):
        slug = use_source("library/mine.py", {"library/mine.py": GREETER.replace("WORD", word)})
        assert word in str(visitor(links, f"{slug}/?{query}").finish().page.events)
