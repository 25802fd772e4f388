"""Tasks, goals and named positions: in Python, on the page and in the search."""

import json
from pathlib import Path

import pytest

import protocols
from protocols.frontends.browser.lab_jobs import lines
from protocols.teaching.lessons.reader import read_lesson
from protocols.teaching.lessons.runs import event_count
from protocols.teaching.lessons.tasks import solution_steps, solves
from tests.support.serving import output_of_module

SCRIPTS = Path(__file__).parents[3] / "static/js"
LIVE = "do=request:s1:campaign@2&live=1"
TWINS = "n=4&do=twin:0:2/3@0&do=twin:1:2/3@0"
TWIN_COMMANDER = "do=twin:0:1/2@0"
ATTEMPTS = {  # for each task: queries, and whether they solve it
    "two-generals/?r=3#goal=agreement&with=drop.1": {
        "r=3&do=drop:a~b.Ack": True,
        "r=3&do=drop:b~a.Ack": False,
        "r=2&do=drop:b~a.Ack": False,
    },
    "two-generals/?r=1&k=2#goal=b.decision=hold,agreement&with=drop.2": {
        "r=1&k=2&do=drop:a~b.Attack": False,
        "r=1&k=2&do=drop:a~b.Attack&do=drop:a~b.Attack.2": True,
    },
    "raft/?n=3#goal=s1.role=leader,s1.term=1": {
        "n=3&do=fire:s1.election@5": True,
        "n=3&do=fire:s1.election@5&do=crash:s2@0": False,
        "n=3&do=fire:s1.election@5&do=request:s1:submit:command=a@12": False,
    },
    "byzantine-generals/?n=3&m=0#goal=ic1&with=traitor": {
        f"n=3&m=0&{TWIN_COMMANDER}": False,
    },
    f"byzantine-generals/?n=3&m=0#goal=ic1&with=twin&{TWIN_COMMANDER}": {
        f"n=3&m=0&{TWIN_COMMANDER}": True,
        "n=3&m=0&do=traitor:0:person&do=say:0~1.Order:nothing": False,
    },
    "tendermint/?n=4#goal=agreement&with=twin.2": {
        TWINS: True,
        f"{TWINS}&do=twin:0:3/2@9": True,
    },
    "raft/?n=3#do=crash:s2@30": {"n=3&do=crash:s2@25": True, "n=3&do=crash:s1@30": False},
    "two-generals/?r=4#set=r=1": {"r=1": True, "r=2": False},
    "two-generals/?r=1&seed=7&loss=0.3#goal=agreement=holds&set=k=5": {
        "r=1&seed=7&loss=0.3&k=5": True,
        "r=1&seed=7&k=5": False,
    },
    "two-generals/?r=1&do=drop:a~b.Attack#goal=agreement=holds&set=k=5": {
        "r=1&k=2&do=drop:a~b.Attack": True,
        "r=1&k=2": False,
    },
    f"raft-kv/?{LIVE}&until=80#goal=disruption&do=cut:s1/s3@10": {
        f"{LIVE}&until=80&do=cut:s1/s3@10": True,
        f"{LIVE}&until=140&do=cut:s1/s3@100": True,
        f"{LIVE}&until=140": False,
        f"{LIVE}&until=60&do=cut:s1/s3@10": False,
    },
}


def task_of(link):
    return read_lesson(f"# T\n## S\n[Do it](/{link})")["lesson"]["steps"][0]["task"]


def finished(link):
    return protocols.Run(protocols.parse(link)).finish()


def on_the_page(module, function, cases):
    """What a JavaScript function, which sees the module as `page`, returns for each case."""
    script = f"""import * as page from "{(SCRIPTS / module).as_uri()}";
        console.log(JSON.stringify({json.dumps(cases)}.map({function})));"""
    return json.loads(output_of_module(script))


@pytest.mark.slow
def test_the_server_and_the_page_accept_the_same_solutions():
    cases, expected = [], []
    for link, attempts in ATTEMPTS.items():
        for query, is_solution in attempts.items():
            task, run = task_of(link), finished(f"{link.partition('?')[0]}?{query}")
            assert solves(task, run.scenario, run.report()) == is_solution, (link, query)
            cases.append((task, run.scenario.text, run.report()))
            expected.append(is_solution)
    solved = "(one) => page.taskResult(...one).solved"
    assert on_the_page("challenges/check-task.js", solved, cases) == expected


def test_the_solution_in_a_live_run_stops_where_the_goal_is_reached():
    task = task_of(f"raft-kv/?{LIVE}&until=80#goal=disruption&do=cut:s1/s3@10")
    moment = solution_steps(task["link"])[-1]["moment"]
    run = finished(moment["scenario"])
    roles = ((one.at, dict(one.state).get("role")) for one in run.events if one.node == "s1")
    stepped_down = next(at for at, role in roles if role == "follower" and at > 10)
    assert run.events[moment["count"] - 1].at == stepped_down
    assert count_on_the_page(task, run) == moment["count"]


def count_on_the_page(task, run):
    events = [{"at": one.at, "kind": one.kind} for one in run.events]
    cases = [(task["goal"], run.report(), events, run.scenario.live)]
    return on_the_page("challenges/goal.js", "(one) => page.goalCount(...one)", cases)[0]


@pytest.mark.parametrize("goal", ["agreement", "p2.decision=y"])
def test_a_solution_plays_past_the_violation_of_another_property(goal):
    start = "paxos/?mutation=skips-phase-1&do=request:p1:propose:value=x@0"
    task = task_of(f"{start}#goal={goal}&do=request:p2:propose:value=y@5")
    moment = solution_steps(task["link"])[-1]["moment"]
    run = finished(moment["scenario"])
    assert "a3~p2.Accepted" in [one.message for one in run.events[: moment["count"] or 0]]
    assert count_on_the_page(task, run) == moment["count"]


@pytest.mark.parametrize("link", ATTEMPTS)
def test_only_the_last_step_of_a_solution_solves_the_task(link):
    task = task_of(link)
    runs = [finished(step["moment"]["scenario"]) for step in solution_steps(task["link"])]
    *earlier, last = [solves(task, run.scenario, run.report()) for run in runs]
    assert last and not any(earlier)


@pytest.mark.parametrize(("node", "role"), [("s1", "leader"), ("s2", "follower")])
def test_the_lab_finds_a_state_that_lasts_and_changes_no_other_run(node, role):
    digest = finished("raft/?n=3").digest()
    asked = {"scenario": "raft/?n=3", "property": f"{node}.role={role}", "faults": {}, "fair": True}
    found = list(lines({"find": asked}))[-1]["finding"]["found"]
    assert finished(found["scenario"]).report()["nodes"][node]["state"]["role"] == role
    assert "election timeout" in found["told"][0]["text"]
    assert finished("raft/?n=3").digest() == digest


def test_the_server_and_the_page_open_at_the_same_message():
    run = finished("two-generals/?r=3&do=drop:a~b.Ack")
    names = ["b~a.Ack", "b~a.Ack:arrived", "a~b.Ack:arrived"]
    counts = [event_count(run, name) for name in names]
    kinds = [run.events[count - 1].kind for count in counts]
    assert kinds == ["message-sent", "message-delivered", "message-dropped"]
    events = [event.as_dict() for event in run.events]
    cases = [(f"#e={name}", events) for name in (*names, "a~b.None", "")]
    count = "([fragment, events]) => page.countToShow(page.readFragment(fragment).wanted, events)"
    *shown, unknown, usual = on_the_page("player/opening-position.js", count, cases)
    assert shown == counts and unknown == usual
