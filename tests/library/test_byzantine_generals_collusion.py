"""The button “Make the traitors collude” of the Byzantine generals."""

from itertools import combinations

import pytest

from protocols import Run, parse


def last_situation(settings: str, changes: list[str]) -> dict:
    link = f"byzantine-generals/?{settings}" + "".join(f"&do={one}" for one in changes)
    run = Run(parse(link)).finish()
    return run.situation_at(len(run.events) - 1)


@pytest.mark.soak
@pytest.mark.usefixtures("only_situations")
@pytest.mark.parametrize("order", ["attack", "retreat"])
@pytest.mark.parametrize(("n", "count"), [(4, 2), (5, 2), (5, 3), (6, 3)])
def test_traitors_who_collude_break_the_run(n, count, order):
    settings = f"n={n}&m=1&order={order}&net=3&live=1&until=40"
    for traitors in combinations(range(n), count):
        harmless = last_situation(settings, [f"traitor:{one}:person" for one in traitors])
        assert "collusion" in harmless or 0 not in traitors
        if lies := harmless.get("collusion"):
            broken = last_situation(settings, lies)
            assert (broken["word"], "collusion" in broken) == ("Broken", False), traitors
            assert [int(one.split(":")[1]) for one in lies[:count]] == list(traitors)


@pytest.mark.parametrize(
    ("settings", "traitors"), [("n=4&m=1", "0"), ("n=7&m=1", "23"), ("n=7&m=2", "03")]
)
def test_traitors_who_cannot_do_harm_get_no_button(settings, traitors):
    changes = [f"traitor:{one}:mislead" for one in traitors]
    assert "collusion" not in last_situation(settings, changes)
