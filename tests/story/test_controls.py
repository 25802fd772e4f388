"""Further buttons, requests that would be ignored, and what the traitor switch is told."""

import pytest

import protocols
from protocols import Run, loader
from protocols.story.report.protocol_json import header
from tests.support.library.player import Player

OWN = '''
from protocols.kernel import *

class Say(Message):
    word: str = among("yes", "no")

class Shelf(Node):
    items: set[str] = set()
    visits: int = 0

    @started
    def start(self):
        self.broadcast(Say("yes"))

    @request("Add …", item=("x", "y"))
    def add(self, item):
        print("adding")
        if item in self.items:
            self.narrate(f"{self.title} already has {item}.")
        self.items.add(item)

    @request("Remove", item=("x", "y"))
    def remove(self, item):
        """{self} removes {item}."""
        self.items.discard(item)

    @request("Visit")
    def visit(self):
        self.visits += 1

    @request("Think")
    def think(self):
        """{self} does some local work."""

    @request("Fail")
    def fail(self):
        raise ValueError(self.items)

    @request("Toss")
    def toss(self):
        self.choose("coin", (self.visits, 7))

@strategy
def doubt(lie):
    """Says 0.5 times as much. It drops the rest."""

class Own(Protocol):
    title, roles, messages, faults = "Own", (Shelf,), (Say,), faults(Fault.CRASH, Fault.TRAITOR)
    own_strategies = (doubt,)

    def seats(self):
        return [Seat(name.lower(), Shelf, name) for name in "ABC"]

    def tolerates(self):
        return Budget()

'''
BUTTONS = """
    main = usual_request("visit", "Visit")(lambda self, view: "a")
    second = usual_request("add", "Add")(lambda self, view: "a")
    third = usual_request("remove", "Remove {item}")(lambda self, view: ["b", "a"])
    fourth = usual_request("think", "Think")(lambda self, view: "a")
"""


@pytest.fixture
def own():
    yield lambda more="", text=OWN: loader.use_source("own.py", {"own.py": text + more})
    loader.forget_source()


def ignored(player, node):
    run = player.run
    besides = [run.beside(n) for n, event in enumerate(run.events) if event.node == node]
    return [one["ignored"] for one in besides if "ignored" in one][-1]


def test_a_request_is_ignored_if_no_choice_changes_anything(own):
    player = Player(own())
    nothing = {"why_not": "A would ignore this request now.", "instead": {}}
    assert ignored(player, "a") == {"remove": nothing}
    player.do("request:a:add:item=y")
    assert ignored(player, "a") == {"remove": {"why_not": "", "instead": {"item": "y"}}}
    player.do("request:a:add:item=x")
    assert ignored(player, "a") == {"add": {"why_not": "A already has x.", "instead": {}}}


def test_a_trial_prints_nothing_and_the_run_still_does(own, capsys):
    player = Player(own())
    ignored(player, "a")
    assert capsys.readouterr() == ("", "")
    ignored(player.do("request:a:add:item=x"), "a")
    assert capsys.readouterr() == ("adding\n", "")


def test_a_handler_is_tried_again_only_when_a_field_that_it_read_has_changed(own):
    counting = OWN.replace('print("adding")', "TRIED.append(self.id)") + "TRIED = []\n"
    slug = own(text=counting)
    tried = protocols.get(slug).seats.__globals__["TRIED"]
    visits = "".join(f"&do=request:a:visit@{tick}" for tick in range(1, 9))
    run = Run(protocols.parse(f"{slug}/?live=1&until=9{visits}")).finish()
    tried.clear()
    run.beside(len(run.events) - 1)
    assert tried == ["a", "b", "c"]


def test_raft_offers_commands_only_at_the_leader():
    player = Player("raft").wait(20)
    leader = player.latest("button")["do"][0].split(":")[1]
    for node in player.scenario.protocol.places:
        assert ("submit" in ignored(player, node)) == (node != leader)


def test_two_further_buttons_skip_what_would_be_ignored(own):
    player = Player(own(BUTTONS))

    def offered():
        return [one["do"] or one["why_not"] for one in player.latest("further_buttons")]

    assert player.latest("button")["do"] == ["request:a:visit"]
    assert offered() == [["request:a:add:item=x"], "A would ignore this request now."]
    player.do("request:a:add:item=y")
    assert offered() == [["request:a:add:item=x"], ["request:a:remove:item=y"]]
    remove = player.latest("further_buttons")[1]
    assert (remove["label"], remove["title"]) == ("Remove y", "Remove y at A")
    player.do("crash:a")
    assert offered() == ["A is down.", "B would ignore this request now."]
    assert player.latest("further_buttons")[1]["label"] == "Remove"


def test_labels_of_requests_and_strategies(own):
    described = protocols.describe(own())
    assert described["roles"][0]["requests"][0]["label"] == "Add"
    titles = {one["name"]: one["title"] for one in described["strategies"]}
    assert titles["doubt"] == "Says 0.5 times as much"
    assert titles["split"] == "Tells half of the nodes another value"


def test_the_switch_makes_a_sender_of_an_own_protocol_two_faced(own):
    slug = own()
    traitor = f"traitor:a:{protocols.describe(slug)['default_strategy']}"
    events = Player(slug).add(traitor).run.events
    assert {e.body.word for e in events if e.kind == "message-sent" and e.node == "a"} == {
        "yes",
        "no",
    }


def test_a_traitor_starts_now_where_the_protocol_keeps_going(own):
    no_button = "    play = FreePlay(button=False)"
    beat = '\n    @timeout("beat")\n    def beat(self):\n        self.set_timer("beat", 5)\n'
    ticking = OWN.replace('self.broadcast(Say("yes"))\n', f"self.beat()\n{beat}")
    assert protocols.describe(own())["traitor_starts"] == "now"
    assert protocols.describe(own(no_button))["traitor_starts"] == "start"
    assert protocols.describe(own(no_button, ticking))["traitor_starts"] == "now"


def test_ben_or_is_set_up_for_crashes_or_for_lies():
    assert header(protocols.parse("ben-or/?"))["only_crashes"]
    assert "only_crashes" not in header(protocols.parse("ben-or/?n=6&against=lies"))
