"""The linearizability check, and the order that clients' operations get in runs and searches."""

import re
from itertools import combinations, permutations
from random import Random

import pytest

import protocols
from protocols.kernel import (
    Budget,
    Fault,
    Message,
    Node,
    Protocol,
    Seat,
    choice,
    faults,
    request,
    upon,
)
from protocols.search.guided.allowance import Allowance
from protocols.search.random_walk.random_stream import RandomStream
from protocols.search.untimed.campaign import UntimedCampaign
from protocols.services import linearizability as service
from protocols.services.linearizability import (
    Operation,
    RecordingClient,
    Specification,
    check,
    linearizability,
    operations_view,
    register,
    why_not_linearizable,
)
from tests.support.library.opening import red
from tests.support.library.shown import cells_at
from tests.support.seeds import seeded
from tests.support.services.running import run, state
from tests.support.serving import ROOT

REGISTER = register("v0")


def _apply_to_queue(items, action, item):
    return ((*items, item), None) if action == "write" else (items[1:], items[0] if items else "v0")


QUEUE = Specification((), _apply_to_queue)


def write(client, value, start, end):
    return Operation(client, "write", value, None, start, end)


def read(client, value, start, end):
    return Operation(client, "read", None, value, start, end)


def explains(order, specification):
    """The definition: the order respects real time, and gives each answer."""
    if any(b.end is not None and b.end < a.start for a, b in combinations(order, 2)):
        return False
    held = specification.initial
    for one in order:
        held, result = specification.apply(held, one.action, one.argument)
        if one.end is not None and result != one.result:
            return False
    return True


def some_order_explains(history, specification):
    answered = [one for one in history if one.end is not None]
    unanswered = [one for one in history if one.end is None]
    return any(
        explains(order, specification)
        for size in range(len(unanswered) + 1)
        for effective in combinations(unanswered, size)
        for order in permutations([*answered, *effective])
    )


def random_history(random):
    history = []
    for number in range(random.randint(1, 6)):
        start = random.randint(0, 9)
        end = None if random.random() < 0.3 else start + random.randint(0, 4)
        if random.random() < 0.55:
            history.append(write(f"C{number}", random.choice("ab"), start, end))
        else:
            history.append(read(f"C{number}", random.choice(("a", "b", "v0")), start, end))
    return history


@pytest.mark.slow
@pytest.mark.parametrize("specification", [REGISTER, QUEUE], ids=["register", "queue"])
@pytest.mark.parametrize("count", [400, pytest.param(20_000, marks=pytest.mark.long_soak)])
def test_it_agrees_with_trying_all_orders(specification, count):
    random, rejected = seeded(count), 0
    for _ in range(count):
        history = random_history(random)
        order, conflict, _ = check(history, specification)
        assert (conflict is None) == some_order_explains(history, specification), history
        if conflict is None:
            assert explains(order, specification)
            assert {one for one in history if one.end is not None} <= set(order)
        else:
            rejected += 1
            assert conflict.possible
            assert conflict.operation.result not in conflict.possible
    assert count / 4 < rejected < count * 3 / 4


@pytest.mark.parametrize(
    ("history", "sentence"),
    [
        (
            [write("C1", "a", 1, 2), write("C1", "b", 3, 4), read("C1", "b", 5, 6),
             read("C2", "a", 7, 8), read("C2", "x", 9, 10)],
            ("C2's read returned a, although it started after C1's write of b had ended. "
             "It had to return b."),
        ),
        (
            [write("C1", "a", 1, None), read("C2", "a", 2, 3), read("C3", "v0", 4, 5)],
            ("C3's read returned v0, although it started after C2's read had returned a. "
             "It had to return a."),
        ),
        (
            [write("C1", "a", 1, 4), read("C2", "b", 2, 3), write("C1", "b", 5, 6)],
            ("C2's read returned b, but no order of the operations gives this result. "
             "It had to return a or v0."),
        ),
    ],
    ids=["stale read", "new-old inversion", "value from the future"],
)  # fmt: skip
def test_it_explains_the_first_answer_that_fits_no_order(history, sentence):
    assert why_not_linearizable(check(history, REGISTER).conflict) == sentence


@pytest.mark.parametrize(
    ("written", "got", "said"),
    [("a", "", "“”"), (1, "1", "“1”"), ("a", "a ", "“a ”"), (None, "no value", "“no value”"),
     (True, "True", "“True”"), ("", None, "no value"), ("a b", "a\nb", "“a\\nb”")],
)  # fmt: skip
def test_different_values_look_different(written, got, said):
    conflict = check([write("C1", written, 1, 2), read("C2", got, 3, 4)], REGISTER).conflict
    first, _, expected = why_not_linearizable(conflict).partition(" It had to return ")
    assert first.startswith(f"C2's read returned {said}, ")
    assert expected not in (".", f"{said}.")


def appends_and_a_stale_read(clients):
    """The history, a specification of a text, and a list with an item for each of its steps."""
    steps = []

    def apply(text, action, letter):
        steps.append(action)
        return (text, text) if action == "read" else (text + letter, None)

    appends = [write(letter.upper(), letter, 0, 1) for letter in "abcdefgh"[:clients]]
    return [*appends, read("A", "", 2, 3)], Specification("", apply), steps


def test_of_many_possible_results_it_names_three():
    history, specification, steps = appends_and_a_stale_read(6)
    _, conflict, steps_of_verdict = check(history, specification)
    assert why_not_linearizable(conflict).endswith(" such as abcdef or abcdfe or abcedf.")
    assert len(steps) < 10 * steps_of_verdict


@pytest.mark.parametrize("one_search_max", [100, 800])
def test_a_verdict_whose_explanation_is_too_costly_comes_without_it(one_search_max, monkeypatch):
    monkeypatch.setattr(service, "STEPS_MAX", 1_500)
    monkeypatch.setattr(service, "_EXPLANATION_STEPS_MAX", one_search_max)
    history, specification, steps = appends_and_a_stale_read(5)
    conflict = check(history, specification).conflict
    assert conflict.operation == history[-1]
    assert why_not_linearizable(conflict).startswith("No order of the operations explains")
    assert len(steps) <= 1_500


def test_a_write_without_an_answer_may_take_effect_late_or_never_but_only_once():
    history = [write("C1", "a", 1, None), write("C1", "b", 2, 3), read("C2", "b", 4, 5)]
    assert check(history).conflict is None
    history.append(read("C2", "a", 6, 7))
    assert check(history).conflict is None
    history += [write("C1", "c", 8, 9), read("C2", "a", 10, 11)]
    assert check(history).conflict.operation == history[-1]


def long_history(random):
    """100 operations of which about four overlap. A third of the writes have no answer."""
    history, value = [], "v0"
    for moment in range(0, 1000, 10):
        start, end = moment - random.randint(1, 35), moment + random.randint(1, 35)
        if random.random() < 0.5:
            history.append(read("C", value, start, end))
        else:
            value = random.choice("abc")
            history.append(write("C", value, start, None if random.random() < 1 / 3 else end))
    return history


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
def test_100_operations_need_few_steps(seed):
    history = long_history(Random(seed))
    accepted = check(history, REGISTER)
    assert accepted.conflict is None
    assert accepted.steps < 6_000
    rejected = check([*history, read("C", "v0", 2000, 2001)], REGISTER)
    assert rejected.conflict.operation.start == 2000
    assert rejected.steps < 12_000


def test_bad_input_and_too_many_steps_are_errors(monkeypatch):
    with pytest.raises(ValueError, match="cannot end before it starts"):
        check([read("C1", "a", 2, 1)])
    with pytest.raises(ValueError, match="'read' and 'write', not 'add'"):
        check([Operation("C1", "add", 1, None, 1, 2)])
    monkeypatch.setattr(service, "STEPS_MAX", 1_000)
    overlapping = [write(f"C{i}", i, 0, 1) for i in range(12)]
    with pytest.raises(ValueError, match="more than 1,000 steps for 13 operations"):
        check([*overlapping, read("C1", "x", 2, 3)])


# --- In runs and searches ---------------------------------------------------------------------


class Write(Message):
    """Store a value."""

    value: str


class Read(Message):
    """Return the value."""


class Result(Message):
    """The answer."""

    value: str | None


class Client(RecordingClient["Copies"]):
    @request("Write", value=("a", "b"))
    def write(self, value):
        self.invoked("write", value)
        self.send("primary", Write(value))

    @request("Read")
    def read(self):
        self.invoked("read")
        self.send(self.protocol.reads, Read())

    @request("End", how=("failed", "gave_up"))
    def end(self, how):
        getattr(self, how)()

    @upon(Result)
    def finish(self, sender, result):
        self.returned(result.value)


class Server(Node["Copies"]):
    value: str = "v0"

    @upon(Write)
    def store(self, sender, write):
        self.value = write.value
        if self.id == "primary":
            self.send("backup", write)
            self.send(sender, Result(None))

    @upon(Read)
    def answer(self, sender, read):
        self.send(sender, Result(self.value))


class Copies(Protocol):
    """The primary confirms a write before the backup has it."""

    title = "Copies"
    roles = (Client, Server)
    messages = (Write, Read, Result)
    faults = faults(Fault.DROP, Fault.DELAY, Fault.CRASH, Fault.PARTITION, Fault.TIMER)
    reads: str = choice("backup", "primary", label="Server for reads")

    def seats(self):
        clients = [Seat(one, Client, one.upper()) for one in ("c1", "c2")]
        return [*clients, *(Seat(one, Server, one.title()) for one in ("primary", "backup"))]

    def tolerates(self):
        return Budget(free=self.faults)

    linearizable = linearizability(REGISTER)
    operations = operations_view(REGISTER)


WRITE, SLOW = "request:c1:write:value=a@0", "delay:primary~backup.Write:9"


def test_only_a_read_that_starts_after_the_write_has_ended_is_stale():
    assert not red(run(Copies, WRITE, SLOW, "request:c2:read@1"))
    stale = run(Copies, WRITE, SLOW, "request:c2:read@2")
    assert red(stale) == {"linearizable": 4}
    assert [number for number, _ in state(stale, "c2")["records"]] == [3, 4]
    assert cells_at(stale) == {"c1": ["write a final broken"], "c2": ["read v0 final broken"]}


def test_a_write_that_was_given_up_may_be_read_and_a_failed_one_may_not():
    unanswered = (WRITE, "drop:primary~c1.Result", "request:c2:read@5")
    for how in ("request:c1:end:how=gave_up@3", "crash:c1@3"):
        one = run(Copies, *unanswered, how)
        assert not red(one)
        assert cells_at(one) == {"c1": ["write a missing"], "c2": ["read a final"]}
    failed = run(Copies, *unanswered, "request:c1:end:how=failed@3")
    assert red(failed) == {"linearizable": 7}
    assert cells_at(failed)["c1"] == ["write a gone"]


def test_an_answer_without_an_operation_is_the_authors_mistake():
    assert len(state(run(Copies, WRITE, "request:c1:end:how=gave_up@5"), "c1")["records"]) == 2
    with pytest.raises(protocols.errors.ProtocolMistake, match="C1 has no running operation"):
        run(Copies, WRITE, "request:c1:end:how=failed@5")


@pytest.mark.parametrize(("reads", "stale"), [("backup", True), ("primary", False)])
def test_searches_know_the_order_of_operations_without_ticks(reads, stale):
    """No message connects the two clients, and the scenario lets both start at tick 0."""
    scenario = run(Copies, WRITE, "request:c2:read@0", query=f"reads={reads}").scenario
    assert protocols.explore(scenario).verdict == ("found" if stale else "none")
    untimed, stream = (
        UntimedCampaign(scenario, [0], Allowance({}, None), scenario.do),
        RandomStream(1),
    )
    assert any(untimed.stretch(stream) for _ in range(200)) == stale


class StoreClient(RecordingClient):
    @request("Write", key=("x", "y"))
    def write(self, key):
        self.invoked("write", (key, "a"))
        self.returned()

    @request("Read the initial value", key=("x", "y"))
    def read(self, key):
        self.invoked("read", (key, None))
        self.returned()


def test_the_manuals_property_checks_each_key_alone():
    manual = (ROOT / "docs" / "protocol-reference.md").read_text("utf-8")
    [code] = re.findall(r'```python\n(@safety\("Each key .*?)```', manual, re.DOTALL)
    names = dict(vars(service))
    exec(code, names)

    class Store(Protocol):
        title, roles, linearizable = "Store", (StoreClient,), names["linearizable"]

        def seats(self):
            return [Seat("c", StoreClient, "C")]

        def tolerates(self):
            return Budget()

    reads = ("request:c:read:key=x@2", "request:c:read:key=y@3")
    assert red(run(Store, "request:c:write:key=y@1", *reads)) == {"linearizable": 3}


@pytest.mark.slow
def test_a_run_with_100_operations_applies_the_specification_rarely():
    """Property and view together check each of the 200 histories once."""
    applied = []

    def counting(*arguments):
        applied.append(arguments)
        return REGISTER.apply(*arguments)

    class Counted(Copies):
        """The same protocol."""

        linearizable = linearizability(Specification("v0", counting))
        operations = operations_view(Specification("v0", counting))

    writes = [f"request:c1:write:value={'ab'[i % 2]}@{4 * i}" for i in range(50)]
    reads = [f"request:c2:read@{4 * i + 1}" for i in range(50)]
    one = run(Counted, *writes, *reads, query="reads=primary")
    assert not red(one)
    assert [len(row) for row in cells_at(one).values()] == [50, 50]
    assert len(applied) < 200 * 100
