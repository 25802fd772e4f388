"""Raft, Paxos, the ring and the banks start from a state that is given as a text."""

import re

import pytest

import protocols
from protocols import Run, errors, parse
from protocols.__main__ import main
from tests.support.library.opening import ran, red
from tests.support.library.shown import final_situation, headline

EXAM_LOGS = "logs=111-11222-1123"


def ended(run, field):
    nodes = run.report()["nodes"].items()
    return {node: one["state"][field] for node, one in nodes if field in one["state"]}


def started(link, field):
    return ended(Run(parse(f"{link}&until=1")).finish(), field)


def sent(run, kind):
    return [e for e in run.events if e.kind == "message-sent" and e.body.kind == kind]


def situations(run):
    besides = map(run.beside, range(len(run.events)))
    return [one["situation"] for one in besides if "situation" in one]


def warning(link):
    return protocols.header(parse(link)).get("given_state", "")


# --- Questions of courses ------------------------------------------------------------------


@pytest.mark.parametrize(
    ("candidate", "voters", "role"),
    [("s1", [], "candidate"), ("s2", ["s1"], "leader"), ("s3", ["s1", "s2"], "leader")],
)
def test_which_of_three_given_logs_can_win_term_4(candidate, voters, role):
    run = ran("raft", f"{EXAM_LOGS}&do=fire:{candidate}.election@1&until=4")
    assert [one.sender for one in sent(run, "VoteReply") if one.body.granted] == voters
    assert (ended(run, "role")[candidate], ended(run, "term")[candidate]) == (role, 4)


def test_s3_rejects_s2_twice_then_replaces_entry_4_and_appends_entry_5():
    run = ran("raft", f"{EXAM_LOGS}&do=fire:s2.election@1")
    replies = [one.body for one in sent(run, "AppendReply") if one.sender == "s3"]
    assert [(one.success, one.at) for one in replies[:3]] == [(False, 5), (False, 4), (True, 5)]
    assert all(one.success for one in replies[3:])
    logs = [dict(e.state)["log"] for e in run.events if e.node == "s3" and "log" in dict(e.state)]
    assert ["".join(log) for log in logs] == ["1x1x2x3x", "1x1x2x2x2x"]
    assert not red(run)


@pytest.mark.parametrize(
    ("coins", "amounts", "accounts"),
    [("equal", (50, 20, 20), [30, 80, 120]), ("10-3-0", (3, 2, 2), [5, 1, 2])],
)
def test_a_snapshot_with_two_payments_on_one_channel(coins, amounts, accounts):
    """Bank 1 pays and starts the snapshot while Bank 0, which has no Marker yet, pays twice."""
    first, onward, second = amounts
    requests = [
        f"0:pay:to=1,amount={first}@0",
        f"1:pay:to=2,amount={onward}@0",
        "1:snapshot@1",
        f"0:pay:to=1,amount={second}@2",
    ]
    run = ran("chandy-lamport", f"coins={coins}&do=request:" + "&do=request:".join(requests))
    assert list(ended(run, "recorded").values()) == accounts
    assert ended(run, "channels") == {"0": {}, "1": {"0→1": [first, second]}, "2": {}}
    assert not red(run)


@pytest.mark.parametrize(
    ("accepted", "down", "value"),
    [("1x-1x-0", "a1", "x"), ("1x-0-0", "a1", "z"), ("1x-2v10-0", "a3", "v10")],
)
def test_a_proposer_adopts_the_highest_given_vote_that_it_hears_of(accepted, down, value):
    run = ran("paxos", f"accepted={accepted}&do=crash:{down}@0&do=request:p1:propose:value=z@0")
    assert ended(run, "decision")["p1"] == value
    assert not red(run)


def test_a_given_promise_refuses_a_lower_ballot():
    run = ran("paxos", "accepted=1x.4-0.4-0&do=request:p1:propose:value=y@0")
    assert [(one.body.ballot, one.body.promised) for one in sent(run, "Nack")] == [(3, 4)] * 2
    assert (ended(run, "ballot")["p1"], ended(run, "decision")["p1"]) == (5, "x")


def test_a_given_ring_elects_its_highest_number():
    run = ran("ring-election", "order=7-2-5-3")
    assert ended(run, "leader") == dict.fromkeys("7253", "7")
    assert run.report()["counts"]["by_kind"] == {"Elected": 4, "Election": 4 + 1 + 2 + 1}


# --- Notation ------------------------------------------------------------------------------


def test_logs_may_be_empty_and_have_high_terms_and_commands():
    link = "raft/?logs=0-1.9.12-1a1b10c-12x-12"
    assert [" ".join(log) for log in started(link, "log").values()] == [
        "", "1x 9x 12x", "1a 1b 10c", "12x", "1x 2x",
    ]  # fmt: skip
    assert set(started(link, "term").values()) == {12}
    assert set(started(f"{link}&term=20", "term").values()) == {20}


def test_the_text_of_figure_7_has_the_run_of_its_name():
    text = "1114455666-111445566-1114-11144556666-111445566677-1114444-11122233333"
    assert ran("raft", f"logs={text}").digest() == ran("raft", "n=7&logs=figure-7").digest()


@pytest.mark.parametrize(
    ("link", "count", "nodes"),
    [
        ("raft/?logs=1-1-1-0-0", "n", 5),
        ("paxos/?accepted=1x-0-0-0-0-0-0", "acceptors", 7),
        ("ring-election/?order=40-0", "n", 2),
        ("chandy-lamport/?coins=0-0-0-7", "n", 4),
    ],
)
def test_the_number_of_nodes_follows_from_the_text(link, count, nodes):
    scenario = parse(link)
    assert scenario.values[count] == nodes
    assert scenario == parse(f"{link}&{count}={nodes}") == parse(scenario.text)
    slug, _, query = link.partition("?")
    assert scenario == parse(f"{slug}?{query.replace('-', ',')}")
    with pytest.raises(errors.BadParameter, match=f"describes {nodes} nodes, but {count}=3"):
        parse(f"{link}&{count}=3")


@pytest.mark.parametrize(
    ("link", "reason"),
    [
        ("raft/?logs=11322-1", "terms of S1 fall from 3 to 2 at index 4"),
        ("raft/?logs=1--1", "log of S2 is missing; write 0"),
        ("raft/?logs=1-110", "write terms above 9 with dots"),
        ("raft/?logs=1-1.1000", "from 1 to 999"),
        ("raft/?logs=1-figure", "log of S2 is no list of terms"),
        (f"raft/?logs=1-{'1' * 31}", "31 entries"),
        ("raft/?logs=111", "1 node, but 2 to 7"),
        ("raft/?logs=1-1-1-1-1-1-1-1", "8 nodes, but 2 to 7"),
        ("raft/?logs=1-13&term=2", "has an entry of term 3"),
        ("raft/?logs=1-٣", "only letters, digits"),
        (f"raft/?logs={'1' * 1001}", "1001 characters"),
        ("paxos/?accepted=1x-1y-0", "ballot 1 has the values x and y"),
        ("paxos/?accepted=3x.2-0", "promise cannot be the lower ballot 2"),
        ("paxos/?accepted=0x-0", "ballots of A1 must be from 1"),
        ("paxos/?accepted=1x-2", "A2 needs a ballot and a value"),
        ("paxos/?accepted=1abcdefghi", "more than 8 characters"),
        ("ring-election/?order=7-2-07", "number 7 occurs twice"),
        ("ring-election/?order=7-b", "position 2 needs a whole number"),
        ("chandy-lamport/?coins=10--3", "Bank 1 needs a whole number"),
        ("chandy-lamport/?coins=1-100001", "from 0 to 100000"),
    ],
    ids=lambda text: text[:40],
)
def test_a_malformed_state_is_refused_with_the_reason(link, reason):
    with pytest.raises(errors.BadParameter, match=reason):
        parse(link)


def test_a_bank_pays_any_amount_that_it_has():
    pays = "coins=1-0&do=request:0:pay:to=1,amount="
    assert ended(ran("chandy-lamport", f"{pays}1@0"), "money") == {"0": 0, "1": 1}
    assert ended(ran("chandy-lamport", f"{pays}2@0"), "money") == {"0": 1, "1": 0}
    for amount in ("0", "02", "100001", "x"):
        with pytest.raises(errors.NotEnabled, match="from 1 to 100000"):
            parse(f"chandy-lamport/?{pays}{amount}@0")


# --- Unreachable states --------------------------------------------------------------------


@pytest.mark.parametrize(
    "link",
    [
        f"raft/?{EXAM_LOGS}",
        "raft/?logs=11-1222-1",
        "raft/?logs=111-122-123",
        "paxos/?accepted=2x-2x-1y",
    ],
)
def test_without_a_violation_nothing_says_that_a_state_may_be_unreachable(link):
    assert warning(link).startswith("The given state may be unreachable.")
    assert not any("unreachable" in one["text"] for one in situations(Run(parse(link)).finish()))
    assert "unreachable" not in protocols.header(parse(link))


def test_figure_7_sets_the_number_of_servers():
    assert parse("raft/?logs=figure-7").text == parse("raft/?n=7&logs=figure-7").text
    assert "n=7" in parse("raft/?logs=figure-7").text
    assert warning("raft/?logs=figure-7") == ""


def test_only_the_situation_that_asks_for_a_timeout_has_that_prompt():
    prompting = [one for one in situations(ran("raft", EXAM_LOGS)) if "prompt" in one]
    assert [(one["prompt"], "Select one" in one["text"]) for one in prompting] == [
        ("fire:election", True)
    ]


@pytest.mark.parametrize(
    "link", ["raft/?logs=left-over", "ring-election/?order=2-1", "chandy-lamport/?coins=1-2"]
)
def test_a_proper_initial_state_has_no_warning(link):
    assert warning(link) == ""


@pytest.mark.parametrize("logs", ["111-112-113", "11-122-13"])
def test_logs_whose_last_leader_had_no_majority_are_unreachable(logs):
    said = "The given state is unreachable. No majority can have elected the leader of term 3"
    assert warning(f"raft/?logs={logs}").startswith(said)
    first = situations(ran("raft", f"logs={logs}"))[0]
    assert first["text"].endswith("The given state is unreachable.")
    assert "No majority can" in protocols.header(parse(f"raft/?logs={logs}"))["unreachable"]


@pytest.mark.parametrize(
    ("link", "violated", "reason"),
    [
        ("raft/?logs=112-122-1", "log_matching", "term 2 at index 3, but differ at index 2"),
        ("paxos/?accepted=1x-1x-2y", "chosen_stays", "ballot 2 cannot propose y"),
    ],
)
def test_a_state_that_violates_a_property_is_named_as_the_cause(link, violated, reason):
    run = Run(parse(f"{link}&until=5")).finish()
    assert red(run) == {violated: 0}
    assert reason in warning(link)
    for sentence in (headline(run), final_situation(run)):
        assert sentence.endswith("The given state is unreachable.")
    way_out = run.situation_at(-1)["way_out"]["parameters"]
    assert not red(ran(run.scenario.slug, way_out))


def test_a_deliberate_bug_overturns_a_given_choice():
    run = ran("paxos", "accepted=1x-1x-0&mutation=ignores-accepted&do=request:p2:propose:value=y@0")
    assert red(run).keys() == {"agreement", "chosen_stays"}
    assert final_situation(run).endswith("The given state may be unreachable.")
    assert run.situation_at(-1)["way_out"]["label"] == "Fix the bug"


@pytest.mark.parametrize("options", [["a.svg"], ["a.svg", "--slide"], ["a.mmd"], ["a.txt"]])
def test_an_export_says_once_that_the_state_may_be_unreachable(tmp_path, options):
    link = "paxos/?accepted=1x-1x-0&mutation=ignores-accepted&do=request:p2:propose:value=y@0"
    path = tmp_path / options[0]
    assert main(["export", link, "--output", str(path), *options[1:]]) == 0
    seen = re.sub(r"<(title|desc)>[^<]*", "", path.read_text(encoding="utf-8"))
    assert seen.count("unreachable") == 1


def test_learners_are_not_expected_to_learn_a_given_vote():
    assert not red(ran("paxos", "accepted=1x-0-0&learners=1"))
