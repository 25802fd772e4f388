"""Event-driven services: what is lost, doubled or reordered without each guard, and not with it."""

import pytest

import protocols
from tests.support.library.player import Player
from tests.support.library.reading import inside, state, status
from tests.support.library.shown import cells_at, headline, status_names
from tests.support.random_scenarios import random_scenario
from tests.support.seeds import seeded

SLUG = "event-driven"
SAFE = ("no_phantom", "nothing_lost", "once", "in_order", "copies_agree", "no_orphans")
ANN = "UserCreated ann"
NOTE = "NoteCreated ann/1"
GONE = "UserDeleted ann"


def run(query):
    return protocols.Run(protocols.parse(f"{SLUG}/?{query}")).finish()


def preset(name, old="", new=""):
    text = protocols.preset(SLUG, name).text
    assert old in text
    return protocols.Run(protocols.parse(text.replace(old, new))).finish()


def reasons(one):
    """The red safety properties, and what they say."""
    rows = one.report()["properties"]
    red = [row for row in rows if (row["type"], row["status"]) == ("safety", "violated")]
    return {row["name"]: row["reason"] for row in red}


def events(one):
    """How many messages went by way of the broker."""
    kinds = one.report()["counts"]["by_kind"]
    return sum(kinds.get(kind, 0) for kind in ("Publish", "PubAck", "Deliver", "Ack", "Nack"))


def sends(one, start):
    return [e.at for e in one.events if e.kind == "message-sent" and e.message.startswith(start)]


def effects(one, *nodes):
    return [state(one, node)["applied"] for node in nodes or ("notes", "notifier")]


def well(one):
    assert not reasons(one) and status(one)["settled"] == "holds", one.scenario.text


# --- The presets -------------------------------------------------------------------------------


def test_happy():
    """UserCreated reaches Notes, NoteCreated reaches the Notifier: one notification of it."""
    one = preset("happy")
    assert effects(one) == [[ANN], [ANN, NOTE]]
    assert state(one, "notifier")["mails"].count(NOTE) == 1
    assert state(one, "notes")["known"] == list(state(one, "users")["rows"]) == ["ann"]
    assert events(one) == 6 + 4  # Notes does not hear of its own notes: 2 + 2 (s - 1)
    assert one.report()["end"] == {"at": 17, "reason": "quiescence"}
    well(one)


def test_a_note_may_come_too_soon():
    one = run("think=1")
    assert state(one, "client")["news"] == ["CreateUser ann: ok", "CreateNote ann/1: rejected"]
    assert any("does not know the user ann" in (e.why or "") for e in one.events)


@pytest.mark.parametrize("s", [1, 2, 3, 4])
def test_an_event_costs_2_plus_2s_messages(s):
    """A of the card is s = 2: six messages, one effect each."""
    one = run(f"story=user&s={s}")
    assert events(one) == 2 + 2 * s
    assert effects(one, *("notes", "notifier", "search", "analytics")[:s]) == [[ANN]] * s
    well(one)


def test_one_event():
    one = preset("one-event")
    assert events(one) == 6 and one.report()["counts"]["sent"] == 6 + 2  # Command and Answer
    assert one.report()["end"]["at"] == 5


def test_down_sync():
    one = preset("down-sync")
    assert state(one, "client")["news"][0] == "CreateUser ann: failed"
    assert sends(one, "users~client.Answer")[0] == 1 + 8  # the timeout of the call
    assert state(one, "users")["rows"] == {} and effects(one) == [[], []]
    assert not inside(one) and not reasons(one)


def test_down_queue():
    one = preset("down-queue")
    assert sends(one, "users~client.Answer") == [1]
    notes = [e.at for e in one.events if e.kind == "message-delivered" and e.receiver == "notes"
             and e.body.kind == "Deliver"]  # fmt: skip
    assert sends(one, "broker~notes.Deliver") == [3, 11, 19, 27, 35, 43] and notes == [44]
    assert effects(one) == [[ANN], [ANN, NOTE]]
    assert state(one, "client")["news"][1:] == ["CreateNote ann/1: ok"] * 2
    assert inside(one)
    well(one)
    dead = preset("down-queue", "attempts=10", "attempts=5")
    assert state(dead, "broker")["dead"] == [["notes", ANN]] and not reasons(dead)


def test_down_forget():
    """Gone: the user exists, and Notes rejects that user's notes for ever."""
    one = preset("down-forget")
    assert state(one, "users")["rows"] == {"ann": "created"}
    assert effects(one) == [[], [ANN]]
    assert state(one, "client")["news"][1:] == ["CreateNote ann/1: rejected"] * 2
    assert {"nothing_lost", "copies_agree"} == set(reasons(one)) and not inside(one)
    assert status(one)["settled"] == "violated"


def test_sync_half():
    one = preset("sync-half")
    assert state(one, "client")["news"] == ["CreateUser ann: failed"]


def test_dual_write():
    one = preset("dual-write")
    assert state(one, "users")["rows"] == {"ann": "created"} and events(one) == 0
    assert not inside(one)


def test_outbox():
    one = preset("outbox")
    assert sends(one, "users~broker.Publish") == [20] and effects(one) == [[ANN], [ANN]]
    assert inside(one)
    well(one)


def test_publish_first():
    one = preset("publish-first")
    assert state(one, "users")["rows"] == {} and effects(one) == [[ANN], [ANN]]
    assert set(reasons(one)) == {"no_phantom"} and not inside(one)


@pytest.mark.parametrize(
    ("write", "found"),
    [
        ("database-first", {(False, False), (True, False), (True, True)}),
        ("publish-first", {(False, False), (False, True), (True, True)}),
        ("outbox", {(False, False), (True, True)}),
    ],
)
def test_the_table_of_dual_writes(write, found):
    """Crashed at every tick, for good or, with the outbox, to come back: what is (row, event)?"""
    ends = set()
    for tick in range(8):
        back = f"&do=recover:users@{tick + 5}" if write == "outbox" else ""
        cut = "do=drop:client~users.Command.2&do=drop:client~users.Command.3"
        one = run(f"story=user&write={write}&do=crash:users@{tick}{back}&{cut}")
        ends.add((bool(state(one, "users")["rows"]), bool(state(one, "broker")["log"])))
    assert ends == found


def test_published_twice():
    """D of the card: under the same id, so the effect comes once."""
    one = preset("published-twice")
    assert len(sends(one, "users~broker.Publish")) == 2
    assert state(one, "broker")["log"] == [ANN, ANN] and effects(one) == [[ANN], [ANN]]
    assert inside(one)
    assert state(one, "notes")["hits"] == state(one, "notifier")["hits"] == 1
    well(one)
    assert "once" in reasons(preset("published-twice", "dedup=1", "dedup=0"))


def test_ack_lost():
    """B of the card: eight messages, effects 1 and 1, one hit in the table."""
    one = preset("ack-lost")
    assert events(one) == 8 and effects(one) == [[ANN], [ANN]]
    assert state(one, "notifier")["hits"] == 1 and state(one, "notes")["hits"] == 0
    assert inside(one)
    well(one)


def test_no_dedup():
    """C of the card: effects 2 and 1, two mails."""
    one = preset("no-dedup")
    assert effects(one) == [[ANN], [ANN, ANN]] and state(one, "notifier")["mails"] == [ANN, ANN]
    assert events(one) == 8 and not inside(one)


def test_ack_first():
    one = preset("ack-first")
    assert effects(one) == [[], [ANN]] and "nothing_lost" in reasons(one) and not inside(one)
    well(preset("ack-first", "ack_first=1&", ""))


def test_orphan():
    """The relay waits 40 here: after 8 it would publish the note again, in time."""
    one = preset("orphan")
    assert effects(one) == [[ANN, GONE], [ANN, GONE, NOTE]]
    assert {"in_order", "copies_agree", "no_orphans"} == set(reasons(one)) and not inside(one)
    assert not reasons(preset("orphan", "retry=40&", "retry=8&"))


def test_tombstone():
    one = preset("tombstone")
    assert effects(one) == [[ANN, GONE], [ANN, GONE]] and state(one, "notifier")["known"] == []
    assert NOTE in state(one, "notifier")["handled"] and inside(one)
    well(one)


def test_a_late_wish_for_a_note_is_no_orphan():
    """Notes takes notes only of users it knows: the late command is rejected, tombstone or not."""
    late = "do=delay:client~notes.Command:30&do=request:client:want:what=DeleteUser,user=ann@13"
    one = run(f"tombstones=0&patience=200&{late}")
    late = run("tombstones=0&do=copy:client~notes.Command:1&do=delay:client~notes.Command*2:60"
               "&do=request:client:want:what=DeleteUser,user=ann@20")  # fmt: skip
    for found in (one, late):
        assert "no_orphans" not in reasons(found)
        assert state(found, "notes")["known"] == []
    assert any("does not know the user ann" in (event.why or "") for event in late.events)


def test_competing():
    one = preset("competing")
    assert effects(one, "notes") == [[GONE, ANN]] and state(one, "notes")["known"] == ["ann"]
    assert {"in_order", "copies_agree"} == set(reasons(one)) and not inside(one)
    well(preset("competing", "tombstones=0", "tombstones=1"))


def test_partitioned():
    one = preset("partitioned")
    assert effects(one, "notes") == [[ANN, GONE]]
    well(one)


def test_poison():
    """Three attempts of 8 ticks from 3 on; what waits behind it goes out at 27."""
    one = preset("poison")
    assert sends(one, "broker~notes.Deliver") == [3, 11, 19, 27]
    assert state(one, "broker")["dead"] == [["notes", "UserCreated null"]]
    assert effects(one, "notes") == [[ANN]] and not reasons(one) and inside(one)
    assert status(one)["settled"] == "violated"
    two = preset("poison", "consumers=1", "consumers=2")
    assert sends(two, "worker2~notes.Deliver")[0] < 27
    again = run("story=null&attempts=3&do=request:broker:redrive@40")
    assert len(sends(again, "broker~notes.Deliver")) == 4 + 3


def test_thrown_away():
    one = preset("thrown-away")
    assert state(one, "broker")["dead"] == []
    assert {"nothing_lost", "copies_agree"} == set(reasons(one)) and not inside(one)


# --- Whatever passes ---------------------------------------------------------------------------


@pytest.mark.parametrize("node", ["users", "broker", "notes", "notifier"])
def test_anybody_may_crash_at_any_tick(node):
    for tick in range(32):
        one = run(f"story=delete&do=crash:{node}@{tick}&do=recover:{node}@{tick + 9}")
        assert inside(one)
        well(one)


@pytest.mark.parametrize("story", ["delete", "delete&consumers=2"])
def test_any_message_may_be_lost_doubled_or_late(story):
    for name in [e.message for e in run(f"story={story}").events if e.kind == "message-sent"]:
        for do in (f"drop:{name}", f"copy:{name}:2", f"delay:{name}:35"):
            one = run(f"story={story}&do={do}")
            assert inside(one)
            well(one)


def test_random_bad_luck(scale):
    """With every guard no safety property is red; once all are back, no event is unheard."""
    for number in range(40 * scale):
        found = random_scenario(SLUG, seeded(f"{SLUG} {number}"), most=9)
        do = "&".join(f"do={one}" for one in found.do)
        pairs = f"story=delete&s=3&consumers={1 + number % 3}&seed={number}&net=1-4"
        try:
            one = run(f"{pairs}&{do}&do=heal@300&until=2000".replace("&&", "&"))
        except protocols.Refused:
            continue
        assert inside(one) and not reasons(one), one.scenario.text


@pytest.mark.parametrize("query", ["s=0", "s=5", "consumers=4", "attempts=0", "attempts=11"])
def test_refused_parameters(query):
    with pytest.raises(protocols.Refused):
        protocols.parse(f"{SLUG}/?{query}")


def test_the_broker_shows_a_redelivery_and_the_result_counts_it():
    one = preset("ack-lost")
    assert status_names(one, "broker") == ["idle", "delivering", "[redelivering]", "idle"]
    assert headline(one) == "The services store 1 user. Subscribers have ignored 1 duplicate."


@pytest.mark.parametrize(
    ("faults", "reason"),
    [
        ("drop:client~users.Command", "the Client timed out and repeated the command"),
        ("drop:users~client.Answer", "nothing was stored twice"),
        ("drop:users~broker.Publish", "User Service resent it from its outbox"),
        ("drop:broker~users.PubAck", "subscribers ignored the duplicate"),
        ("drop:broker~notes.Deliver", "the Broker kept the event and delivered it again"),
        ("drop:notes~broker.Ack", "Notes Service ignored the duplicate"),
        ("crash:notifier@1 recover:notifier@20", "The Notifier missed “User created: ann”"),
        ("crash:users@2 recover:users@20", "found “User created: ann” in its outbox"),
    ],
)
def test_the_situation_says_why_a_fault_did_no_harm_until_the_next_sign_up(faults, reason):
    player = Player(SLUG).wait(60).add(*faults.split())
    assert player.word == "" and reason in player.situation["text"]
    assert player.request()
    assert player.wait(10).situation["text"].startswith("The services store 2 users")


def test_a_crash_that_changes_nothing_is_not_explained():
    player = Player(SLUG).wait(60).add("crash:users@20", "recover:users@30")
    assert player.situation["text"].startswith("The services store 1 user")


def test_a_lost_event_is_not_called_a_lost_write():
    one = preset("dual-write")
    violation = next(event for event in one.events if event.kind == "property-violated")
    cells = dict(violation.more)["reason"].cells
    assert cells["Database", "User created: ann"] == "Stored here, but its event is lost"
    assert cells_at(one)["Database"][0].startswith("stored")


def test_the_view_shows_that_a_crash_loses_an_event_only_without_an_outbox():
    assert cells_at(preset("outbox"), 10)["Outbox"] == ["pending"]
    assert cells_at(preset("dual-write"), 10)["Memory"] == ["lost gone"]


def test_the_view_marks_the_subscriber_that_applies_an_event_twice():
    cells = cells_at(preset("no-dedup"))
    assert cells["notes"] == ["applied once final"]
    assert cells["notifier"] == ["applied twice final broken"]


@pytest.mark.slow
def test_every_press_of_the_button_signs_up_another_user():
    player = Player("event-driven").wait(10)
    for _ in range(12):
        player.request()
        player.wait(6)
    assert len(set(state(player.run, "notifier")["mails"])) == 13


def test_the_way_out_delivers_a_dead_letter_again():
    player = Player("event-driven/?story=user&live=1&until=100&do=crash:notes@0")
    assert player.word == "Stuck" and "dead-letter queue" in player.situation["text"]
    assert state(player.way_out().wait(3).run, "notes")["known"] == ["ann"]


@pytest.mark.parametrize(
    ("faults", "word", "said"),
    [
        (
            "crash:users@20",
            "",
            "store 1 user. A new sign-up would get no answer.",
        ),
        (
            "cut:users~client@0",
            "Waiting",
            "has executed “Create user: ann”, but the Client gets no answer.",
        ),
    ],
)
def test_the_situation_tells_what_was_done_from_what_is_missing(faults, word, said):
    player = Player("event-driven/?mode=queue&write=outbox&story=user&live=1&until=30")
    assert player.add(*faults.split()).word == word
    assert said in player.situation["text"]


def test_the_way_out_restarts_subscribers_that_wait_for_different_events():
    player = Player("event-driven").add("crash:notes@2").wait(21)
    player.do("request:client:sign_up").do("crash:notifier").wait(20)
    assert "Events also wait for the Notifier." in player.situation["text"]
    assert not player.way_out().run.world.down


def want(what, user, tick):
    return f"do=request:client:want:what={what},user={user}@{tick}"


@pytest.mark.parametrize("workers", ["consumers=2", "consumers=3&do=crash:worker2@0"])
def test_another_worker_gets_the_event_of_a_crashed_worker(workers):
    one = run(f"{workers}&story=user&live=1&until=120&do=crash:worker1@0")
    assert effects(one, "notes") == [[ANN]] and not state(one, "broker")["dead"]


def test_a_rejected_command_that_is_executed_later_is_inconsistent():
    commands = f"{want('DeleteUser', 'bob', 5)}&{want('CreateUser', 'bob', 6)}"
    late = "do=delay:client~users.Command.2:60"
    player = Player(f"{SLUG}/?story=user&think=1&live=1&until=90&{commands}&{late}")
    assert player.word == "Inconsistent" and "“Delete user: bob”" in player.situation["text"]
    assert player.way_out().word == ""


def test_a_rejected_command_may_succeed_when_the_client_sends_it_again():
    player = Player(f"{SLUG}/?think=1&live=1&until=40&{want('CreateNote', 'ann', 20)}")
    assert {word for _, word, _ in player.situations()} == {""}


def test_an_old_answer_that_confirms_a_deleted_user_is_inconsistent():
    commands = f"{want('DeleteUser', 'ann', 10)}&{want('CreateUser', 'ann', 20)}"
    late = "do=copy:users~client.Answer&do=delay:users~client.Answer*2:21"
    player = Player(f"{SLUG}/?story=user&live=1&until=40&{commands}&{late}")
    assert state(player.run, "client")["news"][-1] == "CreateUser ann: ok"
    assert player.word == "Inconsistent"


def test_the_page_says_that_the_client_has_given_up():
    player = Player(f"{SLUG}/?story=user&live=1&until=150&do=crash:users@0&do=recover:users@90")
    assert "has given up on “Create user: ann”" in player.situation["text"]
    settled = next(one for one in player.scenario.protocol.properties if one.name == "settled")
    assert "or gives up" in settled.sentence


def test_nothing_is_guaranteed_without_tombstones():
    commands = f"{want('DeleteUser', 'ann', 10)}&{want('CreateNote', 'ann', 11)}"
    one = run(f"story=user&tombstones=0&think=1&live=1&{commands}")
    assert "no_orphans" in reasons(one) and not inside(one)


def test_a_late_refusal_of_an_earlier_call_does_not_fail_the_next_call():
    one = run("story=null&mode=sync&do=delay:notes~users.Nack:20")
    assert state(one, "client")["news"] == ["CreateUser null: failed", "CreateUser ann: ok"]
    assert not reasons(one)


def test_a_note_is_deleted_if_its_author_is_deleted_between_publishing_and_storing():
    """The poison message holds up the deletion, so this needs no fault."""
    commands = f"{want('CreateUser', 'null', 10)}&{want('DeleteUser', 'ann', 11)}"
    query = f"story=user&write=publish-first&attempts=2&think=1&{commands}"
    for tick in range(25, 30):
        one = run(f"{query}&{want('CreateNote', 'ann', tick)}")
        assert "created" not in state(one, "notes")["rows"].values(), tick


@pytest.mark.parametrize(
    "query", ["ack_first=1", "do=delay:broker~notes.Deliver:20", "do=pause:notes@1-30"]
)
def test_an_event_that_will_still_be_processed_is_not_stuck(query):
    player = Player(f"{SLUG}/?attempts=1&story=user&live=1&until=60&{query}")
    assert not player.pending() and "Stuck" not in {word for _, word, _ in player.situations()}


def test_a_partition_elsewhere_does_not_make_a_late_delivery_stuck():
    player = Player(f"{SLUG}/?attempts=1&story=user&live=1&until=15")
    player.add("delay:broker~notes.Deliver:20", "cut:client/notifier@1")
    assert player.word == "" and "yet to process 1 event" in player.situation["text"]
    assert not player.wait(20).pending()


def test_a_dead_letter_waits_for_its_paused_subscriber():
    player = Player(f"{SLUG}/?story=user&live=1&until=100&do=pause:notes@1-150")
    assert player.word == "Waiting" and "Notes Service" in player.causes
    assert player.wait(60).word == "" and not player.pending()


WAITS = "story=user&wait_for_absent=1"


@pytest.mark.parametrize(
    "outage",
    [
        "do=crash:notes@0&do=recover:notes@150",
        "do=cut:broker/notes@0&do=heal@150",
        "do=crash:notes@0&do=crash:broker@9&do=recover:broker@20&do=recover:notes@150",
        "consumers=2&do=crash:worker1@0",
    ],
)
def test_a_waiting_broker_keeps_the_event_through_an_outage(outage):
    one = run(f"{WAITS}&attempts=1&{outage}")
    assert state(one, "broker")["dead"] == []
    assert state(one, "notes")["applied"] == [ANN]


def test_free_play_waits_for_absent_subscribers():
    assert "wait_for_absent=1" in protocols.describe(SLUG)["free_play"]


def test_a_poison_message_gets_all_its_attempts_after_an_outage_and_becomes_a_dead_letter():
    one = run("story=null&wait_for_absent=1&attempts=3&do=crash:notes@0&do=recover:notes@50")
    assert one.report()["counts"]["by_kind"]["Nack"] == 3
    assert [event for _, event in state(one, "broker")["dead"]] == ["UserCreated null"]
    assert state(one, "notes")["applied"] == [ANN]
