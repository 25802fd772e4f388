"""A client that names its playhead gets only what it shows, and that equals a straight run's."""

import json
from collections import Counter
from itertools import pairwise, product

import pytest

import protocols
from playground.features.stage_socket.session import Session
from protocols import Run, parse
from protocols import run as run_module
from protocols.frontends.stage import KeptLinks, rolling_run, stream, view_windows
from protocols.story.readers import view_changes
from tests.support.library.long_play import free_play
from tests.support.random_scenarios import Occurring, edited, makers
from tests.support.reference_client import Conversation, whole, wire_account, wire_events
from tests.support.seeds import has_reached, seeded
from tests.support.variants import SAMPLE, sampled

RING = free_play("token-ring")


def views_after(events, count, later):
    """The views as a page adds them up; None if a change is omitted."""
    views = {}
    for seq, event in enumerate(events[:count]):
        for name, change in later.get(seq, event.get("views", {})).items():
            old = {} if "whole" in change else views.get(name, {})
            groups = dict(old.get("groups", {}))
            for key, group in change.get("groups", {}).items():
                is_moved = group and "shapes" not in group
                groups[key] = groups.get(key, {}) | group if is_moved else group
            groups = {key: group for key, group in groups.items() if group}
            views[name] = old | {"stopped": None} | change | {"groups": groups}
    if any("omitted" in one for one in views.values()):
        return None
    shown = {name: one for name, one in views.items() if one["groups"] or one["stopped"]}
    return {
        name: (one["groups"] and one["size"], one["groups"], one["stopped"])
        for name, one in shown.items()
    }


def shown_at(talk, count):
    """Asks for what is missing, as a page does."""
    page = talk.finish().page
    if page.partial and count > len(page.events):
        talk.say(move=count)
    if views_after(talk.finish().page.events, count, page.later_views) is None:
        talk.say(views=min(count, len(page.events)) - 1)
    return views_after(talk.finish().page.events, count, page.later_views)


def assert_as_in_a_straight_run(talk, count):
    views, page = shown_at(talk, count), talk.page
    run = whole(talk.session.scenario.text)
    straight = json.loads(json.dumps(wire_events(run)))
    assert views == views_after(straight, count, {})
    length = len(page.events)
    assert length >= count if page.partial else length == len(straight)
    for got, expected in zip(page.events, straight, strict=False):
        assert got | {"views": None} == expected | {"views": None}
    stop = page.events[-1]["at"] + (not page.partial)
    ask_for_short_versions(talk)
    expected = [one for one in wire_account(run) if one["tick"] < stop]
    assert with_news(page.account) == with_news(expected)


def omitted_ticks(page):
    return [one["tick"] for one in page.account if one.get("omits_short")]


def ask_for_short_versions(talk):
    for tick in reversed(omitted_ticks(talk.page)):
        talk.say(short=tick)
        talk.finish()
    assert not omitted_ticks(talk.page)


def with_news(account):
    """A change that only stood for an omitted short version repeats the one before it."""
    return [
        one
        for before, one in pairwise([{}, *account])
        if one["lines"] or one["causes"] or "short" in one or one["title"] != before.get("title")
    ]


@pytest.fixture
def small_distances(monkeypatch):
    """A run of some hundred events then has far parts, and forgets them."""
    sizes = {
        rolling_run: {
            "KEPT_EVENTS": 24,
            "KEPT_TICKS": 4,
            "WATCHED_SPACING": 16,
            "RECENT_SPACING": 12,
            "FAR_SPACING": 30,
            "FORGOTTEN_SPACING": 90,
        },
        view_windows: {"WINDOW_EVENTS": 16, "BEHIND_EVENTS": 4},
        stream: {"AHEAD_TICKS": 3, "LONG_TICKS": 10},
    }
    for module, values in sizes.items():
        for name, value in values.items():
            monkeypatch.setattr(module, name, value)


def act(talk, here, near):
    scenario, page, dice = talk.session.scenario, talk.page, here.rng
    kinds = makers(type(scenario.protocol))
    match dice.choice(("move", "views", "add", "add", "remove", "extend", "reconnect", "forget")):
        case "move" | "views" as command:
            talk.say(**{command: near})
        case "add":
            for one in set(map(str, edited(scenario, here, kinds, 1).do)) - set(
                map(str, scenario.do)
            ):
                talk.say(add=one, near=near)
        case "remove" if scenario.do:
            talk.say(remove=str(dice.choice(scenario.do)), near=near)
        case "extend":
            talk.say(extend=scenario.until + 9)
        case "reconnect":
            talk.session, page.revision = Session(), 0
            claim = {"have": len(page.events), "digest": page.digest}
            talk.say(open={"scenario": scenario.text, **claim}, near=near)
        case "forget":
            talk.finish().session.forget()


def wander(slug, seed, steps):
    dice = seeded(f"{slug} {seed}")
    scenario = free_play(slug)._replace(seed=seed, until=70)
    here = Occurring(scenario, run := Run(scenario).finish(), dice)
    kinds, talk = makers(type(scenario.protocol)), Conversation()
    near = dice.randint(1, len(run.events))
    talk.say(open={"scenario": edited(scenario, here, kinds, 2).text}, near=near)
    for step in range(steps):
        for _ in range(dice.choice((0, 1, 3, 30))):  # the next command may interrupt the answer
            talk.pump(dice.randint(5, 60))
        act(talk, here, dice.randint(1, len(run.events)))
        if step % 4 == 3:
            assert_as_in_a_straight_run(talk, dice.randint(1, len(run.events)))
    assert not any("error" in frame for frame in talk.frames)


@pytest.mark.usefixtures("small_distances")
@pytest.mark.parametrize("slug", sampled(protocols.catalogue()))
def test_jumps_reconnects_and_changes_lead_to_the_picture_of_a_straight_run(slug):
    wander(slug, seed=1, steps=8)


@pytest.mark.long_soak
@pytest.mark.usefixtures("small_distances")
@pytest.mark.parametrize("slug", protocols.catalogue())
def test_the_same_after_many_more_steps(slug):
    for seed in range(2, 8):
        wander(slug, seed, steps=24)


def opened(scenario, near):
    talk = Conversation()
    talk.say(open={"scenario": scenario.text}, near=near)
    while talk.session.busy:
        talk.pump(64)
    return talk


@pytest.mark.soak
@pytest.mark.parametrize(
    "scenario", [RING.extended(1_000_000), parse("raft/?until=1000000&do=heal@999999")]
)
def test_a_long_run_stops_soon_after_the_playhead_until_that_moves(scenario):
    talk = opened(scenario, near=5)
    assert talk.page.partial and talk.page.header["until"] == 1_000_000
    assert 50 < talk.page.events[-1]["at"] == talk.session.run.world.now < 120
    assert talk.page.report["ineffective"] == []
    talk.say(move=(length := len(talk.page.events)))
    assert len(talk.finish().page.events) > length and talk.page.partial


MANY_HARMS = parse("bully/?checks=1&newcomers=2&live=1&net=6&until=300&do=crash:2@20")


@pytest.mark.soak
@pytest.mark.parametrize("is_link_kept", [True, False])
def test_short_versions_of_past_harms_are_chosen_when_they_are_asked_for(is_link_kept, monkeypatch):
    chosen, choose = [], run_module.short_version
    monkeypatch.setattr(
        run_module, "short_version", lambda *all_: chosen.append(1) or choose(*all_)
    )
    links = KeptLinks(count_max=is_link_kept, bytes_max=10**9)
    talk = Conversation(links)
    talk.say(open={"scenario": MANY_HARMS.text}, near=len(whole(MANY_HARMS.text).events))
    omitted = omitted_ticks(talk.finish().page)
    assert len(chosen) < 3 < 20 < len(omitted)
    assert talk.session.run.forgotten
    assert bool(talk.session.run.origin_with(500)) == is_link_kept
    ask_for_short_versions(talk)
    assert len(chosen) > 20
    assert with_news(talk.page.account) == with_news(opened(MANY_HARMS, None).page.account)


@pytest.mark.soak
@pytest.mark.usefixtures("small_distances")
def test_random_links_show_at_a_random_playhead_what_a_whole_run_shows(scale):
    omitted = Counter()
    slugs = SAMPLE if scale == 1 else protocols.catalogue()
    # Few protocols have harms that end by themselves, as Bully's do.
    for seed, slug in (*product((1, 2), slugs), *product(range(3, 12), ["bully"])):
        dice = seeded(f"{slug} {seed} playhead")
        bugs = [f"&mutation={one['name']}" for one in protocols.describe(slug)["mutations"]]
        link = free_play(slug).text + (dice.choice(bugs) if bugs and seed == 2 else "")
        scenario = protocols.salvage(link)[0]._replace(seed=seed, until=60)
        scenario = scenario._replace(network=scenario.network._replace(hi=dice.choice((3, 9))))
        here = Occurring(scenario, Run(scenario).finish(), dice)
        scenario = edited(scenario, here, makers(type(scenario.protocol)), 4)
        everything = opened(scenario, None).page
        length = len(everything.events)
        talk = opened(scenario, dice.randint(length * 3 // 4, length))
        omitted.update(short=len(omitted_ticks(talk.page)))
        omitted.update(views='"omitted"' in json.dumps(talk.page.events))
        count = dice.randint(1, length)
        assert shown_at(talk, count) == views_after(everything.events, count, {}), scenario.text
        talk.say(move=length)
        ask_for_short_versions(talk.finish())
        assert with_news(talk.page.account) == with_news(everything.account), scenario.text
        for got, expected in zip(talk.page.events, everything.events, strict=True):
            assert got | {"views": None} == expected | {"views": None}, scenario.text
    assert has_reached(omitted["short"] > 5 and omitted["views"] > len(slugs)), omitted


def test_views_are_laid_out_only_near_the_playhead(monkeypatch):
    states, lay_out = [], view_changes.lay_out
    monkeypatch.setattr(
        view_changes, "lay_out", lambda state: states.append(state) or lay_out(state)
    )
    page = opened(RING.extended(300), near=590).page
    assert len(states) < 128 < 590 < len(page.events)
    assert views_after(page.events, 590, page.later_views)["tokens"]
    assert views_after(page.events, 100, page.later_views) is None


@pytest.mark.usefixtures("small_distances")
def test_a_view_that_was_too_large_to_draw_is_the_same_for_everybody(monkeypatch):
    scenario = free_play("nakamoto").extended(150).add("cut:a,b/c,d@10").add("heal@50")
    events = wire_events(Run(scenario).finish())
    counts = range(1, len(events))
    sizes = {count: len(views_after(events, count, {})["newest_blocks"][1]) for count in counts}
    largest = max(sizes, key=sizes.get)
    later = next(count for count in counts[largest + 30 :] if sizes[count] < sizes[largest])
    monkeypatch.setattr(view_changes, "view_groups_max", sizes[largest] - 1)
    talk = opened(scenario, near=later)
    for count in (later, largest):
        assert_as_in_a_straight_run(talk, count)
    assert "can be drawn" in shown_at(talk, largest)["newest_blocks"][2]["sentence"]


@pytest.mark.parametrize("command", ["move", "views", "short"])
def test_a_frame_follows_each_request_so_that_the_page_does_not_reconnect(command):
    assert "No scenario is open" in Conversation().say(**{command: 5})["refusal"]["sentence"]
    talk = opened(RING, near=0)
    talk.say(**{command: 9_000})
    assert talk.pump()["trace"]["done"] and not talk.session.busy
