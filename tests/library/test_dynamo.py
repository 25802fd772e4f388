"""Dynamo, compared with the paper, an exam question, and causal histories kept as plain sets."""

import pytest

import protocols
from protocols import errors
from tests.support.kernel.audit import audit
from tests.support.library.opening import opened, ran, red
from tests.support.library.player import Player
from tests.support.library.reading import sends, sent, state, status
from tests.support.library.shown import cells_at
from tests.support.seeds import seeded

SLUG = "dynamo"
ITEMS = ("milk", "eggs", "tea", "jam")


def add(item, tick, client="c1", key="x"):
    return f"request:{client}:add:key={key},item={item}@{tick}"


def get(tick, client="c1"):
    return f"request:{client}:get:key=x@{tick}"


def run(parameters, *interventions):
    return ran(SLUG, "&".join([parameters, *(f"do={one}" for one in interventions)]))


def holders(one, key="x"):
    """The letters of the servers that store the key as home replicas."""
    return "".join(s for s in one.scenario.protocol.ring if key in state(one, s)["store"])


def results(one):
    return [[version.body() for version in e.body.versions] for e in sends(one, "Result")]


# --- The ring ---


@pytest.mark.parametrize(
    ("parameters", "expected"),
    [
        ("servers=5", ["abc", "bcd", "abe"]),
        ("servers=6", ["abc", "bcd", "aef"]),
        ("servers=7&n=4", ["abcd", "bcde", "aefg"]),
        ("servers=4&n=1&w=1&r=1", ["a", "b", "a"]),
    ],
)
def test_a_key_is_stored_on_the_n_servers_that_follow_it(parameters, expected):
    one = run(parameters, *(add("milk", 5 * at, key=key) for at, key in enumerate("xyz")))
    assert [holders(one, key) for key in "xyz"] == expected


@pytest.mark.parametrize("n", [2, 3, 5])
def test_a_put_and_a_get_each_cost_two_messages_for_each_replica(n):
    assert run(f"n={n}", add("milk", 0), get(5)).report()["counts"]["sent"] == 2 * 2 * n


@pytest.mark.parametrize("query", ["n=6", "w=4", "r=4"])
def test_quorums_that_do_not_fit_are_refused(query):
    with pytest.raises(errors.BadParameter, match="must not be greater"):
        protocols.parse(f"{SLUG}/?{query}")


def test_only_a_home_replica_can_be_chosen_as_the_coordinator():
    one = run("", "request:c1:route:key=x,server=d@0", add("milk", 1))
    assert state(one, "a")["store"] == {"x": ["milk [A:1]"]}


# --- Versions ---


def test_the_vectors_are_those_of_figure_3():
    one = opened(SLUG, "figure-3")
    created = {e.body.versions[-1].body() for e in sends(one, "Store")}
    assert created == {
        "milk [A:1]",
        "milk, eggs [A:2]",
        "milk, eggs, tea [A:2 B:1]",
        "milk, eggs, jam [A:2 C:1]",
        "milk, eggs, tea, jam [A:3 B:1 C:1]",
    }
    assert results(one)[-1] == ["milk, eggs, tea [A:2 B:1]", "milk, eggs, jam [A:2 C:1]"]
    assert sends(one, "Put")[-1].body.context == (("a", 2), ("b", 1), ("c", 1))
    for server in "abc":
        assert state(one, server)["store"] == {"x": ["milk, eggs, tea, jam [A:3 B:1 C:1]"]}


def test_a_deleted_item_returns():
    one = opened(SLUG, "item-returns")
    assert results(one)[-1] == ["empty [A:2]", "milk, eggs [A:1 C:1]"]
    assert status(one)["item_returns"] == "witnessed" and not red(one)


def test_an_item_that_another_client_adds_again_has_not_returned():
    removal = "request:c1:remove:key=x,item=milk@5"
    one = run("", add("milk", 0), removal, add("milk", 10, "c2"), get(15))
    assert "milk" in str(results(one)) and status(one)["item_returns"] == "pending"


@pytest.mark.parametrize("restart", [(), ("crash:a@15", "recover:a@16")])
def test_two_puts_with_one_context_and_one_coordinator_are_siblings(restart):
    one = run("", add("milk", 0), get(5, "c2"), add("eggs", 10), *restart, add("tea", 17, "c2"))
    assert state(one, "b")["store"] == {"x": ["milk, eggs [A:2]", "milk, tea [A:1]+A:3"]}


def test_a_substitute_reuses_no_counter_after_it_has_handed_off_its_copy():
    first = ("crash:a@0", add("milk", 0), "recover:a@15")
    second = ("crash:a@30", add("eggs", 30, "c2"), "recover:a@45")
    one = run("n=1&w=1&r=1", *first, *second)
    assert state(one, "a")["store"] == {"x": ["milk [B:1]", "eggs []+B:2"]}


def test_a_duplicated_put_creates_one_version():
    one = run("", add("milk", 0), "copy:c1~a.Put:2")
    assert state(one, "c")["store"] == {"x": ["milk [A:1]"]}


def test_a_put_that_waits_for_long_creates_one_version_at_each_coordinator():
    one = run("sloppy=0&w=3", "crash:c@0", add("milk", 0))
    assert state(one, "a")["store"] == {"x": ["milk [A:1]", "milk [B:1]"]}


# --- Sloppy quorums, hinted handoff and read repair ---


@pytest.mark.parametrize(("r", "read"), [(2, "milk [A:1]"), (3, "milk, eggs [A:1 C:1]")])
def test_with_w_equal_to_n_the_read_quorum_still_decides_the_value(r, read):
    """Two home replicas were down, and substitutes took the put. The get follows all faults."""
    one = opened(SLUG, "stale-read", r=r)
    assert (one.scenario.values["n"], one.scenario.values["w"]) == (3, 3)
    assert {e.node for e in sends(one, "Stored") if e.body.number == 2} == {"d", "e"}
    restarts = [e.at for e in one.events if e.kind == "node-recovered"]
    assert len(restarts) == 2 and max(restarts) < sends(one, "Get")[0].at
    assert results(one) == [[read]]
    assert (status(one)["stale_read"] == "witnessed") == (r == 2)


def test_a_substitute_keeps_the_copy_until_the_home_replica_has_it():
    during = opened(SLUG, "handoff", until=9)
    assert (holders(during), state(during, "d")["hints"]) == ("ac", {"x.b": ["milk [A:1]"]})
    after = opened(SLUG, "handoff", "crash:d@7", "recover:d@8", "drop:b~d.Taken")
    assert (holders(after), state(after, "d")["hints"], sent(after, "Handoff")) == ("abc", {}, 2)


def test_a_hint_that_has_changed_during_the_handoff_is_kept():
    one = opened(SLUG, "handoff", "delay:b~d.Taken:7", "crash:b@17", add("eggs", 17), until=30)
    assert state(one, "d")["hints"] == {"x.b": ["milk, eggs [A:2]"]}


@pytest.mark.parametrize(("sloppy", "confirmed"), [(1, True), (0, False)])
def test_a_sloppy_put_needs_no_home_replica(sloppy, confirmed):
    one = run(f"sloppy={sloppy}", "crash:a@0", "crash:b@0", "crash:c@0", add("milk", 0))
    assert (status(one)["finished"] == "holds") == confirmed


@pytest.mark.parametrize(("repair", "expected"), [(1, "abc"), (0, "ab")])
def test_read_repair_updates_a_replica_that_answers_after_the_quorum(repair, expected):
    one = opened(SLUG, "read-repair", "delay:c~a.Found:1", read_repair=repair, timeout=4)
    assert holders(one) == expected


def test_a_request_ends_although_every_message_is_slower_than_the_timeouts():
    one = run("net=15&handoff=90", add("milk", 0), get(100))
    assert status(one)["finished"] == "holds" and results(one)


# --- What the page shows ---


def test_the_view_has_a_column_for_each_sibling_and_outlines_hinted_copies():
    assert cells_at(opened(SLUG, "item-returns"), tick=20) == {
        "a": ["empty final", "missing"],
        "b": ["empty final", "missing"],
        "c": ["missing", "milk, eggs final"],
        "d": ["milk, eggs"],
        "e": ["milk, eggs"],
    }


@pytest.mark.parametrize(
    ("parameters", "faults", "word"),
    [
        ("", ("crash:b", "crash:c"), ""),
        ("sloppy=0", ("crash:b", "crash:c"), "Waiting"),
        ("", ("cut:c1,d,e/a,b,c,c2",), ""),
        ("", ("cut:c1,e/a,b,c,d,c2",), "Waiting"),
    ],
)
def test_the_situation_says_whether_a_put_can_succeed(parameters, faults, word):
    player = Player(f"{SLUG}/?live=1&until=1&{parameters}").do(*faults)
    assert player.request() and player.wait(60).word == word
    assert bool(state(player.run, "c1")["asking"]) == bool(word)


# --- Random runs ---

CALM_FROM_TICK = 80


def random_run(number):
    """Requests and faults of all kinds. Then every node restarts, and the network heals."""
    rng = seeded(number)
    servers, clients = rng.randint(3, 6), [f"c{i}" for i in range(1, rng.randint(2, 4))]
    n, ring = rng.randint(1, min(4, servers)), list("abcdef"[:servers])
    nodes = ring + clients
    query = (
        f"servers={servers}&clients={len(clients)}&n={n}&w={rng.randint(1, n)}"
        f"&r={rng.randint(1, n)}&sloppy={int(rng.random() < 0.7)}&net=1-{rng.choice((1, 1, 2, 5))}"
        f"&loss={rng.choice((0, 0, 0.1))}&seed={number}&until=2000"
    )
    do = [f"heal@{CALM_FROM_TICK}"]
    for tick in rng.sample(range(CALM_FROM_TICK), 14):
        client, key, item = rng.choice(clients), rng.choice("xxxxz"), rng.choice(ITEMS[:3])
        change = f"key={key},item={item}"
        route = f"route:key={key},server={rng.choice(ring)}"
        requests = (f"add:{change}", f"add:{change}", f"remove:{change}", f"get:key={key}", route)
        do.append(f"request:{client}:{rng.choice(requests)}@{tick}")
    for node in rng.sample(nodes, rng.randint(0, 3)):
        crash, restart = sorted(rng.sample(range(CALM_FROM_TICK), 2))
        do += [f"crash:{node}@{crash}", f"recover:{node}@{restart}"]
    if rng.random() < 0.5:
        rng.shuffle(nodes)
        at = rng.randint(1, len(nodes) - 1)
        do.append(f"cut:{','.join(nodes[:at])}/{','.join(nodes[at:])}@{rng.randrange(60)}")
    do.append(f"copy:c1~{rng.choice(ring)}.Put.{rng.randint(1, 3)}")
    return run(query, *do)


def true_ancestors(one):
    """For each key and version, the versions that its client had really received, and theirs."""
    received, keys, of_put, ancestors = {}, {}, {}, {}
    for event in one.events:
        changed = dict(event.state)
        received |= {(event.node, key): seen for key, seen in changed.get("seen", ())}
        if event.kind == "message-sent" and event.body.kind == "Put":
            put = event.body
            parents = received.get((event.node, put.key), ())
            earlier = (ancestors[put.key, *parent[:2]] for parent in parents)
            of_put[event.node, put.number] = {parent[:2] for parent in parents}.union(*earlier)
            keys[event.node, put.number] = put.key
        for client, (number, counter) in changed.get("last_puts", ()):
            ancestors[keys[client, number], event.node, counter] = of_put[client, number]
    return ancestors


def check_nothing_is_lost(one):
    """The disks together have exactly the versions that no later put has really seen."""
    ancestors = true_ancestors(one)
    for key in "xz":
        dots = {name[1:]: earlier for name, earlier in ancestors.items() if name[0] == key}
        superseded = set().union(*dots.values())
        changes = (dict(dict(e.state).get("store", ())) | {"at": e.node} for e in one.events)
        disks = {change["at"]: change[key] for change in changes if key in change}
        stored = {version for disk in disks.values() for version in disk}
        assert {version[:2] for version in stored} - superseded == dots.keys() - superseded
        for version in stored:
            covered = {(s, c) for s, counter in version.context for c in range(1, counter + 1)}
            assert covered == dots[version[:2]]


@pytest.mark.soak
@pytest.mark.parametrize(
    "numbers",
    [
        pytest.param(range(60), marks=pytest.mark.slow),
        *(
            pytest.param(range(at, at + 1_000), marks=pytest.mark.long_soak)
            for at in range(0, 10_000, 1_000)
        ),
    ],
    ids=str,
)
def test_random_runs_lose_nothing_and_end_after_the_faults(numbers):
    witnessed = set()
    for number in numbers:
        one = random_run(number)
        verdicts, values, link = status(one), one.scenario.values, one.scenario.text
        assert not red(one), link
        assert verdicts["finished"] == verdicts["handed_off"] == "holds", link
        if not values["sloppy"] and values["r"] + values["w"] > values["n"]:
            assert verdicts["stale_read"] == "pending", link
        check_nothing_is_lost(one)
        witnessed |= {name for name, verdict in verdicts.items() if verdict == "witnessed"}
    audit(one)
    assert "siblings" in witnessed


def test_a_put_keeps_waiting_while_a_partition_drops_its_retries():
    link = "dynamo/?live=1&until=80&do=cut:a,c1/b,c,c2,d,e@1&do=request:c1:add:key=x,item=milk@2"
    one = protocols.Run(protocols.parse(link)).finish()
    changes = (one.beside(seq).get("situation") for seq, e in enumerate(one.events) if e.at >= 2)
    assert {said["word"] for said in changes if said} == {"Waiting"}


def test_strict_quorums_let_the_get_return_the_item_that_it_had_missed():
    player = Player(SLUG).wait(20).try_this(1).wait(20).way_out().wait(15)
    assert player.situation["text"].startswith("Client 1 has read milk.")


def test_no_handoff_to_a_paused_server_is_called_possible():
    player = Player(f"{SLUG}/?live=1&until=60&do=pause:b@0-200&do=request:c1:add:key=x,item=milk@1")
    assert player.situation["text"].endswith("until a handoff succeeds.")


def test_a_put_that_a_paused_coordinator_has_stored_lacks_only_its_reply():
    faults = "do=pause:a@23-223&do=cut:a,c1,c2/b,c,d,e@24"
    player = Player(f"{SLUG}/?live=1&until=70&do=request:c1:add:key=x,item=eggs@21&{faults}")
    assert player.situation["text"].startswith("Client 1 gets no reply to its put")


def test_a_replay_gets_no_tick_if_its_get_reads_the_last_put():
    player = Player(SLUG).wait(4).do("request:c1:add:key=x,item=eggs").wait(6)
    player.try_this(0).wait(30).request()
    player.wait(20).try_this(1).wait(30)
    assert player.situation["text"].startswith("Client 1 has read milk, eggs and tea.")
    assert not player.latest("tries")[1]["occurred"]


def test_a_stale_home_replica_is_named_with_what_would_update_it():
    faults = "do=request:c1:add:key=x,item=milk@0&do=drop:a~b.Store"
    player = Player(f"{SLUG}/?sloppy=0&live=1&until=30&{faults}")
    assert player.situation["text"].endswith("A read repair or a later put can fix that.")
    assert "Store message from Server A to Server B was dropped" in player.survived


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        (
            "do=pause:c1@12-200",
            "Servers A, B and C store cart x with milk. A new put of Client 1 would have to wait.",
        ),
        ("do=crash:c1@1", "Servers A, B and C store cart x with milk. Client 1 is down."),
        ("do=cut:c1~a,b,c,d,e@0", "Waiting: Client 1 gets no reply to its put."),
    ],
)
def test_the_situation_says_what_was_done_and_who_waits(faults, expected):
    player = Player(f"dynamo/?do=request:c1:add:key=x,item=milk@0&live=1&until=60&{faults}")
    assert f"{player.word}: {player.situation['text']}".removeprefix(": ") == expected


@pytest.mark.parametrize(("get_at", "word"), [(2, ""), (8, "Inconsistent")])
def test_a_get_is_stale_if_another_clients_put_was_confirmed_before_it_began(get_at, word):
    player = Player(f"{SLUG}/?r=1&sloppy=0&live=1&until=20&do=drop:a~c.Store")
    player.add(add("milk", 0), "request:c2:route:key=x,server=c@0", get(get_at, "c2"))
    assert (player.word, red(player.run)) == (word, {})


def test_a_stale_read_violates_the_promise_of_overlapping_strict_quorums():
    player = Player(f"{SLUG}/?sloppy=0&live=1&until=20&do=twin:b:c1,a/c2,c@0&do=cut:a/c@0")
    player.add(add("milk", 0), "request:c2:route:key=x,server=c@0", get(8, "c2"))
    assert set(red(player.run)) == {"fresh_reads"}


def test_later_requests_do_not_postpone_the_turn_to_substitutes():
    gets = [get(tick, "c2") for tick in (2, 6, 10)] + [get(tick, "c3") for tick in (4, 8, 12)]
    lost = ["drop:a~b.Store", "drop:a~c.Store"]
    finished = run("clients=3&live=1&until=20", add("milk", 0), *lost, *gets)
    assert [store.at for store in sends(finished, "Store")] == [1, 1, 4, 4]


def test_a_later_request_gets_at_least_one_and_at_most_two_timeouts():
    puts = [add("milk", tick) for tick in range(0, 31, 5)]
    finished = run("timeout=6&live=1&until=45", "crash:c@0", *puts)
    ticks = {}
    for store in sends(finished, "Store"):
        ticks.setdefault(store.body.number, []).append(store.at)
    waits = [substitute - home for home, _, substitute in ticks.values()]
    assert len(waits) == len(puts)
    assert all(6 <= wait <= 12 for wait in waits)
