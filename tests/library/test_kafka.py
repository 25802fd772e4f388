"""Kafka: the known losses before and after their fixes, and random runs with safe settings."""

from collections import Counter
from functools import partial
from itertools import product

import pytest

import protocols
from protocols import Run, errors
from tests.support.library.player import Player
from tests.support.library.reading import inside, sends, since, state, status
from tests.support.library.schedules import changes, played
from tests.support.seeds import has_reached, seeded


def run(query):
    return Run(protocols.parse(f"kafka/?{query}")).finish()


def before_and_after(name):
    """A preset and its suggested change, which differ only in a parameter."""
    preset = next(one for one in protocols.get("kafka").presets if one.name == name)
    before, after = run(preset.query), run(preset.changed_query())
    assert before.scenario.do == after.scenario.do
    return before, after


def logs(one):
    return [" ".join(state(one, broker)["log"]) for broker in one.scenario.protocol.brokers]


def confirmed(one):
    return [event.body.record for event in sends(one, "Produced")]


def leaders(one):
    return [leader for _, leader in changes(one, "c", "leader")]


def test_a_record_is_confirmed_after_the_second_fetch_of_every_follower():
    one = run("do=request:p:produce:value=a@2&do=delay:b3~b1.Fetch.2:3")
    assert [event.at for event in sends(one, "Produced")] == [8]
    assert changes(one, "b1", "high_watermark") == [(8, 1)]
    assert changes(one, "b2", "high_watermark") == [(9, 1)]


def test_kip_101_a_follower_truncates_at_its_watermark_and_then_leads():
    before, after = before_and_after("kip-101")
    for one in (before, after):
        assert confirmed(one) == ["1a"]
        assert leaders(one) == ["b2", "b3"]
    assert changes(before, "b3", "log") == [(4, ("1a",)), (19, ())]
    assert (status(before)["durability"], since(before, "durability")) == ("violated", 29)
    assert changes(after, "b3", "log") == [(4, ("1a",))]
    assert status(after)["durability"] == "holds"


def test_kip_279_the_logs_differ_below_the_watermark():
    before, after = before_and_after("kip-279")
    assert logs(before) == ["1a 1b 3d", "1a 2c 3d"]
    assert status(before)["log_matching"] == "violated"
    assert [(e.body.epoch, e.body.end) for e in sends(after, "Diverged")] == [(1, 2)]
    assert ("1a",) in [log for at, log in changes(after, "b2", "log") if at > 18]
    assert logs(after) == ["1a 1b 3d"] * 2
    assert status(after)["log_matching"] == "holds"


def test_kip_966_the_last_replica_loses_power():
    before, after = before_and_after("kip-966")
    for one in (before, after):
        assert confirmed(one) == ["1a"]
        assert [isr for _, isr in changes(one, "c", "isr")][:2] == [("b1", "b3"), ("b1",)]
    assert (state(before, "c")["leader"], logs(before)) == ("b1", [""] * 3)
    assert status(before)["durability"] == "violated"
    assert changes(after, "c", "elr")[0][1] == ("b3",)
    assert (state(after, "c")["leader"], logs(after)) == ("b3", ["1a"] * 3)
    assert status(after)["durability"] == "holds"
    assert inside(after)


def test_an_unclean_election_loses_a_record_where_a_clean_one_waits():
    before, after = before_and_after("unclean-election")
    assert confirmed(before) == confirmed(after) == ["1a", "1b"]
    assert leaders(before) == ["b2"]
    assert logs(before)[1:] == ["1a"] * 2
    assert status(before)["durability"] == "violated"
    assert leaders(after) == [None]
    assert logs(after) == ["1a 1b", "1a", "1a 1b"]
    assert status(after)["durability"] == "holds"
    resumed = Run(after.scenario.add("recover:b1@50")).finish()
    assert (leaders(resumed), logs(resumed)) == ([None, "b1"], ["1a 1b"] * 3)


# --- Unclean and controlled shutdowns ------------------------------------------------------

A = "request:p:produce:value=a@2"
play = partial(played, "kafka")


def registrations(one):
    return [(event.node, event.body.clean) for event in sends(one, "Register")]


def test_a_crashed_broker_leaves_the_elr_so_that_one_power_loss_deletes_a_record():
    one = play(f"{A} cut:b1/b2@8 crash:b3@21 powerloss:b1@36 recover:b3@50 recover:b1@52 heal@52")
    assert registrations(one) == [("b3", False), ("b1", False)]
    assert (leaders(one), logs(one)) == ([None, "b1"], [""] * 3)
    assert (status(one)["durability"], inside(one)) == ("violated", False)


def test_after_a_controlled_shutdown_a_broker_stays_in_the_elr():
    one = play(
        f"{A} cut:b1/b2@8 request:b3:shut_down@21 powerloss:b1@36 request:b3:start@50"
        " recover:b1@52 heal@52"
    )
    assert registrations(one) == [("b3", True), ("b1", False)]
    assert (leaders(one), logs(one)) == ([None, "b3"], ["1a"] * 3)
    assert (status(one)["durability"], inside(one)) == ("holds", True)


@pytest.mark.parametrize(
    ("schedule", "clean", "log"),
    [
        ("crash:b2@8 recover:b2@9", False, "1a"),
        ("powerloss:b2@8 recover:b2@9", False, ""),
        ("request:b2:shut_down@8 request:b2:start@9", True, "1a"),
        ("request:b2:shut_down@8 powerloss:b2@9 recover:b2@10", True, "1a"),
        ("request:b2:shut_down@8 request:b2:start@9 crash:b2@10 recover:b2@11", False, "1a"),
        ("powerloss:b2@7 recover:b2@8 request:b2:shut_down@9 request:b2:start@10", False, ""),
    ],
)
def test_a_start_is_clean_only_if_no_unclean_shutdown_is_unreported(schedule, clean, log):
    one = play(f"{A} cut:b2/c@6 {schedule}", "until=11")
    assert (registrations(one)[-1], logs(one)[1]) == (("b2", clean), log)


def test_a_controlled_shutdown_of_the_leader_needs_no_session_timeout():
    one = play("request:p:produce:value=a@6 request:b1:shut_down@8 request:p:produce:value=b@8")
    assert changes(one, "c", "leader") == [(9, "b2")]
    assert [(e.at, e.body.value) for e in sends(one, "Refused")] == [(8, "a")]
    assert (
        max(
            event.at
            for event in one.events
            if event.sender == "b1" and event.kind == "message-sent"
        )
        == 8
    )
    assert (state(one, "b1")["role"], status(one)["settled"]) == ("stopped", "holds")


def test_a_stopped_broker_ignores_metadata_and_a_second_shutdown():
    one = play("request:c:move:to=b2@5 request:b2:shut_down@5 request:b2:shut_down@8")
    assert [role for _, role in changes(one, "b2", "role")] == ["stopped"]
    assert len(sends(one, "ShuttingDown")) == 1


def test_a_running_broker_does_not_start_again():
    assert registrations(play("request:b1:start@3")) == []


def test_a_broker_that_starts_again_follows_the_same_leader():
    one = play("request:b2:shut_down@3 request:b2:start@4 delay:b2~c.ShuttingDown:12")
    assert [role for _, role in changes(one, "b2", "role")] == ["stopped", "starting", "follower"]
    assert [isr for _, isr in changes(one, "c", "isr")] == [("b1", "b3"), ("b1", "b2", "b3")]


@pytest.mark.parametrize(
    ("schedule", "faulty"),
    [
        ("request:b2:shut_down@8 request:b2:start@9", ["B1"]),
        ("crash:c@8 recover:c@9 powerloss:p@8", ["B1"]),
        ("crash:b2@8 recover:b2@9", ["B1", "B2"]),
    ],
)
def test_the_budget_counts_the_brokers_with_an_unclean_shutdown(schedule, faulty):
    budget = play(f"{A} {schedule} powerloss:b1@30 recover:b1@32").report()["budget"]
    assert (budget["used"]["nodes"], budget["inside"]) == (len(faulty), len(faulty) == 1)


# --- Other rules ---------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("name", "still_confirmed"), [("acks-1", []), ("only-copy", []), ("blackout", ["1a"])]
)
def test_an_unsafe_setting_loses_a_confirmed_record(name, still_confirmed):
    before, after = before_and_after(name)
    assert (confirmed(before), status(before)["durability"]) == (["1a"], "violated")
    assert (confirmed(after), status(after)["durability"]) == (still_confirmed, "holds")
    assert not inside(before)
    assert inside(after)


def test_a_proposed_member_of_the_isr_counts_before_the_controller_answers():
    """The controller has added B3, so B3 may be elected, but B1 has not heard of that."""
    one = run(
        "do=cut:b1/b3@1&do=heal@17&do=cut:c~b1@21&do=cut:b1/b3@22&do=request:p:produce:value=a@22"
        "&until=30"
    )
    assert list(state(one, "c")["isr"]) == ["b1", "b2", "b3"]
    assert list(state(one, "b1")["isr"]) == ["b1", "b2"]
    assert (logs(one), confirmed(one)) == (["1a", "1a", ""], [])


def test_metadata_from_before_a_power_loss_does_not_restore_a_leader():
    one = run(
        "do=request:p:produce:value=a@2&do=request:c:move:to=b2@8&do=delay:c~b2.Metadata:3"
        "&do=powerloss:b2@10&do=recover:b2@11"
    )
    assert "leader" not in [role for _, role in changes(one, "b2", "role")]
    assert (logs(one), status(one)["durability"]) == (["1a"] * 3, "holds")


def test_a_follower_that_keeps_up_with_a_busy_leader_stays_in_the_isr():
    records = "&".join(f"do=request:p:produce:value=a@{tick}" for tick in range(100))
    one = run(f"until=120&{records}")
    assert len(confirmed(one)) == 100
    assert not sends(one, "AlterIsr")


def test_logs_become_equal_after_any_leaders_have_appended_in_a_partition():
    for appends in product((0, 1, 2), repeat=3):
        do = ["cut:b1/b2@0", "heal@20"]
        for turn, count in enumerate(appends):
            do += [
                f"request:p:produce:value={'abcdef'[2 * turn + i]}@{5 * turn + 1}"
                for i in range(count)
            ]
            do += [f"request:c:move:to=b{2 - turn % 2}@{5 * turn + 3}"]
        one = run("n=2&lag=30&" + "&".join(f"do={each}" for each in do))
        assert logs(one) == [" ".join(["2c", "2d"][: appends[1]])] * 2, one.scenario.text


@pytest.mark.parametrize("query", ["n=2&min_isr=3", "h=12"])
def test_parameters_that_do_not_fit_are_refused(query):
    with pytest.raises(errors.BadParameter):
        protocols.parse(f"kafka/?{query}")


LAST_RECORD_TICK = 20


def random_run(number):
    """Safe settings and short timeouts. Most faults follow a record while it is being copied."""
    rng = seeded(number)
    n, min_isr = rng.choice([(2, 2), (3, 2), (3, 2), (3, 2), (3, 3), (3, 1), (4, 2)])
    fsync = rng.random() < 0.15
    brokers = [f"b{i}" for i in range(1, n + 1)]
    lossy = brokers if fsync else rng.sample(brokers, min_isr - 1)
    if rng.random() < 0.2:
        lossy = []  # without a power loss, any broker may crash
    ticks = sorted(rng.sample(range(LAST_RECORD_TICK + 1), 7))
    do = [f"request:p:produce:value={v}@{at}" for v, at in zip("abcdefg", ticks, strict=True)]
    up_from = Counter()
    for at in sorted(tick + rng.randint(1, 4) for tick in rng.sample(ticks, 5)):
        node, other = rng.sample([*brokers, "c"] if rng.random() < 0.3 else brokers, 2)
        kind, end = rng.choice(["stop", "stop", "cut", "move", "pause"]), at + rng.randint(1, 10)
        if kind == "cut":
            do += [
                f"{rng.choice(['cut', 'hold'])}:{node}{rng.choice('/~')}{other}@{at}",
                f"heal@{end}",
            ]
        elif kind == "move":
            do += [f"request:c:move:to={rng.choice(brokers)}@{at}"]
        elif at >= up_from[node]:
            up_from[node] = end + 1
            if kind == "pause":
                do += [f"pause:{node}@{at}-{end}"]
            elif node in lossy or node == "c" or not lossy:
                fault = "powerloss" if node in lossy and rng.random() < 0.8 else "crash"
                do += [f"{fault}:{node}@{at}", f"recover:{node}@{end}"]
            else:
                do += [f"request:{node}:shut_down@{at}", f"request:{node}:start@{end}"]
    for kind in ("Fetch", "Fetched", "Metadata", "AlterIsr", "Register"):
        broker, other = rng.sample(brokers, 2)
        ends = {"Metadata": f"c~{broker}", "AlterIsr": f"{broker}~c", "Register": f"{broker}~c"}
        name = f"{ends.get(kind, f'{broker}~{other}')}.{kind}"
        do += [f"copy:{name}:1", f"delay:{name}*2:{rng.randint(1, 25)}"]
    settings = f"n={n}&min_isr={min_isr}&fsync={fsync:d}&lag=7&session=7&h=5&seed={number}"
    network = f"net={rng.choice(['1', '1', '1-2', '1-3'])}&loss={rng.choice(['0', '0', '0.05'])}"
    return run(f"{settings}&{network}&until=32&" + "&".join(f"do={x}" for x in dict.fromkeys(do)))


def campaign(numbers):
    """Asserts safety in each run, and counts the runs that reach each situation."""
    reached = Counter()
    for number in numbers:
        one = random_run(number)
        verdicts = status(one)
        assert (verdicts["durability"], verdicts["log_matching"]) == ("holds",) * 2, (
            one.scenario.text
        )
        answers = (event for event in one.events if event.body and event.body.kind == "Diverged")
        reached["truncation"] += any("log" in dict(event.state) for event in answers)
        reached["election"] += state(one, "c")["leader_epoch"] > 1
        reached["commit"] += bool(confirmed(one))
        reached["commit by a later leader"] += any(record[0] != "1" for record in confirmed(one))
        reached["eligible leader replica"] += bool(changes(one, "c", "elr"))
        starts = {clean for _, clean in registrations(one)}
        reached["unclean shutdown"] += False in starts
        reached["controlled shutdown"] += True in starts
    return reached


@pytest.mark.soak
@pytest.mark.parametrize("runs", [300, pytest.param(10_000, marks=pytest.mark.long_soak)])
def test_random_runs_with_safe_settings_lose_no_confirmed_record(runs):
    reached = campaign(range(runs))
    assert has_reached(min(reached.values()) >= runs // 10), reached


def test_the_situation_blames_no_network_for_a_leader_that_has_shut_down():
    player = Player("kafka/?live=1&until=9&do=request:b1:shut_down@7&do=drop:b1~c.ShuttingDown")
    assert player.situation["text"].startswith("B1, the leader, has shut down.")
