"""What the account of a random run claims is what whole runs of edited links show.

The checks read records and annotations, but no sentence, and use nothing of story/replay.
"""

from collections import Counter
from itertools import combinations

import pytest

import protocols
from protocols import Run
from protocols.frontends.stage import record
from protocols.kernel.common.sentences import fits
from protocols.kernel.common.twins import identity
from protocols.kernel.scenario.intervention import FireRunning, Heal, Request
from protocols.kernel.simulation.event import channel_of
from protocols.run import account_of
from protocols.story.report.account import line_json
from tests.support.library.account_checks import (
    TOLERANCE_TICKS,
    check_causes_suffice,
    check_first_reactions_are_in_sight,
    check_violations_keep_their_causes,
    check_waits_end_when_served,
    final_account,
    is_alike,
    situations,
    variant,
)
from tests.support.library.player import Player
from tests.support.library.random_faults import (
    blocked_and_repaired,
    bug_among_many_faults,
    disturbed,
)
from tests.support.protocol_facts import facts_of, where_to_say
from tests.support.reference_client import accounts_of
from tests.support.seeds import has_reached, seeded
from tests.support.variants import in_long_soak, sampled

pytestmark = pytest.mark.usefixtures("only_situations")

SLUGS = protocols.catalogue()
RUNS, SOAK_RUNS = 1, 200
"""of each protocol"""
PARTS = 3
"""of the library, each with enough protocols to have claims of every kind"""
TEN_MINUTES_TICKS = 2_400


def check_causes_are_minimal_and_complete(run, episode, finding):
    now, problem = finding.at, situations(run, finding.at, finding.at)[0]
    assert finding.tried in ("all", "bug") or (
        episode.word == "Waiting" and (episode.end or run.world.twins)
    )

    def shown(some):
        kept, is_planned = finding.kept | {*some}, not episode.broken
        other = variant(run, finding.faults, kept, now, now, is_planned=is_planned)
        return situations(other, now, now)

    for some in finding.sets:
        for part in (each for size in range(len(some)) for each in combinations(some, size)):
            assert not any(is_alike(problem, one) for one in shown(part)), f"{part} is enough"
    rest = {*range(len(finding.faults))} - {*finding.causes, *finding.further} - finding.kept
    has_more = rest and finding.causes and shown({*rest, *finding.further})[0]["word"]
    if has_more and not shown(())[0]["word"]:
        assert not shown(rest)[0]["word"], f"{rest} are not named"


def deeds(run):
    """Messages, decisive steps, holders of a status and problems, each with its tick."""
    found, standing, ends = set(), {}, {}
    for number, event in enumerate(run.events):
        beside, node = run.beside(number), identity(event.node or "")
        if event.message:
            found.add((event.at, event.kind, channel_of(event), event.body))
        marks = (one for one in beside.get("marks", ()) if one["state"] == "final")
        found.update((event.at, node, one["label"]) for one in marks)
        if "status" in beside and node == event.node:
            status = beside["status"] or {}
            standing[node] = status.get("lasts") == "holding" and status["name"]
        if "situation" in beside:
            standing[""] = beside["situation"]["word"]
        ends[event.at] = {one for one in standing.items() if one[1]}
    pairs = zip([set(), *ends.values()], ends.items(), strict=False)
    return found, [(at, new) for old, (at, new) in pairs if old != new]


def check_no_effect(run, faults, row, now):
    last = now if row.no_effect.until is None else row.no_effect.until
    for kept in ({*range(len(faults))}, {row.fault}):
        pair = (variant(run, faults, one, last, last) for one in (kept, kept - {row.fault}))
        assert deeds(next(pair)) == deeds(next(pair)), f"{row.fault} acts among {kept}"


def _has_begun(change, onsets, tick):
    """The account also tells of a request that a node has missed, which never takes effect."""
    if str(change) in onsets:
        return onsets[str(change)].tick <= tick
    return isinstance(change, Request) and change.at <= tick


def check_every_tick(run):
    """The page's accounts come from other snapshots, and in small turns."""
    sent, scenario, count = (
        accounts_of(record(run.scenario)["account"]),
        run.scenario,
        len(run.events),
    )
    rows = []
    for _, lines in sent.values():
        before, rows = rows, [(one["number"], one["changes"][:1]) for one in lines if one["number"]]
        assert rows[: len(before)] == before
    onsets = run.world.effective
    for tick in {run.events[-1].at, *(one.tick - 1 for one in [*onsets.values()][-2:])} - {-1}:
        past = [one for one in scenario.do if _has_begun(one, onsets, tick)]
        planned = (Heal(scenario.until + 1),) * (
            run.world.ended == "horizon" or tick < run.world.now
        )
        shorter = Run(scenario._replace(do=(*past, *planned), until=tick)).finish()
        told = account_of(shorter, len(shorter.events)).at(tick)
        title, lines = sent.get(max((at for at in sent if at <= tick), default=0), ("", []))
        assert title == told.title, tick
        assert lines == [*map(line_json, told.lines)], tick
        assert len(title) <= 70
        assert all(one["tick"] <= tick and one["seq"] < count for one in lines)


def check_claims(run):
    """Counts the checked claims of each kind."""
    return Counter(
        causes=check_causes_suffice(run),
        violations=check_violations_keep_their_causes(run),
        waits=check_waits_end_when_served(run),
        reactions=check_first_reactions_are_in_sight(run),
    )


def check(run):
    check_claims(run)
    now = run.events[-1].at
    account = account_of(run, len(run.events)).facts(now)
    for group in account.groups:
        for episode in group.episodes:
            assert all(account.faults[n].onset.tick <= episode.at for n in episode.finding.causes)
            for finding in {one.at: one for one in (episode.finding, episode.latest)}.values():
                check_causes_are_minimal_and_complete(run, episode, finding)
        for row in group.rows:
            if row.no_effect:
                check_no_effect(run, account.faults, row, now)
    if account.faults and (word := situations(run, now, now)[0]["word"]):
        assert account.groups[-1].episodes[-1].word == word
    check_every_tick(run)
    assert not [one for one in situations(run, -1, now) if not fits(one["text"], one["word"])]


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_replays_confirm_the_accounts_of_random_runs(slug, scale):
    for seed in range(RUNS if scale == 1 else SOAK_RUNS):
        run = disturbed(slug, seed).run
        print(run.scenario)
        check(run)


@pytest.mark.soak
@pytest.mark.parametrize("part", [0, *in_long_soak(*range(1, PARTS))])
def test_causes_waits_and_folds_are_true_after_repairs_and_among_many_faults(part, scale):
    checked = Counter()
    for slug in SLUGS[part::PARTS]:
        for seed in range(RUNS if scale == 1 else SOAK_RUNS // 5):
            players = blocked_and_repaired(slug, seed), bug_among_many_faults(slug, seed)
            for player in filter(None, players):
                print(player.scenario)
                checked += check_claims(player.run)
                checked["many faults"] += len(final_account(player.run).faults) > 5
                check_every_tick(player.run)
    for kind in ("causes", "violations", "waits", "reactions", "many faults"):
        assert checked[kind] >= 2, checked


@pytest.mark.soak
@pytest.mark.parametrize(
    ("slug", "seed"),
    [("nakamoto", 19), ("multi-paxos", 25), ("ben-or", 40), ("casper-ffg", 6), ("sentinel", 100)],
)
def test_situations_with_long_names_fit(slug, seed):
    check(disturbed(slug, seed).run)


@pytest.mark.parametrize("slug", sampled(SLUGS, ["raft"]))
def test_three_faults_in_ten_minutes_stay_within_the_limit(slug):
    player = Player(slug)
    nodes, faults = list(player.scenario.protocol.places), player.scenario.protocol.faults
    if not {"pause", "partition"} <= faults:
        pytest.skip("The protocol has no pauses or no partitions.")
    player.add(f"pause:{nodes[0]}@1-3", f"pause:{nodes[-1]}@1200-1202")
    player.wait(TEN_MINUTES_TICKS - 2 * TOLERANCE_TICKS).do(f"cut:{'/'.join(nodes)}").request()
    if player.wait(TOLERANCE_TICKS).word or slug == "raft":
        assert player.situation["causes"]["tried"] == "all", player


def test_nobody_is_said_to_wait_for_a_crash_that_is_repaired():
    player = Player("chain-replication").wait(20).do("crash:s2").wait(60).do("recover:s2").wait(60)
    player.do("crash:m", "cut:s1/s2,s3").request()
    assert player.wait(30).word == "Waiting"
    assert "partition" in player.causes and "restarted" not in player.causes


@pytest.mark.parametrize(
    ("slug", "crash", "cut"),
    [("kafka", "b3", "p/b1,b2,b3,c"), ("pbft", "3", "client/0,1,2,3")],
)
def test_the_line_on_safety_waits_for_the_trial_of_a_new_request(slug, crash, cut):
    player = Player(slug).wait(40).do(f"crash:{crash}").wait(20).do(f"cut:{cut}")
    first, run = player.now, player.wait(30).run
    account = account_of(run, len(run.events))
    verdicts = [account.at(tick).lines[-1].sentence for tick in range(first, first + 13)]
    assert not any(one.startswith("No safety") for one in verdicts), verdicts
    assert verdicts[-1].startswith("If a new request came")


def test_signed_generals_blame_their_rounds_and_not_their_number():
    player = Player("signed-generals").try_this(0).wait(20)
    assert player.causes.endswith("With 2 rounds, the protocol tolerates only 1 traitor.")


@pytest.mark.soak
@pytest.mark.parametrize("slug", ["raft", "two-phase-commit", *in_long_soak("bully", "pbft")])
def test_early_timeouts_among_random_faults_stay_in_every_replay(slug):
    overlaps = 0
    for seed in range(4):
        player = disturbed(slug, seed)
        timers = [one for one in player.run.events if one.kind == "timer-set"]
        chosen = seeded(seed).choice(
            [one for one in timers if one.node in player.run.machine.places]
        )
        node, name, *_ = dict(chosen.more)["timer"].split(".")
        text = str(FireRunning(node, name, chosen.at + 1))
        run = player.add(text).run
        check(run)
        lines = account_of(run, len(run.events)).at(player.now).lines
        found = [(one.sort, one.number) for one in lines if text in one.changes]
        assert found == [("timing", 0)] * (text in run.world.effective)
        overlaps += bool(found) and any(one.number for one in lines)
    assert has_reached(overlaps >= 2)


@pytest.mark.parametrize("slug", sampled(SLUGS))
def test_a_scenario_of_a_bug_blames_the_bug(slug):
    for preset in protocols.describe(slug)["presets"]:
        if "mutation=" not in preset["query"]:
            continue
        player = Player(preset["query"])
        if preset["name"] in facts_of(slug).bugs_only_involved:
            assert "Also involved: the deliberate bug" in player.causes
        else:
            assert ["mutation"] in player.situation["causes"]["faults"], (
                f"{player} has its problem also without the bug. Change the preset, or say why in "
                + where_to_say(slug, "bugs_only_involved")
            )
            assert "the deliberate bug" in player.causes and "Cause" in player.causes, player
