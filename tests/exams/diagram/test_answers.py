"""The clocks, concurrency and cuts of a drawn diagram."""

from itertools import combinations

import pytest

import protocols
from tests.support.diagrams import IDS, answer_to, figure_at, random_sketch
from tests.support.seeds import seeded

SEEDS = range(60)


def link(*changes: str, settings: str = "n=3") -> str:
    return f"diagram/?{settings}" + "".join(f"&do={one}" for one in changes)


def sketch_of(seed: int):
    random = seeded(seed)
    return random_sketch(random, random.randint(2, 4), random.randint(1, 7)), random


def test_question_1_the_last_receipt_has_lamport_8_and_vector_4_3_3():
    """A writes to B and C, B writes to C, C answers A after both, and A writes to B again."""
    sends = ("a:send:to=b@1", "a:send:to=c@2", "b:send:to=c@3", "c:send:to=a@5", "a:send:to=b@7")
    last = figure_at(link(*(f"request:{one}" for one in sends)))["events"][-1]
    assert (last["kind"], last["lamport"], last["vector"]) == ("receipt", "8", "(4, 3, 3)")


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_clocks_and_concurrency_agree_with_their_definitions(seed):
    sketch, random = sketch_of(seed)
    chosen, past = random.choice(sketch.events), sketch.past
    selection = f"&select={IDS[chosen[0]]}{sketch.at(chosen[0]).index(chosen) + 1}"
    figure = figure_at(sketch.link(selection))
    shown = {(one["process"], one["row"]): one for one in figure["events"]}
    assert shown.keys() == set(sketch.events)
    for event, one in shown.items():
        known = [process for process, _ in (*past[event], event)]
        assert one["vector"] == str(tuple(map(known.count, range(sketch.processes))))
        assert one["lamport"] == str(sketch.longest_chain(event))
        orders = {"selected": event == chosen, "before": event in past[chosen]}
        orders |= {"after": chosen in past[event], "concurrent": True}
        assert one["order"] == next(order for order, holds in orders.items() if holds)
    pairs = [(a, b) for a, b in combinations(shown, 2) if a not in past[b] and b not in past[a]]
    assert answer_to(figure, "How many pairs")["answer"].startswith(f"{len(pairs)} of ")

    consistent = list(filter(sketch.is_consistent, sketch.cuts()))
    including = [cut for cut in consistent if chosen in sketch.included(cut)]
    ending = [cut for cut in including if sketch.at(chosen[0])[cut[chosen[0]] - 1] == chosen]
    assert answer_to(figure, "How many cuts")["answer"] == f"{len(consistent)}."
    with_event = answer_to(figure, "How many consistent cuts include")
    assert with_event["answer"] == f"{len(including)}."
    assert with_event["reasons"][0].startswith(f"In {len(ending)} of these")


@pytest.mark.slow
@pytest.mark.parametrize("seed", SEEDS)
def test_verdict_messages_in_transit_and_repair_agree_with_their_definitions(seed):
    sketch, random = sketch_of(seed)
    for cut in random.choices(sketch.cuts(), k=4):
        figure, included = (
            figure_at(sketch.link(f"&cut={'-'.join(map(str, cut))}")),
            sketch.included(cut),
        )
        is_consistent = sketch.is_consistent(cut)
        assert answer_to(figure, "Is the cut")["answer"] == ("Yes." if is_consistent else "No.")
        assert figure["headline"]["word"] == ("" if is_consistent else "Inconsistent")
        moving = [one for one in sketch.messages if one[0] in included and one[1:] not in included]
        assert [one["crossing"] for one in figure["messages"]].count("in transit") == len(moving)
        above = {(p, tick) for p, tick in sketch.events if tick < figure["cut_rows"][p]}
        assert above == included
        larger = (one for one in sketch.cuts() if sketch.included(one) >= included)
        smallest = min(filter(sketch.is_consistent, larger), key=sum)
        assert tuple((figure["repair"] or figure)["cut"]) == smallest


def test_events_of_one_tick_get_rows_of_their_own_with_the_receipts_first():
    sends = ("a:send:to=c@1", "b:send:to=c@1", "c:send:to=a@2")
    events = figure_at(link(*(f"request:{one}" for one in sends)))["events"][2:]
    rows = [(one["kind"], one["row"]) for one in events]
    assert rows == [("receipt", 2), ("receipt", 3), ("send", 4), ("receipt", 5)]


def test_very_late_ticks_leave_no_empty_rows():
    figure = figure_at(link("request:a:local@0", "request:b:local@900000"))
    assert [one["row"] for one in figure["events"]] == [1, 1]


def test_an_arrow_bends_around_an_event_that_it_would_cross():
    message = ("request:a:send:to=c@1", "deliver:a~c.Note@3")
    assert figure_at(link(*message))["messages"][0]["bend"] == 0
    assert figure_at(link(*message, "request:b:local@2"))["messages"][0]["bend"] != 0


@pytest.mark.parametrize(("order", "processes"), [("time", [1, 0]), ("process", [0, 1])])
def test_letters_go_by_time_or_by_process(order, processes):
    figure = figure_at(link("request:b:local@1", "request:a:local@2", settings=f"letters={order}"))
    assert [(one["letter"], one["process"]) for one in figure["events"]] == [
        ("a", processes[0]),
        ("b", processes[1]),
    ]


def test_the_cuts_of_independent_processes_are_counted_without_listing_them():
    events = (f"request:{node}:local@{tick}" for node in IDS for tick in range(1, 25))
    figure = figure_at(link(*events, settings="n=8"))
    assert answer_to(figure, "How many cuts")["answer"] == f"{25**8:,}."
    assert len({one["letter"] for one in figure["events"]}) == 8 * 24


def test_a_count_that_takes_too_many_steps_is_refused():
    pairs = list(zip("abcd", "efgh", strict=True))
    sends = (f"request:{a}:send:to={b}@{2 * tick}" for a, b in pairs for tick in range(1, 21))
    answer = answer_to(figure_at(link(*sends, settings="n=8")), "How many cuts")
    assert answer["answer"] == "Not counted."
    assert "20,000 steps" in answer["reasons"][0]


def test_a_cut_or_a_selection_beyond_the_events_is_reduced_to_them():
    figure = figure_at(link("request:a:local@1", settings="cut=5-5-0&select=b4"))
    assert (figure["cut"], figure["events"][0]["order"]) == ([1, 0, 0], "")


@pytest.mark.parametrize(
    "setting", ["cut=1-1", "cut=1-1-x", "cut=01-1-1", "cut=1-1-٣", "select=d1", "select=a0", "n=9"]
)
def test_a_wrong_setting_is_refused_with_what_is_allowed(setting):
    with pytest.raises(protocols.Refused) as refusal:
        protocols.parse(f"diagram/?{setting}")
    assert setting in refusal.value.sentence
    assert refusal.value.hint


def test_it_is_no_protocol_of_the_catalogue():
    assert "diagram" not in protocols.catalogue()
