"""Free play, the button for the usual request, the traitor switch, countdowns, preset groups."""

import pytest

import protocols
from protocols import Run, loader
from protocols.kernel.authoring.free_play import usual_requests_of
from protocols.kernel.authoring.message import lies
from protocols.kernel.common.errors import ProtocolMistake
from protocols.story.readers.request_button import request_button
from tests.support.library.optional_parts import has_part
from tests.support.library.preset_runs import annotated, preset_run
from tests.support.library.progress import progress_of
from tests.support.protocol_facts import facts_of
from tests.support.variants import sampled

SLUGS = protocols.catalogue()
OWN = """
from protocols.kernel import *

class Peer(Node):
    @request("Set…", value=("x", "y"))
    def put(self, value):
        self.set_chance("luck", 2)

    @timeout("luck", countdown=True)
    def win(self):
        pass

class Own(Protocol):
    title, roles, faults = "Own", (Peer,), faults(Fault.CRASH)
    presets = (Preset("crash", "Crash", "do=crash:b@1&do=request:a:put:value=x@0", ""),)

    def seats(self):
        return [Seat("a", Peer, "A"), Seat("b", Peer, "B")]

"""


def play(slug, until, *interventions):
    scenario = protocols.parse(protocols.describe(slug)["free_play"])._replace(until=until)
    for one in interventions:
        scenario = scenario.add(one)
    return Run(scenario).finish()


def beside(run, key):
    annotated(run)
    return [run.beside(n)[key] for n in range(len(run.events)) if key in run.beside(n)]


def unmet(run):
    rows = run.report()["properties"]
    return [row["reason"] for row in rows if row["type"] != "witness" and row["status"] != "holds"]


@pytest.fixture
def own():
    yield lambda more: loader.use_source("own.py", {"own.py": OWN + more})
    loader.forget_source()


@pytest.mark.parametrize("slug", SLUGS)
def test_free_play_starts_early_and_works_without_faults(slug):
    is_declared = has_part(slug, "free play")
    run = play(slug, 100 if is_declared else protocols.get(slug).horizon)
    report = run.report()
    first_tick = next(event.at for event in run.events if event.kind == "message-sent")
    assert first_tick <= 6 or not is_declared
    assert report["budget"]["inside"] or run.scenario.protocol.budget().nothing
    assert report["budget"]["used"] == {"nodes": 0}
    assert report["ineffective"] == unmet(run) == []
    assert run.scenario.live


def declares_button(slug):
    protocol = protocols.parse(protocols.describe(slug)["free_play"]).protocol
    is_declared = has_part(slug, "free play") or usual_requests_of(type(protocol))
    return is_declared and request_button(protocol) is not None


@pytest.mark.usefixtures("only_situations")
@pytest.mark.parametrize("slug", sampled(list(filter(declares_button, SLUGS))))
def test_the_button_can_be_pressed_ten_times(slug):
    run = play(slug, 20)
    for press in range(10):
        for _ in range(4):
            if beside(run, "button")[-1]["why_not"]:  # the last request may still be served
                run = run.branch(run.scenario._replace(until=run.scenario.until + 15))[0].finish()
        tick, button = run.scenario.until + 1, beside(run, "button")[-1]
        if press and button["why_not"] and not progress_of(slug).takes_requests:
            break
        assert not button["why_not"]
        pressed = run.scenario._replace(until=tick + 15).add(f"{button['do'][0]}@{tick}")
        run = run.branch(pressed)[0].finish()
        made = next(e for e in run.events if e.at == tick and e.kind == "request-made")
        assert made.state or any(event.cause == made.name for event in run.events)
    assert unmet(Run(run.scenario._replace(until=tick + 80)).finish()) == []


@pytest.mark.parametrize("slug", [s for s in SLUGS if protocols.get(s).strategies()])
def test_the_default_strategy_lies_at_every_node_that_can(slug):
    strategy = protocols.describe(slug)["default_strategy"]
    sends = [event for event in play(slug, 30).events if event.kind == "message-sent"]
    able = {event.node for event in sends if lies(event.body, event.node)}
    assert able
    for node in able:
        events = play(slug, 30, f"traitor:{node}:{strategy}").events
        assert any(event.honest and event.kind == "message-sent" for event in events), node


@pytest.mark.parametrize("slug", SLUGS)
def test_the_group_of_a_preset_is_that_of_its_run(slug):
    for preset in protocols.describe(slug)["presets"]:
        if "mutation=" in preset["query"]:
            assert preset["group"] == "bug"
            continue
        run = preset_run(slug, preset["name"])
        report = run.report()
        left_to_user = preset["name"] in facts_of(slug).left_to_user
        choices = ("request:", "choose:", "fire:")
        disturbed = any(not one.startswith(choices) for one in preset["do"])
        faults = any(count for kind, count in report["budget"]["used"].items() if kind != "timer")
        group = "tolerated" if disturbed or faults else "normal"
        fails = report["result"]["broken"] or unmet(run)
        if not report["budget"]["inside"] or (fails and not left_to_user):
            group = "beyond"
        assert preset["group"] == group, preset["name"]


@pytest.mark.slow
def test_raft_commands_go_to_the_leader_from_a_to_z_and_again():
    assert beside(play("raft", 3), "button") == [
        {"label": "Send a command", "do": [], "why_not": "There is no leader."}
    ]
    clicks = []
    for tick in (20, 21, 22):
        button = beside(play("raft", tick, *clicks), "button")[-1]
        clicks += [f"{one}@{tick}" for one in button["do"]]
    assert "".join(one[-4] for one in clicks) == "abcdefghijklmnopqrstuvwxyzabcd"
    nodes = play("raft", 40, *clicks).report()["nodes"].values()
    assert {(one["state"]["term"], one["state"]["commit"]) for one in nodes} == {(1, 30)}


@pytest.mark.slow
@pytest.mark.parametrize("faults", [(), ("traitor:0:equivocate@60",), ("crash:0@60",)])
def test_pbft_executes_operations_that_were_requested_while_the_client_was_busy(faults):
    run = play("pbft", 900, *faults, *(f"request:client:submit@{tick}" for tick in range(27)))
    assert list(run.report()["nodes"]["1"]["state"]["executed"])[-3:] == ["z", "a2", "b2"]
    assert unmet(run) == []


def test_the_button_says_that_its_recipient_is_down():
    assert beside(play("pbft", 9, "crash:client@7"), "button")[-1]["why_not"] == "Client is down."


def test_a_countdown_does_not_reveal_a_scripted_firing():
    run = play("raft", 1)
    dues = [dict(event.more)["due"] for event in run.events if event.kind == "timer-set"]
    expected = [{"deadline": due, "longest": 2 * run.scenario.values["t"]} for due in dues]
    assert beside(play("raft", 1, "fire:s1.election@2"), "countdown") == expected != []


def test_an_own_protocol_needs_no_declaration_and_keeps_its_names(own):
    run = play(own("    free_play: bool = switch(True)\n    usual_request = 1"), 9)
    assert list(map(str, run.scenario.do)) == ["request:a:put:value=x@0"]
    button = beside(run, "button")[-1]
    assert (button["label"], button["title"]) == ("Set", "Set (B)")
    assert button["do"][0] == "request:b:put:value=y"
    assert beside(run, "countdown") == []


@pytest.mark.parametrize(
    ("line", "sentence"),
    [
        ('play = FreePlay("n=3")', "The query of free play is not a scenario"),
        ('play, faults = FreePlay(strategy="x"), {Fault.TRAITOR}', "no strategy “x”"),
        ('to = usual_request("get", "Get")(lambda self, view: [])', "“get”. Known: put"),
        ('to = usual_request("put", "Set", n=())(lambda self, view: [])', "no argument “n”"),
        ('to = usual_request("put", "Set")(lambda self: [])', "must take the view"),
        ("to = usual_request(1, 2)", "needs a request's name and a label"),
        ('presets = (Preset("a", "A", "", "", group="x"),)', "no group “x”"),
    ],
)
def test_a_wrong_declaration_is_explained(own, line, sentence):
    with pytest.raises(ProtocolMistake, match=sentence):
        own(f"    {line}")


def test_the_switch_makes_the_commander_send_different_orders():
    slug = "byzantine-generals"
    traitor = f"traitor:0:{protocols.describe(slug)['default_strategy']}"
    sends = [one for one in play(slug, 30, traitor).events if one.kind == "message-sent"]
    assert {one.body.value for one in sends if one.node == "0"} == {"attack", "retreat"}


@pytest.mark.parametrize("pair", ["12", "13", "23"])
def test_the_switch_on_two_lieutenants_makes_the_third_disobey(pair):
    slug = "byzantine-generals"
    strategy = protocols.describe(slug)["default_strategy"]
    run = play(slug, 30, *(f"traitor:{node}:{strategy}" for node in pair))
    assert run.report()["result"]["broken"]


@pytest.mark.parametrize(("traitor", "view"), [("0", 1), ("2", 0)])
def test_the_switch_in_pbft_lies_without_operations_that_nobody_requested(traitor, view):
    strategy = protocols.describe("pbft")["default_strategy"]
    run = play("pbft", 60, f"traitor:{traitor}:{strategy}")
    bodies = [one.body for one in run.events if one.kind == "message-sent"]
    assert {body.op for body in bodies if hasattr(body, "op")} == {"a"}
    assert {body.view for body in bodies if body.kind == "Reply"} == {view}
    assert not run.report()["result"]["broken"]
