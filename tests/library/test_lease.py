"""Leases: who sleeps through the end of one is refused, and writes in the end all the same."""

import pytest

import protocols
from protocols import Fault, explore, parse
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sent, state, status
from tests.support.library.shown import cells_at, head_texts, headline

SLUG = "lease"
BOTH = "do=request:c1:change:value=a@0&do=request:c2:change:value=b@0"

PRESETS = {
    # the file in the end, the lease it was written under, how many were refused, what is red
    "sleeper": ("a", 3, 1, set()),
    "no-fencing": ("a", 2, 0, {"in_order"}),
    "in-turn": ("b", 2, 0, set()),
    "slow-write": ("a", 3, 1, set()),
    "dies": ("b", 2, 0, set()),
    "no-lease": ("v0", 0, 0, {"everyone_writes"}),
    "forgets-token": ("a", 1, 0, {"one_holder"}),
}


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_comes_to_what_its_text_says(name):
    one = opened(SLUG, name)
    kept = state(one, "storage")
    assert (kept["value"], kept["newest"], sent(one, "Refused"), set(red(one))) == PRESETS[name]


def test_every_preset_is_named_here():
    assert [one.name for one in protocols.get(SLUG).presets] == list(PRESETS)


def test_two_hold_the_lock_though_the_storage_sees_to_the_order():
    one = opened(SLUG, "sleeper")
    assert status(one)["two_holders"] == "witnessed"
    assert status(opened(SLUG, "in-turn"))["two_holders"] == "pending"


@pytest.mark.slow
def test_however_short_a_lease_is_all_write_and_in_order():
    for lease in range(2, 13):
        for work in range(1, 10):
            one = ran(SLUG, f"n=3&lease={lease}&work={work}&{BOTH}&do=request:c3:change:value=c@1")
            assert not red(one) and inside(one)
            assert sent(one, "Write") - sent(one, "Refused") == 3


@pytest.mark.parametrize("faults", [{}, {Fault.CRASH: 1, Fault.RECOVER: 1}])
def test_no_order_of_events_puts_an_old_write_over_a_new_one(faults):
    names = ("in_order", "one_holder", "everyone_writes")
    assert explore(parse(f"{SLUG}/?{BOTH}"), faults, properties=names).verdict == "none"


def test_the_statuses_of_a_node_and_the_result():
    whole, cut_off = opened(SLUG, "sleeper"), opened(SLUG, "sleeper", until=18)
    assert head_texts(whole, "c1") == [
        "idle",
        "waiting",
        "working, token 1",
        "writing, token 1",
        "waiting",
        "working, token 3",
        "writing, token 3",
        "idle",
    ]
    assert headline(whole) == "The Storage accepted value b (token 2), then value a (token 3)."
    assert headline(cut_off) == (
        "Termination is not reached. The Storage accepted value b (token 2). "
        "Client C1 has not finished."
    )


def test_the_view_marks_the_overwritten_value_and_the_late_write():
    run = protocols.Run(protocols.preset(SLUG, "no-fencing")).finish()
    assert cells_at(run)["lock"] == ["Client C1", "Client C2"]
    assert cells_at(run)["storage"] == ["initial", "b, token 2 broken", "a, token 1 broken"]


def test_a_client_repeats_its_request_after_a_restart_of_the_lock_service():
    player = Player("lease/?live=1&do=crash:lock@1&do=request:c2:change:value=a@2")
    assert player.add("recover:lock@5").word == "Stuck"
    assert player.way_out().situation["text"] == "The Storage accepted value a (token 1)."


@pytest.mark.parametrize("lost", ["c1~lock.Acquire", "lock~c1.Granted", "c1~storage.Write"])
def test_a_client_with_a_timeout_replaces_a_lost_message(lost):
    player = Player("lease").add(f"drop:{lost}").wait(40)
    assert player.run.report()["nodes"]["storage"]["state"]["value"] == "a"


def test_a_repeated_write_does_not_overwrite_a_newer_one_with_its_old_token():
    player = Player("lease").add("drop:storage~c1.Written", "request:c2:change:value=b@4").wait(40)
    writes = player.run.report()["nodes"]["storage"]["state"]["writes"]
    assert writes == [[1, "a"], [2, "b"], [3, "a"]]


def test_clients_with_a_timeout_keep_the_writes_in_order():
    requests = "do=request:c1:change:value=a@0&do=request:c2:change:value=b@0"
    faults = {protocols.Fault.DROP: 1}
    scenario = protocols.parse(f"lease/?retry=15&{requests}")
    found = protocols.explore(scenario, faults, properties=("in_order",), timeouts_max=3)
    assert found.verdict == "none"


def test_nobody_waits_for_a_repair_until_another_client_has_written_without_the_holder():
    player = Player("lease").wait(10).try_this(0).wait(40)
    first_waiting = next(at for at, word, _ in player.situations() if word)
    before = Player(player.scenario._replace(until=first_waiting).text)
    assert state(before.run, "storage")["writes"] == [[2, "b"]]


def test_a_paused_storage_is_named():
    player = Player("lease").add("pause:storage@2-99").wait(20)
    assert player.situation["text"] == "Client C1 cannot finish its change."
    assert player.causes == "Cause: the Storage is paused."


def test_a_rejected_late_write_says_what_saved_the_run():
    assert "old fencing token" in Player("lease").wait(10).try_this(1).wait(40).survived


def test_a_client_that_has_the_lock_can_finish_without_the_lock_service():
    assert Player("lease").wait(2).do("crash:lock").word == ""


@pytest.mark.parametrize(
    ("faults", "word", "ending"),
    [
        ("crash:storage@20", "", "value b (token 2). A new change would have to wait."),
        (
            "crash:c2@11 recover:c2@14",
            "",
            "Client C2 crashed, and its last attempt stored nothing.",
        ),
        ("crash:c2@20", "", "then value b (token 2)."),
        ("drop:storage~c2.Written", "", "value a (token 1), then value b (token 2) 2 times."),
        ("cut:storage~c2@8", "Waiting", "has stored value b, but Client C2 has no confirmation."),
    ],
)
def test_the_situation_says_what_became_of_the_change(faults, word, ending):
    player = Player("lease").add("request:c2:change:value=b@7", *faults.split()).wait(40)
    assert player.word == word
    assert player.situation["text"].endswith(ending)


OLD_GRANT = (
    "live=1&do=request:c1:change:value=a@0&do=copy:lock~c1.Granted&do=delay:lock~c1.Granted*2:7"
    "&do=request:c1:change:value=b@8"
)
OLD_WRITE = "do=copy:c1~storage.Write&do=delay:c1~storage.Write*2:12"
OLD_CONFIRMATION = (
    "do=copy:storage~c1.Written&do=delay:storage~c1.Written*2:7&do=drop:c1~storage.Write.2"
)


@pytest.mark.parametrize("restart", ["", "&do=crash:c1@7&do=recover:c1@8"])
def test_a_late_copy_of_a_grant_gives_the_next_change_no_token(restart):
    one = ran(SLUG, f"{OLD_GRANT}&{OLD_WRITE}{restart}")
    assert state(one, "storage")["writes"] == [[1, "a"], [2, "b"]]
    assert inside(one) and not red(one)


def test_a_late_copy_of_a_confirmation_does_not_confirm_the_next_change():
    one = ran(SLUG, f"retry=15&{OLD_GRANT}&{OLD_CONFIRMATION}")
    assert state(one, "storage")["value"] == "b" and not red(one)


@pytest.mark.parametrize(
    ("late", "broken"), [(OLD_WRITE, "in_order"), (OLD_CONFIRMATION, "confirmed_is_stored")]
)
def test_a_confirmed_change_that_a_reused_token_loses_is_a_violation(late, broken):
    changes = "do=request:c1:change:value=a@0&do=request:c1:change:value=b@8"
    restart = "do=crash:lock@3&do=recover:lock@4"
    assert set(red(ran(SLUG, f"mutation=forgets-token&{changes}&{restart}&{late}"))) == {broken}


def test_a_retry_that_crosses_its_grant_does_not_end_the_lease():
    more = "do=request:c3:change:value=c@0&do=request:c4:change:value=d@0"
    one = ran(SLUG, f"n=4&retry=15&live=1&{BOTH}&{more}")
    assert status(one)["two_holders"] == "pending"
    assert [token for token, _ in state(one, "storage")["writes"]] == [1, 2, 3, 4]


def test_a_holder_that_keeps_asking_does_not_extend_its_lease():
    changes = "do=request:c1:change:value=a@0&do=request:c2:change:value=b@1"
    one = ran(SLUG, f"retry=3&until=20&do=cut:lock~c1@0&{changes}")
    assert state(one, "storage")["writes"] == [[2, "b"]]


def test_the_next_change_of_a_holder_whose_release_is_lost_gets_a_new_token():
    changes = "do=request:c1:change:value=a@0&do=request:c1:change:value=b@8"
    one = ran(SLUG, f"{changes}&do=drop:c1~lock.Release")
    assert state(one, "storage")["writes"] == [[1, "a"], [2, "b"]]


def test_an_unused_lease_does_not_make_a_confirmed_change_count_as_not_stored():
    """The request from before the crash arrives after the next change has been confirmed."""
    faults = ("delay:c1~lock.Acquire:20", "crash:c1@1", "recover:c1@2")
    player = Player(SLUG).add(*faults, "request:c1:change:value=b@3").wait(40)
    assert player.situation["text"] == "The Storage accepted value b (token 1)."


def test_a_write_in_flight_from_a_crashed_client_does_not_count_as_failed():
    player = Player(SLUG).add("delay:c1~storage.Write:60", "crash:c1@6").wait(15)
    assert player.situation["text"].endswith("C1 crashed, but its write is still on its way.")
    assert player.wait(60).situation["text"] == "The Storage accepted value a (token 1)."


def test_a_late_write_of_an_earlier_change_does_not_count_for_the_last_attempt():
    player = Player(f"{SLUG}/?retry=15&live=1&until=60&do=request:c1:change:value=a@0")
    player.add("delay:c1~storage.Write:90", "request:c1:change:value=b@30", "crash:c1@31")
    assert player.situation["text"].endswith("C1 crashed, and its last attempt stored nothing.")
