"""From random given states, the safety verdicts are those of oracles that read only the events.

No oracle reads a history variable, so a variable that is derived wrongly shows as a difference.
"""

from collections import Counter, defaultdict
from itertools import combinations, groupby, product

import pytest

import protocols
from protocols import Run, parse
from tests.support.random_scenarios import Occurring, edited, makers, stirred
from tests.support.seeds import has_reached, seeded

COUNTS = [40, pytest.param(2_000, marks=pytest.mark.long_soak)]


# --- Random states -------------------------------------------------------------------------


def random_logs(rng):
    """Each term extends a prefix of an earlier log; a few logs then violate Log matching."""
    history = [[]]
    for term in range(1, rng.randint(2, 12)):
        earlier = rng.choice(history)
        history.append(earlier[: rng.randint(0, 4)] + [term] * rng.randint(1, 2))
    logs = [rng.choice(history)[: rng.randint(0, 6)] for _ in range(rng.choice((2, 3, 3, 4, 5)))]
    if rng.random() < 0.15:
        logs[:2] = [[*sorted(rng.choices((1, 2), k=2)), 2] for _ in range(2)]
    text = "-".join("".join(f"{term}x" for term in log) or "0" for log in logs)
    return f"logs={text}&term={rng.choice((0, 0, 14))}&t=5&h=3&until=60"


def random_votes(rng):
    values = {ballot: rng.choice("xyw") for ballot in range(1, 6)}
    parts = []
    for _ in range(rng.randint(1, 5)):
        ballot = rng.choice((0, 0, 1, 1, 2, 3, 5))
        promise = rng.choice(("", "", f".{ballot + rng.randint(0, 3)}"))
        parts.append(f"{ballot}{values.get(ballot, '')}{promise}")
    sizes = f"proposers={rng.randint(1, 3)}&learners={rng.choice((0, 0, 2))}"
    return f"accepted={'-'.join(parts)}&{sizes}&until=80"


def random_ring(rng):
    numbers = rng.sample(range(rng.choice((8, 200))), rng.randint(3, 6))
    algorithm = rng.choice(("chang-roberts", "hirschberg-sinclair"))
    return f"order={'-'.join(map(str, numbers))}&algorithm={algorithm}&everybody={rng.choice('01')}"


def random_coins(rng):
    coins = rng.choices((0, 1, 3, 25, 1000), k=rng.randint(2, 4))
    payers = rng.choices(range(len(coins)), k=5)
    payments = (
        f"do=request:{bank}:pay:to={(bank + 1) % len(coins)},amount={rng.randint(1, 9)}@{tick}"
        for tick, bank in zip(rng.sample(range(10), 5), payers, strict=True)
    )
    start = f"do=request:0:snapshot@{rng.randint(0, 8)}"
    return "&".join([f"coins={'-'.join(map(str, coins))}", start, *payments])


# --- Oracles: each returns the names of the violated safety properties ---------------------


def ticks(run):
    """The events of each tick, each with the fields of all nodes after it."""
    nodes = defaultdict(dict)

    def applied(events):
        for event in events:
            if event.node:
                nodes[event.node].update(event.state)
                if event.kind in ("node-crashed", "node-recovered"):
                    nodes[event.node]["is_down"] = event.kind == "node-crashed"
            yield event

    return ((applied(events), nodes) for _, events in groupby(run.events, lambda one: one.at))


def logs_match(one, other):
    pairs = list(zip(one, other, strict=False))
    same_terms = (at for at, (a, b) in enumerate(pairs, 1) if a[:-1] == b[:-1])
    return all(a == b for a, b in pairs[: max(same_terms, default=0)])


def raft_oracle(run):
    found, leaders, applied = set(), defaultdict(set), {}
    for events, nodes in ticks(run):
        for node, place in run.scenario.protocol.places.items():  # one may be paused from tick 0
            nodes.setdefault(node, {"role": "follower", "commit": 0, **place.seat.fields})
        for event in events:
            if me := event.node and nodes[event.node]:
                if me["role"] == "leader":
                    leaders[me["term"]].add(event.node)
                for index, entry in enumerate(me["log"][: me["commit"]]):
                    applied.setdefault((index, entry), me["term"])
        if not all(logs_match(a["log"], b["log"]) for a, b in combinations(nodes.values(), 2)):
            found.add("log_matching")
        for me, ((index, entry), term) in product(nodes.values(), applied.items()):
            leads_later = me["role"] == "leader" and not me.get("is_down") and me["term"] > term
            if leads_later and tuple(me["log"][index : index + 1]) != (entry,):
                found.add("leader_completeness")
    over_all_ticks = {
        "election_safety": any(len(elected) > 1 for elected in leaders.values()),
        "state_machine_safety": len({index for index, _ in applied}) < len(applied),
    }
    return found | {name for name, is_violated in over_all_ticks.items() if is_violated}


def paxos_oracle(run):
    voters, learned = defaultdict(set), set()
    for event in run.events:
        if vote := dict(event.state).get("accepted"):
            voters[tuple(vote)].add(event.node)
        if event.kind == "message-sent" and event.body.kind == "Accept":
            voters.setdefault((event.body.ballot, event.body.value), set())
        learned.add(dict(event.state).get("decision"))
    chosen = [vote for vote in voters if 2 * len(voters[vote]) > run.scenario.values["acceptors"]]
    violated = {
        "agreement": len({value for _, value in chosen} | learned - {None}) > 1,
        "chosen_stays": any(b < later and v != w for (b, v), (later, w) in product(chosen, voters)),
        "one_value_a_ballot": len({ballot for ballot, _ in voters}) < len(voters),
    }
    return {name for name, is_violated in violated.items() if is_violated}


def ring_oracle(run):
    numbers = sorted(run.scenario.values["order"].split("-"), key=int)
    own = dict(zip(numbers, numbers, strict=True))
    if run.scenario.values["mutation"] == "cloned":
        own[numbers[-2]] = numbers[-1]
    found = set()
    for events, nodes in ticks(run):
        list(events)
        elected = Counter(
            me.get("instance", 1) for n, me in nodes.items() if me["leader"] == own[n]
        )
        if any(count > 1 for count in elected.values()):
            found.add("one_leader")
        if any(me["leader"] not in (None, numbers[-1]) for me in nodes.values()):
            found.add("highest")
    return found


def bank_oracle(run):
    """For one snapshot without faults: a payment crosses the cut, or is on one side of it."""
    recorded, after_cut, found, counted = set(), set(), set(), 0
    for event in run.events:
        if dict(event.state).get("recorded") is not None:
            recorded.add(event.node)
            counted += dict(event.state)["recorded"]
        if event.kind == "message-sent" and event.body.kind == "Transfer":
            after_cut |= {event.message} if event.sender in recorded else set()
        elif event.kind == "message-delivered" and event.message in after_cut:
            found |= set() if event.node in recorded else {"consistent_cut"}
    for bank in run.report()["nodes"].values():
        counted += sum(map(sum, bank["state"]["channels"].values()))
    total = sum(map(int, run.scenario.values["coins"].split("-")))
    return found | ({"adds_up"} if counted != total else set())


CASES = {
    "raft": (random_logs, raft_oracle),
    "paxos": (random_votes, paxos_oracle),
    "ring-election": (random_ring, ring_oracle),
    "chandy-lamport": (random_coins, bank_oracle),
}


def violated(run, kind="safety"):
    rows = run.report()["properties"]
    return {row["name"] for row in rows if (row["type"], row["status"]) == (kind, "violated")}


def random_run(slug, number, bug, *, has_faults=True):
    rng = seeded(f"{slug} {number}")
    scenario = parse(f"{slug}/?{CASES[slug][0](rng)}&mutation={bug}&seed={number}&net=1-2")
    if slug != "chandy-lamport":
        scenario = stirred(scenario, rng)
    if has_faults and slug in ("raft", "paxos"):
        kinds = makers(type(scenario.protocol))
        here = Occurring(scenario, Run(scenario).finish(), rng)
        scenario = edited(scenario, here, kinds, rng.randint(0, 6))
    return Run(scenario).finish()


@pytest.mark.slow
@pytest.mark.parametrize("count", COUNTS)
@pytest.mark.parametrize("slug", CASES)
def test_without_a_bug_only_an_unreachable_state_violates_safety(slug, count):
    reached = 0
    for number in range(count):
        run = random_run(slug, number, "none")
        assert violated(run) == CASES[slug][1](run), run.scenario
        warning = protocols.header(run.scenario).get("given_state", "")
        assert not violated(run) or "is unreachable" in warning, run.scenario
        reached += bool(violated(run))
    assert has_reached(reached >= {"raft": 3, "paxos": 1}.get(slug, 0))


@pytest.mark.slow
@pytest.mark.parametrize("count", COUNTS)
@pytest.mark.parametrize("slug", CASES)
def test_without_faults_no_liveness_property_is_violated(slug, count):
    for number in range(count):
        run = random_run(slug, number, "none", has_faults=False)
        assert violated(run) or not violated(run, "liveness"), run.scenario


@pytest.mark.slow
@pytest.mark.parametrize("count", COUNTS)
@pytest.mark.parametrize("slug", CASES)
def test_with_a_bug_each_violation_that_occurs_is_reported(slug, count):
    bugs = list(protocols.get(slug).mutations)
    reached = 0
    for number in range(count):
        run = random_run(slug, number, bugs[number % len(bugs)])
        assert violated(run) == CASES[slug][1](run), run.scenario
        reached += bool(violated(run))
    assert has_reached(reached >= 3)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("slug", "preset", "state"),
    [
        ("raft", "figure-8-broken", "logs=1-1-1-1-1"),
        ("raft", "cut-log", "logs=12-12-12"),
        ("raft", "own-length", "logs=12-1-1-1-1"),
        ("raft", "forgotten-vote", "logs=12-1-12"),
        ("raft", "copied-vote", "logs=12-1-12-0-1"),
        ("raft", "old-vote", "logs=12-1-12"),
        ("raft", "two-halves", "logs=12-1-13-0"),
        ("raft", "longest-log", "logs=12-12-12"),
        ("paxos", "ignores-accepted", "accepted=0-0-2z"),
        ("paxos", "adopts-lowest", "accepted=3x-0-0"),
        ("paxos", "skips-promise", "accepted=0-0-2z"),
        ("paxos", "forgets-promise", "accepted=0-0-2x"),
        ("paxos", "half-is-enough", "accepted=1x-0-2z-0"),
        ("paxos", "reuses-ballots", "accepted=1z-0-0"),
        ("ring-election", "forwards-lower", "order=7-2-5-3"),
        ("ring-election", "cloned", "order=7-2-5"),
        ("ring-election", "stays-out", "order=7-2-5-3"),
        ("chandy-lamport", "where", "coins=10-30-0"),
        ("chandy-lamport", "too-early", "coins=10-30-0"),
        ("chandy-lamport", "late-markers", "coins=50-3-0"),
    ],
)
def test_each_bug_is_reported_from_a_given_state_and_only_the_bug_is_the_cause(slug, preset, state):
    """Random runs seldom meet the faults that most bugs need, so these have those of a preset."""
    name = state.partition("=")[0]
    pairs = protocols.preset(slug, preset).query.split("&")
    kept = [one for one in pairs if one.partition("=")[0] not in (name, "n", "acceptors")]
    scenario = parse(f"{slug}/?{'&'.join(kept)}&{state}")
    run = Run(scenario).finish()
    assert violated(run) == CASES[slug][1](run) != set()
    assert not violated(Run(scenario.mended()).finish())
