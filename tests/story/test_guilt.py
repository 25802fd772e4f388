"""“Who is guilty?” names a node only for two messages that honest nodes have received."""

from random import Random

import pytest

import protocols
from protocols import pictures
from protocols.frontends.cli.run_output import display_mistakes
from protocols.frontends.stage.rolling_run import RollingRun
from protocols.kernel import evidence
from protocols.kernel.common.errors import Misdeclared
from protocols.library.pbft import PBFT
from protocols.library.tendermint import Prevote, Tendermint
from tests.support.library.twin_attacks import attack, safety_violations
from tests.support.seeds import has_reached

ONE_TWIN = "tendermint?too_few=1&do=twin:0:1/2@0"
TWO_TWINS = "tendermint?do=twin:2:0/1@0&do=twin:3:0/1@0&do=cut:0/1@0"
SPLIT = "tendermint?do=traitor:0:split&do=traitor:1:split"
IGNORED_LOCK = "tendermint?mutation=ignores-lock&do=cut:0~1@0&do=cut:0~2,3@3"
PBFT_TWINS = "pbft?requests=2" + "".join(
    f"&do=twin:{one}:client,2/3@0&do=twin:{one}:2/client,3@5" for one in "01"
)


def finished(link):
    return protocols.Run(protocols.parse(link)).finish()


def verdicts(run):
    besides = map(run.beside, range(len(run.events)))
    return [one["guilt"] for one in besides if "guilt" in one]


def guilty(verdict):
    return [one["node"] for one in verdict["proofs"]]


@pytest.mark.parametrize(
    ("link", "traitors"), [(TWO_TWINS, ["2", "3"]), (SPLIT, ["0", "1"]), (PBFT_TWINS, ["0", "1"])]
)
def test_exactly_the_two_traitors_are_guilty(link, traitors):
    assert guilty(verdicts(finished(link))[-1]) == traitors


def test_the_proof_comes_with_the_violation_and_names_both_messages():
    run = finished(ONE_TWIN)
    violation = [one.kind for one in run.events].index("property-violated")
    assert verdicts(run) == [run.beside(violation)["guilt"]]
    said = "Validator 0 signed two prevotes in round 0: for a and for z."
    proof = {"node": "0", "messages": ["0~1.Prevote", "0_b~2.Prevote"], "text": said}
    assert verdicts(run)[0]["proofs"] == [proof]
    assert f"{said} (0~1.Prevote, 0_b~2.Prevote)" in " ".join(pictures.text(run).split())


def test_two_commits_are_a_proof_too(monkeypatch):
    only_commits = evidence(PBFT.two_operations.kinds[-1])(PBFT.two_operations.accuse)
    monkeypatch.setattr(PBFT, "two_operations", only_commits)
    proof = verdicts(finished(PBFT_TWINS))[-1]["proofs"][0]
    assert proof["messages"] == ["0~2.Commit", "0_b~3.Commit"]


@pytest.mark.parametrize(
    "link", ["tendermint?do=traitor:0:split", "pbft?do=traitor:0:equivocate&do=crash:1@5"]
)
def test_nobody_is_accused_while_safety_holds(link):
    assert verdicts(finished(link)) == []


def test_without_a_pair_the_messages_prove_nobody_guilty():
    (verdict,) = verdicts(finished(IGNORED_LOCK))
    assert guilty(verdict) == []
    assert verdict["text"].endswith("prove nobody guilty.")


def test_a_message_counts_only_once_it_has_arrived():
    lie = f"{IGNORED_LOCK}&do=traitor:3:person&do=say:3~1.Prevote:value=c"
    late = finished(f"{lie}&do=delay:3~1.Prevote:90&do=fire:1.round@9")
    assert list(map(guilty, verdicts(late))) == [[], ["3"]]


def test_a_receiver_that_becomes_a_traitor_no_longer_shows_its_messages():
    run = finished(f"{ONE_TWIN}&do=traitor:2:silent@9")
    assert list(map(guilty, verdicts(run))) == [["0"], []]


def test_a_replica_without_a_disk_may_contradict_itself_after_a_restart():
    restarts = "".join(f"&do=crash:{one}@5&do=recover:{one}@6" for one in "012")
    verdict = verdicts(finished(f"pbft?requests=2{restarts}"))[-1]
    assert guilty(verdict) == []
    assert "After a restart without a disk, messages of Replica 0," in verdict["text"]


def test_a_branch_of_a_live_run_finds_messages_that_the_run_has_forgotten():
    link = "tendermint?endless=1&live=1&until=600&do=traitor:0:split"
    run = RollingRun(protocols.parse(link)).finish()
    run.forget(len(run.events))
    link += "&do=traitor:1:split@580&do=request:2:submit@581"
    branch = run.branch(protocols.parse(link))[0].finish()
    assert branch.forgotten > 0
    assert verdicts(branch) == verdicts(finished(link))
    assert "of height 1" in verdicts(branch)[-1]["proofs"][0]["text"]


def test_a_verdict_says_if_not_all_pairs_were_compared(monkeypatch):
    monkeypatch.setattr("protocols.story.readers.guilt.COMPARED_MESSAGES_MAX", 0)
    assert "compared with only" in verdicts(finished(ONE_TWIN))[-1]["text"]


@pytest.mark.parametrize("first", ["a", "z"])
def test_a_rule_gets_the_messages_in_both_orders(monkeypatch, first):
    rule = evidence(Prevote)(lambda _, who, one, __: who if one.value == first else None)
    monkeypatch.setattr(Tendermint, "double_vote", rule)
    assert guilty(verdicts(finished(ONE_TWIN))[-1]) == ["0"]


@pytest.mark.parametrize(
    ("rule", "said"),
    [
        (lambda *_: True, "it returned `True`. Return a sentence or None"),
        (lambda *given: given[-1].epoch, "epoch"),
        (lambda *, _=0: None, "4 were given"),
    ],
)
def test_a_mistake_in_the_rule_is_reported_with_its_line(monkeypatch, rule, said):
    monkeypatch.setattr(Tendermint, "double_vote", evidence(Prevote)(rule))
    (mistake,) = display_mistakes(finished(ONE_TWIN))
    assert said in mistake
    assert "test_guilt.py" in mistake


@pytest.mark.parametrize("kinds", [(), ("Prevote",), (guilty,)])
def test_the_declaration_needs_classes_of_messages(kinds):
    with pytest.raises(Misdeclared, match="needs the classes of the signed messages"):
        evidence(*kinds)


def with_restarts_and_bug(name, seed):
    random = Random(-seed - 1)
    bug = random.choice(["none", *protocols.get(name).mutations])
    link = attack(name, seed, f"mutation={bug}&too_few={seed % 2}", twins=2 - seed % 2)
    for node in random.sample("012", random.randrange(3)):
        at = random.randrange(25)
        link += f"&do=crash:{node}@{at}&do=recover:{node}@{at + random.randint(1, 4)}"
    return link


@pytest.mark.soak
@pytest.mark.parametrize("name", ["pbft", "tendermint"])
@pytest.mark.parametrize("runs", [50, pytest.param(1_000, marks=pytest.mark.long_soak)])
def test_an_honest_node_is_never_guilty_despite_restarts_and_bugs(name, runs):
    proofs = 0
    for link in filter(safety_violations, (with_restarts_and_bug(name, n) for n in range(runs))):
        run = finished(link)
        accused = {node for one in verdicts(run) for node in guilty(one)}
        assert accused <= {one.node for one in run.events if one.kind == "node-turned"}, link
        proofs += len(accused)
    assert has_reached(proofs > 0)
