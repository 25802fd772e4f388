"""Primary and backup: what was promised outlives either of them, as long as silence means death."""

import pytest

import protocols
from protocols import Fault, explore, parse
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, state
from tests.support.library.restarts import crashes_and_restarts
from tests.support.library.shown import cells_at, headline, status_names

SLUG = "primary-backup"
SAFE = ("kept", "once", "answered")

PRESETS = {
    # what primary and backup have done, what is red
    "dies": (None, ["a@c1.1", "b@c1.2"], set()),
    "two-updates": (["a@c1.1", "b@c1.2"], ["a@c1.1", "b@c1.2"], set()),
    "backup-dies": (["a@c1.1", "b@c1.2"], None, set()),
    "late": (["a@c1.1", "b@c2.1"], ["a@c1.1"], {"kept"}),
    "answers-first": (None, [], {"kept"}),
    "does-it-again": (None, ["a@c1.1", "a@c1.1"], {"once"}),
}


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = opened(SLUG, name)
    up = {node: row["up"] for node, row in one.report()["nodes"].items()}
    logs = [state(one, node)["log"] if up[node] else None for node in ("p", "b")]
    assert (*logs, set(red(one))) == PRESETS[name]


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


def test_one_of_them_may_die_at_any_moment():
    for who in ("p", "b"):
        for at in range(24):
            query = "n=3&do=request:c1:update:value=a@0&do=request:c2:update:value=b@1"
            one = ran(SLUG, f"{query}&do=request:c3:update:value=c@8&do=crash:{who}@{at}")
            assert inside(one) and not red(one), one.scenario.text


@pytest.mark.parametrize("query", ["", "n=2&do=request:c2:update:value=b@0&"])
def test_and_in_any_order_of_messages(query):
    scenario = parse(f"{SLUG}/?{query}do=request:c1:update:value=a@0")
    assert explore(scenario, {Fault.CRASH: 1}, properties=SAFE).verdict == "none"


def test_an_answer_too_early_needs_one_crash_to_be_a_lie():
    scenario = parse(f"{SLUG}/?mutation=answers-first&do=request:c1:update:value=a@0")
    assert explore(scenario, {}, properties=("kept",)).verdict == "none"
    found = explore(scenario, {Fault.CRASH: 1}, properties=("kept",)).found
    assert (found.faults, found.steps) == (1, 3)


def test_patience_bounds_the_delays_that_are_borne():
    """A tick more than the model allows, and both of them may serve."""
    for patience in (10, 20, 40):
        delay = protocols.get(SLUG)(patience=patience).tolerates().delay
        query = f"n=3&patience={patience}&net={delay}&do=request:c1:update:value=a@0"
        query += "&do=request:c2:update:value=b@1&do=request:c3:update:value=c@2"
        for crash in ("", *(f"&do=crash:b@{at}" for at in range(4 * delay))):
            assert not red(ran(SLUG, query + crash))


def test_status_and_result_show_the_takeover():
    one = opened(SLUG, "dies")
    assert status_names(one, "b") == ["backup", "[serves alone]"]
    assert headline(one) == ("Backup has applied updates a and b. Backup serves alone.")


def test_the_view_marks_the_confirmed_update_that_the_backup_lacks():
    assert cells_at(opened("primary-backup", "late")) == {
        "p": ["a", "b"],
        "b": ["a", "missing broken"],
        "Confirmed": ["a final", "b final broken"],
    }


def test_the_servers_swap_their_duties_in_each_failover_and_lose_nothing():
    player = Player(SLUG).wait(10)
    for backup in ("p", "b", "p"):
        player.request()
        player.try_this(0).wait(25).repair()
        assert state(player.wait(5).run, backup)["duty"] == "backup"
    confirmed = state(player.run, "c1")["promised"]
    assert state(player.run, "p")["log"] == state(player.run, "b")["log"] == confirmed
    assert len(confirmed) == 4


def test_a_client_that_missed_the_failover_causes_no_split_brain():
    one = ran(SLUG, "rejoin=1&n=2&do=crash:p@1&do=recover:p@2&do=request:c2:update:value=a@9")
    assert [state(one, node)["duty"] for node in "pb"] == ["backup", "primary"]
    assert (state(one, "c2")["result"], state(one, "c2")["server"]) == ("a@c2.1", "b")


def test_a_client_that_has_given_up_is_named():
    faults = "do=cut:c1/p,b@0&do=heal@25&do=request:c1:update:value=a@1"
    player = Player(f"{SLUG}/?live=1&until=50&{faults}")
    assert player.word == "Stuck"
    assert state(player.way_out().run, "c1")["result"] == "a@c1.1"


@pytest.mark.parametrize("server", ["p", "b"])
def test_one_server_may_crash_and_restart_again_and_again(server):
    for seed in range(10):
        one = crashes_and_restarts(f"{SLUG}/?rejoin=1&n=2&patience=20&net=1-2", [server], seed)
        assert inside(one) and not red(one), one.scenario.text
        assert state(one, "p")["log"] == state(one, "b")["log"], one.scenario.text


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        ("do=crash:c1@11", "S1 and S2 have applied update a. C1 is down."),
        ("do=cut:c1~b,p@10", "S1 and S2 have applied update a. A new update would have to wait."),
        (
            "do=cut:b,p~c1@1",
            "Waiting: C1 gets no reply to update a, although S1 and S2 have applied the update.",
        ),
        (
            "do=crash:p@18",
            ("S2 has applied update a. The backup takes over at the next update."),
        ),
        ("do=pause:p@10-200", "S1 and S2 have applied update a. S1 is paused."),
        (
            "do=pause:p@10-200&do=request:c1:update:value=b@12",
            (
                "Broken: Split brain: after a timeout, both servers act as the "
                "primary, and S1 lacks a confirmed update."
            ),
        ),
    ],
)
def test_the_situation_says_what_was_done_and_who_waits(faults, expected):
    player = Player(
        f"primary-backup/?rejoin=1&do=request:c1:update:value=a@0&live=1&until=60&{faults}"
    )
    assert f"{player.word}: {player.situation['text']}".removeprefix(": ") == expected


def test_a_backup_that_keeps_receiving_copies_does_not_take_over():
    """A client that restarts has several updates on their way, so the backup always awaits one."""
    restarts = "".join(f"&do=crash:{one}&do=recover:{one}" for one in ("p@0", "c1@4", "c1@5"))
    updates = "".join(f"&do=request:c1:update:value={one}" for one in ("h@2", "b@4", "c@6", "e@9"))
    run = protocols.Run(parse(f"{SLUG}/?n=1&rejoin=1&seed=959{restarts}{updates}")).finish()
    assert not red(run)


def test_a_confirmed_update_is_lost_with_the_last_server():
    one = ran(SLUG, "live=1&do=request:c1:update:value=a@0&do=crash:p@8&do=crash:b@8")
    assert red(one) == {"kept": 8}


@pytest.mark.parametrize(("crash", "violated"), [("9", {"kept"}), ("p~b.State", set())])
def test_an_update_outlives_the_primary_only_if_the_state_transfer_was_sent(crash, violated):
    faults = f"do=crash:b@7&do=recover:b@8&do=crash:p@{crash}"
    one = ran(SLUG, f"rejoin=1&live=1&until=30&do=request:c1:update:value=a@0&{faults}")
    assert set(red(one)) == violated


def test_a_backup_adopts_the_longer_log_that_answers_its_repeated_join():
    faults = "do=crash:b@0&do=recover:b@1&do=delay:p~b.State:12&do=crash:p@20"
    updates = "do=request:c1:update:value=a@2&do=request:c1:update:value=b@10"
    one = ran(SLUG, f"rejoin=1&{faults}&{updates}")
    assert not red(one) and state(one, "b")["log"] == ["a@c1.1", "b@c1.2"]


@pytest.mark.parametrize(("crash", "violated"), [("12", {"kept"}), ("p~b.State.2", set())])
def test_a_lost_state_transfer_saves_no_update_but_its_repetition_does(crash, violated):
    faults = f"do=crash:b@7&do=recover:b@8&do=drop:p~b.State&do=crash:p@{crash}"
    one = ran(SLUG, f"rejoin=1&live=1&until=40&do=request:c1:update:value=a@0&{faults}")
    assert set(red(one)) == violated


REJOINS = (
    "rejoin=1&patience=60&live=1&until=40&do=request:c1:update:value=a@0"
    "&do=crash:b@7&do=recover:b@8"
)


def test_a_state_transfer_that_has_arrived_saves_no_update_in_a_later_crash():
    one = ran(SLUG, f"{REJOINS}&do=crash:b@20&do=recover:b@21&do=crash:p@22")
    assert red(one) == {"kept": 22}


def test_restarts_of_the_receiver_do_not_make_a_state_transfer_overdue():
    restarts = "do=crash:b@10&do=recover:b@11&do=crash:b@12&do=recover:b@13"
    delays = "do=delay:p~b.State:6&do=delay:b~p.Join.2:4"
    one = ran(SLUG, f"{REJOINS}&{restarts}&{delays}&do=crash:p@14")
    assert not red(one) and state(one, "b")["log"] == ["a@c1.1"]


def test_a_duplicate_of_a_state_transfer_does_not_count_for_the_next_one():
    again = "do=crash:b@15&do=recover:b@16&do=delay:p~b.State.2:1&do=crash:p@18"
    one = ran(SLUG, f"{REJOINS}&do=copy:p~b.State&{again}")
    assert not red(one) and state(one, "b")["log"] == ["a@c1.1"]
