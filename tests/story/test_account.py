"""The account of chosen runs. tests/library/test_accounts.py checks random ones by replay."""

from unittest.mock import patch

import pytest

import protocols
from protocols import Run, pictures
from protocols.frontends.stage import record
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.run import account_of
from protocols.story.facts.folds import folds
from protocols.story.readers.request_button import RequestButton
from protocols.story.replay import causes
from protocols.story.replay.replays import Replay
from protocols.story.words.causes import plain
from tests.support.library.player import Player
from tests.support.reference_client import accounts_of

LINKS = {
    "a closed group stays in later replays": (
        "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1&until=37&do=request:s5:submit:command=a@12"
        "&do=crash:s5@17&do=recover:s5@30&do=cut:s1,s2/s3,s4,s5@33&do=crash:s4@35"
        "&do=request:s3:submit:command=b@35"
    ),
    "the same harm at another tick": (
        "causal-broadcast/?n=3&seed=1&live=1&until=40&do=crash:2@12&do=delay:2~0.Post:22"
        "&do=drop:2~1.Post&do=request:0:write:text=hooray@25&do=request:0:write:text=question@0"
        "&do=request:1:write:text=answer@4&do=request:2:write:text=thanks@7"
    ),
    "delays widen a problem": (
        "ring-election/?n=5&order=rising&everybody=1&skip=7&live=1&until=64&do=cut:5~1@15"
        "&do=delay:4~5.Election.3:25&do=delay:5~2.Election:6&do=request:1:elect_again@16"
        "&do=request:2:elect_again@34"
    ),
    "a later obstacle": (
        "pbft/?live=1&endless=1&until=28&do=cut:0,2,client/1,3@15&do=request:client:submit@15"
        "&do=pause:client@20-220"
    ),
    "two obstacles": (
        "lamport-mutex/?live=1&until=20&do=crash:1@2&do=crash:2@2&do=request:0:want@3"
    ),
    "each alone is enough": (
        "ring-election/?live=1&skip=7&until=36&do=crash:5@11&do=cut:1,2,4,5/3@6&do=recover:5@23"
        "&do=request:1:elect_again@11"
    ),
    "a crash after the harm": (
        "token-ring/?live=1&until=30&do=cut:0,1,2,4/3@8&do=crash:2@14&do=recover:2@18"
        "&do=request:1:want@0&do=request:3:want@0"
    ),
    "a cut that dropped nothing": (
        "ricart-agrawala/?live=1&until=20&do=cut:2~0@1&do=crash:2@5&do=request:0:want@5"
        "&do=recover:2@10"
    ),
    "a write that succeeds": (
        "dynamo/?servers=5&clients=2&n=3&w=2&r=2&sloppy=1&read_repair=1&timeout=3&handoff=10"
        "&seed=1&live=1&until=60&do=crash:a@10&do=request:c1:add:key=x,item=eggs@5"
        "&do=request:c1:add:key=x,item=milk@0&do=request:c1:add:key=x,item=tea@11"
    ),
    "a problem that has ended": (
        "bully/?n=5&t_ok=3&t_coord=6&tell_all=0&checks=1&seed=1&live=1&until=60"
        "&do=pause:5@21-31&do=request:3:elect@8&do=request:4:elect@22"
    ),
    "one direction is a cut link": (
        "raft/?n=3&seed=8&live=1&until=60&do=cut:s1~s2@30&do=cut:s2~s1@30"
    ),
    "a new request": "quorum-store/?live=1&until=40&do=hold:c,s1/s2,s3@20",
    "a traitor that stops": (
        "pbft/?endless=1&live=1&until=60&do=traitor:2:mislead@10&do=request:client:submit@11"
        "&do=traitor:2:person@30"
    ),
    "a twin": (
        "event-driven/?story=user&live=1&until=40&do=twin:broker:client,users/notes,notifier@10"
        "&do=request:client:sign_up@11"
    ),
    "a missed request": "raft/?n=3&seed=8&live=1&until=40&do=crash:s2@30&do=recover:s2@31"
    "&do=request:s2:submit:command=a@30",
    "a rescue": ("two-phase-commit/?tries=0&live=1&until=40&do=drop:c~p2.Decision"),
    "reactions before a later fault": (
        "pbft/?endless=1&patience=8&live=1&until=40&do=traitor:0:mislead@11&do=crash:3@29"
        "&do=request:client:submit@12&do=request:client:submit@15"
    ),
    "a lie that just arrives": "mysticeti/?endless=1&live=1&until=21&do=traitor:b:equivocate@13",
    "a twin beside an older problem": (
        "peterson-ring/?n=4&order=alternating&skip=7&live=1&until=40&do=crash:3@10&do=recover:3@26"
        "&do=request:4:elect_again@10&do=twin:1:3,4/2@27"
    ),
    "both copies send the first message": "flooding-consensus/?live=1&until=2&do=twin:1:2,3/4@0",
    "the sentence is younger than the problem": (
        "maekawa/?k=3&live=1&until=25&do=crash:2@17&do=drop:1~2.Release&do=recover:2@21"
        "&do=request:0:want@7&do=request:1:want@0&do=request:2:want@1&do=request:3:want@18"
    ),
    "each message in its own transaction": (
        "two-phase-commit/?tries=0&live=1&until=50&do=drop:c~p3.Decision&do=request:c:begin@21"
        "&do=delay:p3~c.Vote.2:5&do=request:c:begin@40"
    ),
    "another decision": "signed-generals/?live=1&until=12&do=crash:0@0",
    "too late for its round": "byzantine-generals/?live=1&until=20&do=delay:2~3.Order:5",
    "a delay on a FIFO link": (
        "lamport-mutex/?live=1&until=20&do=request:0:want@0&do=delay:0~1.Request:5"
    ),
    "a restart erases a lock": (
        "maekawa/?k=3&live=1&until=30&do=request:1:want@0&do=drop:1~2.Release&do=crash:2@19"
        "&do=recover:2@27"
    ),
    "the others get the write": (
        "gossip/?n=5&mode=anti-entropy&endless=1&live=1&until=45&do=cut:0,1,2,3/4@22&do=heal@37"
        "&do=request:0:write@31"
    ),
    "a standstill that is allowed": (
        "reliable-broadcast/?live=1&until=10&do=crash:1@0&do=traitor:0:split"
    ),
    "a lie would only block later": (
        "ben-or/?n=3&f=1&ones=1&against=crashes&seed=8&live=1&until=10&do=crash:0@0"
        "&do=drop:2~1.Report&do=traitor:2:split"
    ),
    "a survived crash only moves the leader": (
        "raft-kv/?n=3&clients=2&reads=index&confirm=majority&prevote=1&check_quorum=1&sticky=0"
        "&lease=10&wait=10&t=12&h=5&seed=1&live=1&until=75&do=crash:s1@34&do=recover:s1@59"
        "&do=request:c1:read@35&do=request:c1:write:value=a@29&do=request:c1:write:value=c@68"
        "&do=request:c2:write:value=b@63&do=request:s1:campaign@1&do=twin:s2:c1,s1/c2,s3@62"
    ),
}
RAFT = "raft/?n=5&t=6&h=3&logs=empty&seed=8&live=1"


def test_accounts_that_are_easy_to_get_wrong(golden):
    told = []
    for name, link in LINKS.items():
        player = Player(link)
        button = (player.situation["way_out"] or {}).get("label")
        situation = [f"Situation: {player.causes} [{button}]"] if player.word else []
        told.append("\n  ".join([name, player.title, *player.account, *situation]))
    golden("accounts/library.txt", "\n\n".join(told) + "\n")


def test_rewording_a_timer_and_a_fault_changes_only_those_words(monkeypatch):
    def read():
        player = Player(LINKS["a closed group stays in later replays"])
        run = player.run
        facts = account_of(run, len(run.events)).facts(player.now)
        keys = [run.beside(n).get("moment", {}).get("key") for n in range(len(run.events))]
        return (facts, keys, pictures.run_json(run)["folds"]), [player.title, *player.account]

    facts, lines = read()
    timers = protocols.parse(RAFT).protocol.places["s1"].seat.role.handlers.timer_titles
    monkeypatch.setitem(timers, "election", "alarm")
    monkeypatch.setitem(FAULT_WORDS, "crash", FAULT_WORDS["crash"]._replace(noun="halt"))
    reworded = [o.replace("election timeout", "alarm").replace("a crash", "a halt") for o in lines]
    assert sum(old != new for old, new in zip(lines, reworded, strict=True)) == 2
    assert read() == (facts, reworded)


def test_a_moved_timeout_keeps_its_line_when_its_timer_is_cancelled():
    link = f"{RAFT}&until=40&do=fire:s1.election@30&do=crash:s2@1"
    assert Player(link).run.report()["ineffective"]
    for _, lines in list(accounts_of(record(protocols.parse(link))["account"]).values())[1:]:
        assert [(one["sort"], one["number"]) for one in lines[:2]] == [("timing", 0), ("fault", 1)]


def test_no_effect_is_claimed_only_for_the_ticks_that_were_compared():
    player = Player(f"{RAFT}&until=40&do=cut:s1/s2@20")
    assert player.title == "Raft: no effect so far from a cut link"
    assert player.wait(100).title == "Raft: no effect up to tick 80 from a cut link"


def test_a_wait_is_over_although_some_causes_last():
    player = Player(f"{RAFT}&until=20").do("crash:s1", "crash:s2", "crash:s3")
    player.request()
    assert player.wait(5).way_out().wait(30).title == "Raft with three crashes"
    assert "Was waiting from tick 22 to 30. Cause: 1, 2 and 3 together." in player.account


def preset(slug, name):
    return next(one["query"] for one in protocols.describe(slug)["presets"] if one["name"] == name)


def last_lines(player):
    return [*accounts_of(record(player.scenario)["account"]).values()][-1][1]


@pytest.mark.parametrize(
    ("fault", "label"),
    [("crash:1", "Restart"), ("cut:1/2", "Heal"), ("traitor:1:mislead", "Stop lying")],
)
def test_a_row_has_its_repair_while_the_fault_lasts(fault, label):
    player = Player("pbft").do(fault)
    repair = last_lines(player)[0]["repair"]
    assert repair["label"] == label
    assert not any(one["repair"] for one in last_lines(player.do(*repair["do"])))


def test_a_problem_is_over_after_its_way_out():
    def are_over():
        return [one.get("is_over") for one in last_lines(player) if one["sort"] == "problem"]

    player = Player(LINKS["a twin beside an older problem"])
    assert are_over() == [None]
    player.way_out().wait(20)
    assert are_over() == [True]


def test_the_cause_line_has_the_numbers_of_the_rows():
    causes = Player(LINKS["a closed group stays in later replays"]).situation["causes"]
    # Without the first crash, S3 would not be the leader.
    assert plain(causes["parts"]) == "Cause: 2 the partition and 3 the crash of S4, given 1."
    assert causes["parts"][1::2] == [2, 3, 1]


def test_only_crashes_at_the_same_time_count_as_too_many():
    player = Player(f"{RAFT}&until=2").do("crash:s1").do("recover:s1").do("crash:s2", "crash:s3")
    rows = [one["detail"] for one in last_lines(player.do("crash:s4")) if one["number"]]
    assert ["the protocol tolerates 2" in one for one in rows] == [False, False, False, True]


def test_the_button_removes_a_second_obstacle_too():
    assert Player(LINKS["a later obstacle"]).way_out().wait(40).word == ""


def test_a_fault_of_try_this_keeps_its_sentence():
    player = Player("lease").wait(10).try_this(1).wait(40)
    assert player.survived and player.account[-1].endswith(player.survived)


@pytest.fixture
def replayed(monkeypatch):
    """Has an entry for each tick that a replay simulates."""
    ticks, advance = [], Replay._advance
    monkeypatch.setattr(Replay, "_advance", lambda replay: ticks.append(advance(replay)))
    return ticks


def test_events_and_annotations_need_no_replay(replayed):
    run = Run(protocols.parse(LINKS["two obstacles"])).finish()
    assert run.beside(-1) is not None and run.report() and not replayed
    assert record(protocols.parse(f"{RAFT}&until=60"))["account"] == [] == replayed


@pytest.mark.slow
def test_the_replays_do_not_grow_with_the_ticks_before_or_after_a_fault(replayed):
    record(protocols.parse(f"{RAFT}&until=200&do=crash:s5@50"))
    short = len(replayed)
    record(protocols.parse(f"{RAFT}&until=2000&do=crash:s5@1000"))
    assert 0 < len(replayed) - short < 1.3 * short


def test_short_turns_prepare_no_more_trials_of_a_new_request_than_one_long_turn():
    def account_and_trials(events_per_turn):
        run = Player(f"{RAFT}&until=80&do=crash:s5@30&do=crash:s1@40&do=crash:s2@50").run
        account = account_of(run, len(run.events))
        with patch.object(
            RequestButton, "offer_after", autospec=True, side_effect=RequestButton.offer_after
        ) as prepare_trial:
            while (part := account.part(0, 80, events_per_turn))["last"] < 80:
                pass
        return part, prepare_trial.call_count

    account, trials = account_and_trials(1_000_000)
    assert trials > 0
    assert account_and_trials(20) == (account, trials)


def test_a_row_names_all_nodes_but_one_together():
    player = Player("raft").wait(20).do("cut:s1,s2,s3,s4~s5").wait(5)
    assert "The links from all other nodes to S5 are down" in player.account[0]


def test_a_scenario_tries_a_new_request_as_free_play_does():
    link = "lease/?do=request:c1:change:value=a@0&do=crash:lock@31&do=pause:c1@3-20"
    scenario, live = Player(link), Player(f"{link}&live=1&until=60")
    assert scenario.title == live.title == "Lease: a crash would hinder a new request"
    assert scenario.account[-2:] == live.account[-2:]


@pytest.mark.parametrize(
    ("faults", "role"),
    [
        (["crash:s5"], "S5 (then the leader)"),
        (["twin:s5:s1,s2/s3,s4"], "S5, the leader,"),
        (["twin:s5:s1,s2/s3,s4", "crash:s5"], "S5 (then the leader)"),
    ],
)
def test_a_former_leader_is_not_the_leader(faults, role):
    player = Player(f"{RAFT}&until=20")
    for one in faults:
        player.do(one)
    assert role in player.account[0]


def test_safety_is_told_only_of_the_newest_group_and_if_it_was_judged():
    safe = "No safety property is violated."
    lines = Player(LINKS["each message in its own transaction"]).account
    assert lines.index(safe) == len(lines) - 1
    link = "paxos/?live=1&until=60&do=request:p1:propose:value=x@0"
    assert Player(f"{link}&do=crash:a1@1&do=recover:a1@9").account[-1] == safe
    nothing_proposed = Player(f"{link}&do=crash:p1@1")
    assert len(nothing_proposed.account) == 1


def test_a_row_has_its_warning_apart():
    player = Player(f"{RAFT}&until=20").do("crash:s1", "crash:s2", "crash:s3").wait(5)
    *tolerated, last = (one for one in last_lines(player) if one["number"])
    assert last["warning"] == "That made 3 faulty nodes; the protocol tolerates 2."
    assert last["detail"].endswith(last["warning"])
    assert not any("warning" in one for one in tolerated)


def test_a_lost_message_is_not_one_to_a_node_that_is_down():
    link = f"{RAFT}&until=93&do=crash:s1@39&do=request:s5:submit:command=a@40"
    row = Player(f"{link}&do=cut:s1,s2,s3,s4/s5@53").account[1]
    assert "were lost" in row and "to S1" not in row
    assert "lost" not in Player(f"{link}&do=cut:s1/s5@53").account[1]


def test_reactions_are_watched_until_a_long_timeout():
    player = Player(f"{preset('raft', 'figure-8')}&live=1&until=200&do=crash:s5@58")
    assert "S2 becomes leader (tick 129)." in player.account
    assert "S2 becomes leader (tick 129)." in [one["text"] for one in last_lines(player)]


def test_no_good_verdict_stands_just_before_a_problem():
    told = accounts_of(record(protocols.parse(preset("kafka", "acks-1")))["account"])
    _, lines = told[max(tick for tick in told if tick <= 8)]
    assert [one["sort"] for one in lines] == ["fault"] * 3


def test_timers_have_no_number_and_keep_the_keys_of_notes():
    link = f"{RAFT}&until=20&do=fire:s3.election@2&do=crash:s1@9&do=crash:s2@9"
    player = Player(link)
    keyed = [(one["sort"], one["number"], one["key"]) for one in last_lines(player) if one["key"]]
    assert keyed == [("timing", 0, "0f"), ("fault", 1, "9f"), ("fault", 2, "9n3")]
    assert player.title == "Raft with two crashes"
    said = "The election timeout of S3 is moved to tick 2."
    for write in (pictures.svg, pictures.text, pictures.mermaid):
        noted = write(player.run, pictures.PictureOptions(words="note=0f:Early"))
        assert said in noted.replace("<br/>", " ") and "Early" in noted
        assert said not in write(player.run).replace("<br/>", " ")


@pytest.mark.parametrize("fault", ["", "&do=copy:4~5.Election"])
def test_a_timeout_that_causes_a_problem_is_named_and_can_be_undone(fault):
    player = Player(f"bully/?live=1&until=1&do=request:4:elect@0&do=fire:4.answer@1{fault}")
    warning = "Some guarantees assume that every timer fires on time."
    assert player.causes.startswith("Cause: the ")
    assert player.causes.endswith(f"of Node 4 was moved. {warning}")
    assert player.account[-1].endswith(player.causes)
    assert [one["warning"] for one in last_lines(player) if one["sort"] == "timing"] == [warning]
    assert player.situation["way_out"]["label"] == "Undo the moved timeout"
    assert player.way_out().word == ""


def test_a_violation_that_a_request_only_hides_is_told_once():
    """Atomicity is checked while the system is idle."""
    player = Player(
        "orders/?basket=2A-1B&compensation=0&key=0&conditional=0&live=1&until=55"
        "&do=drop:product~order.Ok.4&do=request:c1:order@0"
    )
    assert player.wait(30).word == "Broken"
    (line,) = (one["word"] for one in last_lines(player) if one["sort"] == "violation")
    assert player.request()
    assert player.wait(30).word == "Broken"
    assert [one["word"] for one in last_lines(player) if one["sort"] == "violation"] == [line]


def test_a_harmless_fault_gets_a_verdict_although_no_safety_property_is_judged():
    """Sentinel's safety properties are all about failovers."""
    player = Player(
        "sentinel/?live=1&until=60&do=request:c1:write:value=a@1"
        "&do=crash:s1@16&do=request:c1:write:value=b@17"
    )
    verdicts = [one["text"] for one in last_lines(player) if one["sort"] == "verdict"]
    assert verdicts == ["No problem so far."]


CUT_LOG = (
    "raft/?n=3&t=12&h=5&logs=empty&mutation=truncates-always&seed=1&live=1&until=70"
    "&do=copy:s1~s2.AppendEntries.2&do=crash:s1@13&do=cut:s1/s3@8"
    "&do=delay:s1~s2.AppendEntries.2*2:6&do=fire:s1.election@2&do=fire:s2.election.6@18"
    "&do=request:s1:submit:command=a@6&do=request:s1:submit:command=b@9"
    "&do=request:s2:submit:command=c@22"
)


def test_among_six_faults_a_bug_is_named_with_the_faults_that_it_needs():
    player = Player(f"{CUT_LOG}&do=pause:s3@10-11")
    assert player.situation["causes"]["parts"][0] == "Cause: "
    assert any("Cause: 1, 2, 3 and 4 together. Also" in line for line in player.account)
    assert player.situation["way_out"]["label"] == "Fix the bug"


def test_a_bug_among_too_many_faults_to_try_is_only_involved():
    pauses = "".join(f"&do=pause:s3@{tick}-{tick + 1}" for tick in (3, 5))
    with patch.object(causes, "MANY_FAULTS_EVENTS_MAX", 400):
        player = Player(CUT_LOG + pauses)
        assert player.causes.startswith("Involved: the deliberate bug")
        assert player.situation["causes"]["parts"] == ["Involved: ", 1, " the bug."]
        assert any("is violated. Involved: 1. Also" in line for line in player.account)
        assert player.situation["way_out"]["label"] == "Fix the bug"


def test_a_later_fault_does_not_change_the_causes_of_a_violation():
    player = Player(f"{CUT_LOG}&do=crash:s3@21")
    assert plain(player.situation["causes"]["parts"]) == "Cause: 1, 2, 3 and 4 together."
    assert any(line.endswith("Cause: 1, 2, 3 and 4 together.") for line in player.account)


LATE_PBFT = (
    "pbft/?endless=1&f=1&requests=1&patience=8&seed=1&live=1&until=140"
    "&do=crash:1@41&do=crash:2@42&do=request:client:submit@43&do=recover:1@70"
)
LATE_ORDER = (
    "orders/?a=9&b=5&basket=1A&orders=1&gap=0&compensation=1&key=1&conditional=1&reads=0&breaker=1"
    "&threshold=2&rest=14&payment=1&declined=0&inactive=0&timeout=5&tries=2&expiry=60&asks=2"
    "&patience=25&seed=1&live=1&until=120&do=crash:payment@41&do=request:c1:order@42"
    "&do=recover:payment@60"
)


COFFEE = "coffee-shop/?live=1&until=70"


@pytest.mark.parametrize(
    ("link", "first", "served"),
    [
        (LATE_PBFT, 43, 87),
        (LATE_ORDER, 44, 60),
        (f"{COFFEE}&do=crash:inventory@8&do=recover:inventory@29", 8, 33),
        (f"{COFFEE}&do=crash:server@2&do=recover:server@22", 2, 34),
    ],
)
def test_a_wait_ends_when_what_it_names_goes_on(link, first, served):
    run = Player(link).run
    account = account_of(run, len(run.events))
    repaired = max(one.at for one in run.events if one.kind == "node-recovered")
    for now, word in [
        *[(served - 1, f"Began to wait at tick {first}")] * (repaired < served),
        (served, f"Was waiting from tick {first} to {served}"),
        (run.events[-1].at, f"Was waiting from tick {first} to {served}"),
    ]:
        assert [line.word for line in account.at(now).lines if line.word] == [word]


def test_the_first_reaction_to_each_crash_is_told_and_not_folded():
    player = Player(
        "kafka/?live=1&until=60&do=request:p:produce:value=a@2&do=crash:b2@10&do=crash:b3@17"
    )
    assert "The Controller removes silent B2 from the ISR (tick 18)." in player.account
    assert "The Controller removes silent B3 from the ISR (tick 28)." in player.account
    events = player.run.events
    folded = folds(events, player.run.beside, len(events))
    assert folded and not any(fold.first_tick <= 28 <= fold.last_tick for fold in folded)
