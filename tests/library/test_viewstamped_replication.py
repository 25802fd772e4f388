"""Viewstamped Replication: exact counts, the rules of each part, the paper's two defects."""

from collections import Counter
from functools import partial

import pytest

import protocols
from tests.support.library.effects import is_ignored
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, since, state, status
from tests.support.library.shown import cells_at, headline, statuses
from tests.support.seeds import seeded

SLUG = "viewstamped-replication"
run, preset = partial(ran, SLUG), partial(opened, SLUG)
SAFETY = {"agreement", "durability", "at_most_once"}
FIRST = "do=request:c1:submit:operation=a@0"


def log(one, replica):
    return "".join(entry[0] for entry in state(one, replica)["log"])


def started_views(one):
    """The log with which each view starts."""
    return {e.body.view: "".join(op[0] for op in e.body.entries) for e in sends(one, "StartView")}


# --- Normal operation ----------------------------------------------------------------------


@pytest.mark.parametrize("n", range(3, 8))
def test_an_operation_costs_2n_messages_and_four_delays(n):
    one = run(f"n={n}&{FIRST}&until=4")
    counts = {"Request": 1, "Prepare": n - 1, "PrepareOk": n - 1, "Reply": 1}
    assert one.report()["counts"]["by_kind"] == counts
    assert state(one, "c1")["pending"] == []


@pytest.mark.parametrize(("down", "replies"), [("34", 1), ("234", 0)])
def test_a_commit_needs_f_backups(down, replies):
    crashes = "".join(f"&do=crash:r{i}@0" for i in down)
    one = run(f"n=5&{FIRST}{crashes}&do=copy:r1~r0.PrepareOk:2&until=10")
    assert len(sends(one, "Reply")) == replies


def test_a_backup_executes_only_what_the_primary_has_committed():
    one = preset("normal-operation")
    assert cells_at(one, 3) == {
        "r0": ["a final"],
        "r1": ["a"],
        "r2": ["a"],
        "Executed": ["a final"],
    }
    assert headline(one) == "R0 is the primary of view 0. All 3 replicas have executed operation a."


def test_the_primary_repeats_a_prepare_that_no_backup_has_confirmed():
    one = run(f"{FIRST}&do=drop:r0~r1.Prepare&do=drop:r0~r2.Prepare")
    assert [e.at for e in sends(one, "Reply")] == [8]


def test_the_primary_repeats_only_an_uncommitted_prepare_and_only_to_backups_that_lack_it():
    lacking = "".join(f"&do=drop:r0~r{i}.Prepare" for i in (2, 3, 4))
    one = run(f"n=5&{FIRST}{lacking}&until=6")
    assert [e.receiver for e in sends(one, "Prepare") if e.at == 6] == ["r2", "r3", "r4"]
    committed = run(f"{FIRST}&do=drop:r0~r2.Prepare&until=6")
    assert [e.receiver for e in sends(committed, "Commit")] == ["r1", "r2"]


def test_a_late_confirmation_does_not_take_back_a_later_one():
    one = run(f"{FIRST}&do=request:c1:submit:operation=b@1&do=deliver:r2~r0.PrepareOk@9")
    assert is_ignored(one, "r2~r0.PrepareOk")


def test_a_repeated_request_gets_a_second_reply_but_no_second_entry():
    one = preset("executed-twice", mutation="none")
    assert (len(sends(one, "Reply")), log(one, "r0")) == (2, "a")


def test_a_repeated_request_gets_no_reply_before_the_commit():
    one = run(f"retry=5&{FIRST}&do=cut:r0/r1,r2@0&until=10")
    assert is_ignored(one, "c1~r0.Request.2") and is_ignored(one, "c1~r1.Request")


def test_a_late_reply_does_not_answer_the_next_request():
    late = "do=copy:r0~c1.Reply:1&do=delay:r0~c1.Reply*2:2"
    one = run(f"{FIRST}&do=request:c1:submit:operation=b@1&{late}")
    assert is_ignored(one, "r0~c1.Reply*2")


def test_a_client_sends_its_next_request_to_the_primary_that_has_replied():
    one = run(f"{FIRST}&do=crash:r0@2&do=request:c1:submit:operation=b@30")
    assert [e.receiver for e in sends(one, "Request") if e.at >= 30] == ["r1"]


def test_a_backup_confirms_a_repeated_prepare_without_a_second_entry():
    one = run(f"{FIRST}&do=drop:r1~r0.PrepareOk&do=crash:r2@0")
    assert [e.body.number for e in sends(one, "PrepareOk")] == [1, 1]
    assert log(one, "r1") == "a"


@pytest.mark.parametrize(("crash", "repeated"), [(2, 3), (5, 0)])
def test_a_client_that_restarts_repeats_only_a_request_without_a_reply(crash, repeated):
    one = run(f"{FIRST}&do=crash:c1@{crash}&do=recover:c1@6")
    assert [e.at for e in sends(one, "Request")] == [0, *[6] * repeated]


def test_free_play_executes_100_operations_in_the_order_of_the_requests():
    letters = ("abcdefghijklmnopqrstuvwxyz" * 4)[:100]
    asked = "".join(f"&do=request:c1:submit:operation={op}@{i}" for i, op in enumerate(letters))
    one = run(f"live=1&until=450&do=crash:r0@200&do=recover:r0@300{asked}")
    assert {log(one, replica) for replica in ("r0", "r1", "r2")} == {letters}
    assert status(one)["settled"] == "holds" and not red(one)


# --- View change ---------------------------------------------------------------------------


@pytest.mark.parametrize("n", range(3, 8))
def test_a_view_change_costs_n_squared_minus_two_messages(n):
    one = run(f"n={n}&do=crash:r0@0&until=15")
    counts = {"StartViewChange": (n - 1) ** 2, "DoViewChange": n - 2, "StartView": n - 1}
    assert one.report()["counts"]["by_kind"] == counts
    assert statuses(one, "r1") == ["backup", "view change", "primary"]


def test_the_new_primary_takes_the_longest_log_of_the_same_view():
    one = preset("view-change")
    assert started_views(one) == {1: "a"}
    assert log(one, "r1") == log(one, "r2") == "ab"


def test_a_shorter_log_of_a_later_view_wins():
    one = preset("two-primaries")
    offer = sends(one, "DoViewChange")[-1]
    assert (offer.node, offer.body.last_normal, len(offer.body.entries)) == ("r0", 0, 2)
    assert started_views(one) == {1: "", 2: "b"}
    assert started_views(preset("longest-log")) == {1: "", 2: "ab"}


def test_a_view_whose_primary_is_down_is_skipped():
    assert started_views(preset("next-primary-down")) == {2: "a"}


@pytest.mark.parametrize(("lost", "views"), [("4", {1: ""}), ("34", {})])
def test_a_new_primary_needs_the_logs_of_a_majority(lost, views):
    drops = "".join(f"&do=drop:r{i}~r1.DoViewChange" for i in lost)
    assert started_views(run(f"n=5&do=crash:r0@0{drops}&until=20")) == views


def test_a_new_primary_waits_until_its_own_log_is_among_the_logs():
    late = "".join(f"&do=deliver:r{i}~r1.StartViewChange@18" for i in (2, 3, 4))
    one = run(f"n=5&do=crash:r0@0{late}&until=20")
    assert [e.at for e in sends(one, "DoViewChange")] == [13] * 3
    assert {e.at for e in sends(one, "StartView")} == {18}


def test_a_new_primary_executes_what_any_of_the_logs_has_committed():
    one = run(f"{FIRST}&do=drop:r0~r1.Commit&do=crash:r0@7")
    assert {e.body.commit for e in sends(one, "StartView")} == {1}


def test_a_copy_of_start_view_change_does_not_count_twice():
    down = "do=crash:r0@0&do=crash:r1@0&do=crash:r4@0"
    one = run(f"n=5&{down}&do=copy:r2~r3.StartViewChange:1&until=20")
    assert state(one, "r3")["changing"] == ["r2"] and not sends(one, "DoViewChange")


def test_a_primary_ignores_a_confirmation_from_its_earlier_view():
    """R0 is the primary again in view 3, whose backups have confirmed nothing."""
    old = f"{FIRST}&do=drop:r0~r2.Prepare&do=deliver:r1~r0.PrepareOk@25"
    views = "do=cut:r2/r0,r1@2&do=fire:r2.view@3&do=fire:r2.view.2@4&do=fire:r2.view.3@6&do=heal@6"
    lost = "do=drop:r0~r1.StartView&do=drop:r0~r2.StartView"
    one = run(f"t=30&h=29&retry=99&{old}&{views}&{lost}&until=25")
    assert (state(one, "r0")["last_normal"], state(one, "r0")["commit"]) == (3, 0)
    assert is_ignored(one, "r1~r0.PrepareOk")


def test_a_late_copy_of_start_view_does_not_shorten_the_log():
    one = preset("view-change", "copy:r1~r2.StartView:1", "delay:r1~r2.StartView*2:12")
    assert one.report()["ineffective"] == []
    assert log(one, "r2") == "ab" and not sends(one, "GetState")


# --- Recovery ------------------------------------------------------------------------------


def test_only_the_primary_sends_its_log_to_a_recovering_replica():
    one = preset("recovery")
    answers = {e.node: e.body.entries for e in sends(one, "RecoveryResponse")}
    assert answers == {"r0": ("a@c1.1", "b@c1.2"), "r1": None}
    assert log(one, "r2") == "ab" and not sends(one, "GetState")


def test_a_replica_that_has_recovered_ignores_further_answers():
    one = run("n=5&do=crash:r4@1&do=recover:r4@2&do=delay:r3~r4.RecoveryResponse:2&live=1&until=8")
    assert is_ignored(one, "r3~r4.RecoveryResponse")


def test_a_recovering_replica_does_not_join_the_saved_view_of_another():
    view_1 = "do=cut:r1/r0,r2@0&do=fire:r1.view@1&do=heal@4"
    restarts = "do=crash:r1@2&do=crash:r2@2&do=recover:r1@5&do=recover:r2@5"
    one = run(f"{view_1}&{restarts}&until=8")
    assert state(one, "r0")["view"] == 1 and is_ignored(one, "r1~r2.Recovery")


def test_answers_to_an_earlier_recovery_do_not_count():
    late = "&do=delay:r0~r2.RecoveryResponse:6&do=delay:r1~r2.RecoveryResponse:6"
    twice = "do=crash:r2@1&do=recover:r2@2&do=crash:r2@5&do=recover:r2@6"
    one = run(f"{twice}{late}&do=drop:r2~r0.Recovery.2&until=15")
    assert state(one, "r2")["status"] == "recovering"


@pytest.mark.parametrize(
    ("lost", "result"), [("3", "normal"), ("23", "recovering"), ("0", "recovering")]
)
def test_recovery_needs_answers_from_a_majority_with_the_primary(lost, result):
    drops = "".join(f"&do=drop:r{i}~r4.RecoveryResponse" for i in lost)
    one = run(f"n=5&do=crash:r4@1&do=recover:r4@2{drops}&until=10")
    assert state(one, "r4")["status"] == result


def test_a_replica_in_a_view_change_does_not_answer_a_recovering_replica():
    one = run("do=cut:r0/r1@0&do=fire:r1.view@1&do=crash:r2@1&do=recover:r2@3&until=10")
    assert is_ignored(one, "r2~r1.Recovery")


def test_recovery_needs_an_answer_that_the_latest_primary_has_sent_in_its_view():
    """R1 answers as a backup of view 0, and R0 as a backup of view 1, whose primary is R1."""
    view_1 = "do=fire:r1.view@4&do=deliver:r2~r0.Recovery@9"
    one = run(f"do=crash:r2@1&do=recover:r2@2&{view_1}&until=12")
    answers = {e.node: e.body.view for e in sends(one, "RecoveryResponse")}
    assert answers == {"r1": 0, "r0": 1} and state(one, "r2")["status"] == "recovering"


def test_a_late_answer_does_not_replace_a_newer_answer_of_the_same_replica():
    """R1 answers as a backup of view 0, and then as the primary of view 1."""
    first = "do=drop:r0~r2.RecoveryResponse&do=deliver:r1~r2.RecoveryResponse@18"
    second = "do=fire:r1.view@4&do=deliver:r0~r2.RecoveryResponse.2@20"
    one = run(f"do=crash:r2@1&do=recover:r2@2&{first}&{second}&until=20")
    assert is_ignored(one, "r1~r2.RecoveryResponse")
    assert (state(one, "r2")["status"], state(one, "r2")["view"]) == ("normal", 1)


def test_a_primary_that_restarts_returns_as_a_backup_of_the_next_view():
    one = run(f"{FIRST}&do=crash:r0@4&do=recover:r0@5")
    assert started_views(one) == {1: "a"}
    assert statuses(one, "r0")[-2:] == ["recovering", "backup"]


def test_a_majority_that_restarts_together_never_recovers():
    one = preset("majority-restarts", until=150)
    assert state(one, "r1")["status"] == state(one, "r2")["status"] == "recovering"
    assert not SAFETY & {*red(one)} and not inside(one)


def test_an_executed_operation_is_lost_with_its_last_copy():
    assert "durability" not in red(preset("majority-restarts"))
    one = preset("majority-restarts", "crash:r0@20")
    assert red(one)["durability"] == 20
    assert headline(one).endswith("but no replica has it in its log any more.")


def test_only_a_saved_view_number_makes_successive_recoveries_safe():
    paper, saved = preset("forgotten-view-change"), preset("forgotten-view-change", saves_view=1)
    assert [*red(paper)] == ["durability"] and started_views(paper) == {1: ""}
    assert not red(saved) and log(saved, "r1") == "a"


# --- State transfer ------------------------------------------------------------------------


# R2 misses operation b, and sends GetState at tick 10.
GAP = (
    f"{FIRST}&do=request:c1:submit:operation=b@4&do=request:c1:submit:operation=c@8"
    "&do=drop:r0~r2.Prepare.2"
)


def test_a_gap_in_the_same_view_is_filled_after_the_end_of_the_log():
    one = run(GAP)
    assert [e.body.after for e in sends(one, "GetState")] == [1]
    assert log(one, "r2") == "abc"


def test_a_primary_that_has_lost_its_log_sends_no_state():
    one = run(f"{GAP}&do=delay:r2~r0.GetState:3&do=crash:r0@12&do=recover:r0@13")
    assert is_ignored(one, "r2~r0.GetState")


def test_a_backup_in_a_view_change_ignores_the_state_of_the_old_view():
    one = run(f"{GAP}&do=deliver:r0~r2.NewState@23&do=crash:r0@12&until=23")
    assert state(one, "r2")["status"] == "view-change"
    assert is_ignored(one, "r0~r2.NewState")


def test_a_late_copy_of_new_state_does_not_shorten_the_log():
    late = "do=copy:r0~r2.NewState:1&do=delay:r0~r2.NewState*2:6"
    one = run(f"{GAP}&{late}&do=request:c1:submit:operation=d@12")
    assert is_ignored(one, "r0~r2.NewState*2") and log(one, "r2") == "abcd"


def test_a_backup_that_times_out_in_a_state_transfer_moves_beyond_the_view_that_it_missed():
    one = run(
        "start=missed-view&do=drop:r0~r2.StartViewChange&do=crash:r1@7&do=crash:r0@1&until=20"
    )
    assert statuses(one, "r2") == ["backup", "transferring", "view change"]
    assert {e.body.view for e in sends(one, "StartViewChange") if e.node == "r2"} == {2}


def test_an_old_primary_replaces_its_uncommitted_operations_in_a_state_transfer():
    one = preset("two-primaries", without=["crash:r1@17"])
    assert statuses(one, "r0") == ["primary", "transferring", "backup"]
    assert log(one, "r0") == "ba"


def test_the_paper_s_state_transfer_loses_an_operation_that_the_corrected_rule_keeps():
    paper = preset("state-transfer-loses-data")
    fixed = preset("state-transfer-loses-data", mutation="none")
    assert paper.scenario.do == fixed.scenario.do and inside(fixed)
    assert (cells_at(paper, 16)["r1"], cells_at(fixed, 16)["r1"]) == ([], ["a"])
    assert started_views(paper) == {2: "a", 3: ""} and since(paper, "durability") == 20
    assert started_views(fixed) == {2: "a", 3: "a"} and not red(fixed)


# --- Initial states ------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("start", "kept"), [("missed-view", "x"), ("old-primary", "y"), ("lost-log", "x")]
)
def test_from_each_initial_state_all_replicas_get_the_committed_operation(start, kept):
    one = run(f"clients=2&start={start}")
    assert {log(one, replica) for replica in ("r0", "r1", "r2")} == {kept} and not red(one)


@pytest.mark.parametrize(
    ("query", "sentence"),
    [
        ("n=5&start=lost-log", "needs n=3 replicas, not n=5"),
        ("start=old-primary", "needs at least 2 clients"),
        ("t=5&h=5", "must be less than view timeout"),
    ],
)
def test_parameters_that_do_not_fit_together_are_refused(query, sentence):
    with pytest.raises(protocols.errors.BadParameter, match=sentence):
        run(query)


# --- Random runs ---------------------------------------------------------------------------

FAULTS_UNTIL = 36  # ticks


def random_scenario(number):
    """Short timeouts, loss, reordering, partitions of the likely primaries, and restarts.

    With saved views, every replica may crash, also a majority, which may take the last copy of an
    operation with it. Without saved views, one replica crashes, as the budget says.
    """
    random = seeded(number)
    n, saves_view = random.choice((3, 3, 3, 4, 5)), random.random() < 0.7
    replicas = [f"r{i}" for i in range(n)]
    do = [
        f"request:c{i % 3 + 1}:submit:operation={operation}@{random.randrange(1 + 6 * i)}"
        for i, operation in enumerate("abcdef")
    ]
    tick = random.randint(1, 6)
    for turn in range(2):
        apart = replicas[turn] if random.random() < 0.7 else random.choice(replicas)
        others = ",".join(one for one in replicas if one != apart)
        end = tick + random.randint(6, 15)
        do += [f"{random.choice(('cut', 'cut', 'hold'))}:{apart}/{others}@{tick}", f"heal@{end}"]
        tick = end + random.randint(1, 3)
    crashing = replicas if saves_view else [random.choice(replicas)]
    for start in random.sample(range(2, FAULTS_UNTIL, 12), random.randint(0, 2)):
        replica, down = random.choice(crashing), start + random.randrange(8)
        do += [f"crash:{replica}@{down}", f"recover:{replica}@{down + random.randint(1, 3)}"]
    for kind in random.sample(("Prepare", "StartView", "DoViewChange", "NewState", "PrepareOk"), 3):
        message = "{}~{}.{}".format(*random.sample(replicas[:3], 2), kind)
        do += [f"copy:{message}:1", f"delay:{message}*2:{random.randint(3, 20)}"]
    network = f"net=1-{random.choice((1, 2, 3))}&loss={random.choice(('0', '0.05', '0.2'))}"
    values = f"n={n}&clients=3&t=7&h=4&retry=10&saves_view={saves_view:d}&seed={number}"
    return protocols.parse(f"{SLUG}/?{values}&{network}&live=1&until=44&do={'&do='.join(do)}")


def reached(one):
    """The parts of the protocol that a run has used."""
    found, logs, states = set(), {}, {}
    for event in one.events:
        changed = dict(event.state)
        if "log" in changed:
            before, logs[event.node] = logs.get(event.node, ()), changed["log"]
            if changed.get("last_normal") and changed["log"][: len(before)] != before:
                found.add("truncation")
        if changed.get("commit"):
            found.add("commit")
        if "status" in changed:
            if changed["status"] == "normal" and changed.keys() & {"last_normal", "log"}:
                found.add(states.get(event.node))
            states[event.node] = changed["status"]
    return found


def has_lost_a_majority(one):
    """Whether a majority of the replicas is without its log when Durability is violated."""
    failed = set()
    for event in one.events:
        if event.kind == "property-violated":
            break
        if event.kind == "node-crashed":
            failed.add(event.node)
        elif dict(event.state).get("status") == "normal":
            failed.discard(event.node)
    return len(failed) >= one.scenario.protocol.majority


@pytest.mark.soak
@pytest.mark.parametrize("count", [300, pytest.param(10_000, marks=pytest.mark.long_soak)])
def test_random_runs_are_safe_and_use_every_part_of_the_protocol(count):
    seen = Counter()
    for number in range(count):
        one = protocols.Run(random_scenario(number)).finish()
        if broken := SAFETY & {*red(one)}:
            assert broken == {"durability"} and has_lost_a_majority(one), one.scenario.text
        seen.update(reached(one))
    for part in ("commit", "view-change", "truncation", "recovering", "transferring"):
        assert seen[part] >= count // 10, seen


def test_nobody_waits_after_all_operations_are_answered():
    player = Player(
        "viewstamped-replication/?t=8&h=4&live=1&until=58&do=cut:r1,r2~c1,r0@13&"
        "do=request:c1:submit:operation=a@1"
    )
    assert player.word == ""
    assert player.situation["text"] == (
        "R0 is the primary of view 0. A new operation would have to wait for a majority."
    )


def test_the_situation_says_that_a_recovering_replica_does_not_count():
    player = Player("viewstamped-replication").wait(5).do("cut:c1,r0,r1/r2").do("crash:r0")
    player.do("request:c1:submit:operation=a").do("recover:r0").wait(20)
    assert player.situation["text"].startswith("R0 does not count for a majority while recovering")
