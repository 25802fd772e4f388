"""Fast code paths of the kernel return the same as the simple ones."""

import copy
import gc
import json

import pytest
from hypothesis import given
from hypothesis import strategies as some

import protocols
from benchmarks.models.heartbeats import Follower, Heartbeats
from protocols.kernel import View, safety
from protocols.kernel.authoring.handler import Received, Started
from protocols.kernel.common.randomness import KeyedRandom, between
from protocols.kernel.common.values import (
    canonical_json,
    encodable,
    freeze,
    freeze_again,
    order,
    plain,
    thaw,
)
from protocols.kernel.execution.handler_step import run_handler
from protocols.kernel.execution.property_cache import CachedProperty
from protocols.kernel.execution.state_machine import GlobalState, StateMachine
from protocols.kernel.simulation.event import PROSE
from protocols.story.readers import annotations, step_labels
from protocols.views.tracker import ViewTracker
from tests.support.library.random_faults import disturbed

FOLLOWER = Heartbeats().places["2"]


@given(
    some.integers(0, 2**63 - 1), some.text(max_size=20), some.integers(1, 9), some.integers(0, 9)
)
def test_dice_fall_as_keyed_numbers_do(seed: int, name: str, lo: int, more: int) -> None:
    assert KeyedRandom(seed, "delay").between(lo, lo + more, name) == between(
        lo, lo + more, seed, "delay", name
    )


def test_a_field_that_a_handler_never_touches_is_neither_thawed_nor_frozen() -> None:
    outcome = run_handler(FOLLOWER, FOLLOWER.fresh(), Started())
    assert outcome is not None
    assert (outcome.state, outcome.changed) == (FOLLOWER.fresh(), ())
    node = FOLLOWER.thawed(FOLLOWER.fresh(), None)
    assert "term" not in vars(node)
    assert (node.term, vars(node)["term"]) == (1, 1)


def test_only_what_differs_afterwards_counts_as_changed() -> None:
    append = Heartbeats.messages[0](1, 7)
    outcome = run_handler(FOLLOWER, FOLLOWER.fresh(), Received("1", append))
    assert outcome is not None
    assert outcome.changed == (("entry", 7),)


def test_a_node_has_no_other_attributes_than_its_fields() -> None:
    node = FOLLOWER.thawed(FOLLOWER.fresh(), None)
    assert isinstance(node, Follower)
    with pytest.raises(AttributeError, match="no field 'patience'"):
        _ = node.patience
    with pytest.raises(AttributeError, match="only a handler can assign"):
        node.patience = 3


VALUES = some.recursive(
    some.none() | some.booleans() | some.integers() | some.text(max_size=3),
    lambda inner: some.tuples(inner, inner) | some.lists(inner, max_size=3),
    max_leaves=8,
)


@given(VALUES)
def test_remembered_sort_keys_are_those_of_equal_values(value: object) -> None:
    frozen = freeze(value)
    assert order(frozen) == order.__wrapped__(frozen)


@pytest.mark.parametrize(
    "text",
    [
        "byzantine-generals/?n=4&seed=3",
        "byzantine-generals/?n=4&seed=3&do=crash:1@7",
        "byzantine-generals/?n=4&seed=3&do=drop:0~1.Order&do=traitor:2:flip",
        "raft/?seed=3",
        "two-phase-commit/?seed=3",
    ],
)
def test_properties_read_only_when_something_changed_tell_the_same(text: str) -> None:
    usual = protocols.Run(protocols.parse(text)).finish()
    eager = protocols.Simulation(protocols.parse(text))
    going = True
    while going:
        eager.live.changed = True
        going = eager.advance()
    assert eager.events == usual.events


KEYS = some.tuples(some.text("01ab", max_size=2)) | some.text("01ab", max_size=2)
TABLES = some.dictionaries(KEYS, some.booleans() | some.lists(some.integers(0, 2), max_size=2))


@given(TABLES, TABLES, some.sets(KEYS))
def test_a_dict_frozen_again_is_the_dict_frozen(old: dict, new: dict, gone: set) -> None:
    frozen = freeze(old)
    changed = {key: item for key, item in {**thaw(frozen), **new}.items() if key not in gone}
    for item in changed.values():
        if isinstance(item, list):
            item.append(3)
    again = freeze_again(changed, frozen)
    assert (again, repr(again)) == (freeze(changed), repr(freeze(changed)))
    assert type(again) is type(frozen)


NESTED = some.recursive(
    some.none() | some.booleans() | some.integers(0, 2) | some.sets(KEYS, max_size=2),
    lambda inner: (
        some.tuples(inner, inner)
        | some.lists(inner, max_size=3)
        | some.dictionaries(KEYS, inner, max_size=3)
    ),
    max_leaves=8,
)


def usual_json(value: object) -> str:
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False)


def containers_in(value: object) -> list:
    items = value.values() if isinstance(value, dict) else value
    inner = map(containers_in, items) if isinstance(value, (list, tuple, dict)) else ()
    own = [value] if isinstance(value, (list, dict)) else []
    return own + [one for found in inner for one in found]


@given(some.lists(NESTED, max_size=12), NESTED, KEYS, some.data())
def test_a_change_at_any_depth_is_frozen(start: list, item, key, data) -> None:
    old = freeze(start)
    value = thaw(old)
    assert value == start
    target = data.draw(some.sampled_from(containers_in(value)))
    place = data.draw(some.integers(0, len(target)))
    removed = data.draw(some.integers(0, 1))
    if isinstance(target, list):
        target[place : place + removed] = data.draw(some.sampled_from([[], [item]]))
    else:
        for gone in list(target)[place : place + removed]:
            del target[gone]
        target[key] = item
    new = freeze_again(value, old)
    assert thaw(old) == start
    assert thaw(new) == value
    assert canonical_json(encodable(new)) == usual_json(plain(freeze(value)))


def test_a_value_is_not_thawed_like_an_earlier_one_at_the_same_address() -> None:
    for item in [1, [1], {"a": 1}, [[1]], (1, [1]), {"a": {1}}] * 20:
        assert repr(thaw(freeze([item] * 10))) == repr([item] * 10)


@pytest.mark.parametrize("slug", ["bully", "hotstuff", "chain-replication", "paxos"])
def test_repeated_events_get_the_bytes_and_annotations_of_any_other(slug, monkeypatch) -> None:
    run = protocols.Run(disturbed(slug, 2).scenario).finish()
    for event, line in zip(run.events, run.deeds(0, None).splitlines(), strict=True):
        deed = {key: value for key, value in event.as_dict().items() if key not in PROSE}
        assert line.decode() == usual_json(deed)
    fast = [run.beside(number) for number in range(len(run.events))]
    monkeypatch.setattr(annotations, "REPEATED", frozenset())
    monkeypatch.setattr(step_labels, "HANDLED", frozenset())
    monkeypatch.setattr(ViewTracker, "_stays", lambda *_: False)
    again = protocols.Run(run.scenario).finish()
    assert fast == [again.beside(number) for number in range(len(run.events))]


@pytest.mark.parametrize("added", [1.5, (1, (1.5,)), {(1.5,)}, {"a": [1.5]}])
def test_what_cannot_be_frozen_is_refused_at_the_end_of_a_list(added: object) -> None:
    with pytest.raises(TypeError, match=r"cannot hold 1\.5"):
        freeze_again([1, added], freeze([1]))


@pytest.mark.parametrize("copied", [lambda node: node, copy.copy, copy.deepcopy])
def test_a_property_runs_again_only_when_a_field_that_it_read_has_changed(copied) -> None:
    seen = []

    class Watched(Heartbeats):
        @safety("The log stays short")
        def short(self, view: View) -> str | None:
            seen.append(copied(view.nodes["2"]).entry)
            return "Too long." if seen[-1] == 3 else None

    model = Watched(growing=True)
    scenario = protocols.Scenario(model, 1, model.network, 5 * model.heartbeat - 1, ())
    run = protocols.Run(scenario, StateMachine(model)).finish()
    assert seen == [0, 1, 2, 3, 4]
    assert [event.kind for event in run.events].count("property-violated") == 1


@pytest.mark.parametrize("changed", GlobalState._fields[1:])
def test_a_cached_verdict_is_not_reused_with_other_faults_or_at_rest(changed: str) -> None:
    class Watched(Heartbeats):
        @safety("Nothing changes")
        def unchanged(self, view: View) -> str | None:
            return "It has changed." if getattr(view, changed) else None

    machine, nobody = StateMachine(Watched()), frozenset()
    cached = CachedProperty(machine, [p.name for p in Watched.properties].index("unchanged"))
    states = [place.fresh() for place in machine.places.values()]
    before = GlobalState((), nobody, nobody, nobody, quiet=False, idle=False)
    after = before._replace(**{changed: changed in ("quiet", "idle") or frozenset({"2"})})
    assert [cached.judge(one, states) for one in (before, after)] == [None, "It has changed."]


@pytest.mark.parametrize("threshold", [0, 700, 50_000])
def test_a_run_leaves_the_garbage_collector_as_it_was(threshold: int) -> None:
    before = gc.get_threshold()
    gc.set_threshold(threshold)
    try:
        protocols.Run(protocols.parse("byzantine-generals/?n=4")).finish()
        assert gc.get_threshold() == (threshold, *before[1:])
    finally:
        gc.set_threshold(*before)
