"""What a named lie can send, when it applies, and how a run with a liar is judged and told."""

import pytest

import protocols
from protocols import Run, errors, pictures
from protocols.kernel.common.errors import ProtocolMistake

SOURCE = '''"""A boss gives orders."""
from protocols.kernel import *

class Order(Message, label="Order {word}"):
    """The boss gives an order."""
    word: str
    seal: str = signed()

class Stop(Message):
    """The boss calls everything off."""

class Done(Message):
    """A clerk confirms."""

class Boss(Node):
    word: str = ""
    is_angry: bool = False

    @request("Give an order")
    def order(self):
        self.word = "go"
        self.broadcast(Order("go", "boss"))

    @request("Get angry")
    def anger(self):
        self.is_angry = True

class Clerk(Node):
    word: str = ""

    @upon(Order)
    def obey(self, sender, order):
        self.word = order.word
        self.send(sender, Done())

class Office(Protocol):
    title = "Office"
    roles = (Boss, Clerk)
    messages = (Order, Stop, Done)
    faults = faults(Fault.DROP, Fault.DUPLICATE, Fault.CRASH, EXTRA)

    def seats(self):
        return [Seat("b", Boss, "B"), *(Seat(f"c{i}", Clerk, f"C{i}") for i in (1, 2, 3))]

    @safety("All nodes have the same word")
    def agreement(self, view):
        first, *others = [one for one in view.honest(Node) if one.word] or [None]
        for one in others:
            if one.word != first.word:
                return f"{first.title} has {first.word}, but {one.title} has {one.word}."

    @lie_of(Boss, Order, when=lambda me: not me.is_angry, OPTIONS)
    def calm(lie):
        """Tells some clerks to wait."""
        return RESULT

    @lie_of(Boss, Order, when=lambda me: me.is_angry)
    def angry(lie):
        """Tells all clerks to run."""
        return lie.message.but(word="run")
'''
HALF = 'lie.message.but(word="wait") if lie.deceives else lie.message'
ORDER, TRAITOR = "request:b:order@5", "traitor:b:calm"


@pytest.fixture
def office():
    def run(*do, result=HALF, options="", extra="", query=""):
        source = SOURCE.replace("RESULT", result).replace("OPTIONS", options)
        protocols.use_source("office.py", {"office.py": source.replace("EXTRA", extra)})
        return Run(protocols.parse("&do=".join([f"office/?seed=1{query}", *do]))).finish()

    yield run
    protocols.forget_source()


def sends(run):
    """Each message of the boss: its name, its word, and whether it is a lie."""
    own = (
        e for e in run.events if e.node == "b" and e.kind in ("message-sent", "message-withheld")
    )
    return [(e.message, e.body and getattr(e.body, "word", ""), bool(e.honest)) for e in own]


def annotations(run, key):
    return [news[key] for news in map(run.beside, range(len(run.events))) if key in news]


def sentence_about(run, name):
    return next(run.tell(n) for n, event in enumerate(run.events) if event.message == name)


def test_a_lie_changes_fields_for_every_second_receiver(office):
    run = office(ORDER, TRAITOR)
    assert sends(run) == [
        ("b~c1.Order", "wait", True), ("b~c2.Order", "go", False), ("b~c3.Order", "wait", True),
    ]  # fmt: skip
    assert annotations(run, "honest_label") == ["Order go"] * 2
    assert not run.report()["budget"]["inside"]


def test_a_lie_withholds(office):
    run = office(ORDER, TRAITOR, result="None if lie.to == 'c1' else lie.message")
    assert sends(run)[0] == ("b~c1.Order", None, True)
    assert run.report()["counts"]["by_kind"] == {"Done": 2, "Order": 2}


def test_a_message_of_another_kind_is_named_after_that_kind(office):
    run = office(ORDER, TRAITOR, "drop:b~c3.Stop", result="Stop() if lie.deceives else lie.message")
    assert [name for name, *_ in sends(run)] == ["b~c1.Stop", "b~c2.Order", "b~c3.Stop"]
    lie = next(event.as_dict() for event in run.events if event.honest)
    assert (lie["replaces"], lie["honest"]["word"], lie["lie"]) == ("b~c1.Order", "go", "calm")
    assert sentence_about(run, "b~c1.Stop") == "B lies to C1: “Stop” instead of “Order go”."
    assert run.report()["counts"]["by_kind"] == {"Done": 1, "Order": 1, "Stop": 2}
    assert run.report()["ineffective"] == []


FURTHER = "[(lie.to, lie.message), ('c3', lie.message)] if lie.to == 'c1' else lie.message"


def test_a_further_message_is_a_lie_although_it_equals_the_honest_one(office):
    run = office(ORDER, TRAITOR, result=FURTHER)
    assert sends(run)[:2] == [("b~c1.Order", "go", False), ("b~c3.Order", "go", True)]
    assert sends(run)[-1] == ("b~c3.Order.2", "go", False)
    assert sentence_about(run, "b~c3.Order").endswith("which an honest node would not send.")


def test_a_crash_after_one_of_its_messages_ends_the_lie(office):
    run = office(ORDER, TRAITOR, "crash:b@b~c1.Order", result=FURTHER)
    assert sends(run) == [("b~c1.Order", "go", False)]


@pytest.mark.parametrize("result", [HALF, "Stop()", FURTHER])
def test_pictures_draw_every_kind_of_lie(office, result):
    run = office(ORDER, TRAITOR, result=result)
    assert 'stroke-dasharray="7 3"' in pictures.svg(run)
    instead = next(filter(None, (run.beside(n).get("instead") for n in range(len(run.events)))))
    assert instead in pictures.svg(run) and f"({instead})" in pictures.text(run, width=200)
    assert f", lie: {instead}" in pictures.mermaid(run)


def test_the_lie_follows_the_status_and_ends_with_the_strategy_person(office):
    later = ("request:b:anger@8", "request:b:order@10", "traitor:b:person@12", "request:b:order@15")
    run = office(ORDER, TRAITOR, *later)
    assert [word for name, word, _ in sends(run) if "c1" in name] == ["wait", "run", "go"]
    assert annotations(run, "fitting_lie") == ["calm", "angry", "angry"]


def test_a_lie_knows_how_often_it_has_been_told(office):
    once = "lie.message if lie.repetition else lie.message.but(word='wait')"
    run = office(ORDER, TRAITOR, "request:b:order@10", result=once)
    assert [word for name, word, _ in sends(run) if "c1" in name] == ["wait", "go"]


def test_one_message_lies_alone_whoever_receives_it(office):
    assert annotations(office(ORDER), "could_lie") == ["calm"] * 3
    run = office(ORDER, "traitor:b:person@5", "say:b~c2.Order:calm")
    assert [word for _, word, _ in sends(run)] == ["go", "wait", "go"]
    assert protocols.parse(run.scenario.text) == run.scenario


def test_a_branch_without_a_single_lie_of_another_kind_begins_before_it(office):
    many = (f"request:b:order@{tick}" for tick in range(10, 400, 3))
    run = office(ORDER, *many, "traitor:b:person", "say:b~c1.Order:calm", result="Stop()")
    honest = run.scenario.remove("say:b~c1.Order:calm")
    assert run.branch(honest)[0].finish().events == Run(honest).finish().events


def test_a_violation_names_honest_nodes_where_they_suffice(office):
    def reason(run):
        return run.report()["properties"][0]["reason"]

    assert reason(office(ORDER, TRAITOR)) == "C1 has wait, but C2 has go."
    assert reason(office(ORDER, TRAITOR, "request:b:anger@1")) == "B has go, but C1 has run."


def test_a_protocol_that_expects_traitors_leaves_the_liar_out(office):
    run = office(ORDER, TRAITOR, "request:b:anger@1", extra="Fault.TRAITOR")
    assert [word for _, word, _ in sends(run)] == ["run"] * 3
    assert run.report()["properties"][0]["status"] == "holds"


def test_free_play_gets_the_requests_that_the_lie_needs(office):
    def presses(options):
        run = office("traitor:b:calm@3", options=options, query="&live=1&until=9")
        [[found]] = annotations(run, "presses")
        return found["do"], found["always"], found["note"]

    assert presses("") == (["request:b:order@4"], False, "Parley pressed “Give an order” for you.")
    assert presses("needs=('order', 'request:b:anger@2', 'order@5')") == (
        ["request:b:order@4", "request:b:anger@6", "request:b:order@9"],
        True,
        "Parley pressed “Give an order” twice and “Get angry” for you.",
    )
    with pytest.raises(ProtocolMistake, match="“anger” has no button"):
        presses("needs=('anger',)")


@pytest.mark.parametrize(
    ("do", "said"),
    [
        ("traitor:b:flip", "B has no lie “flip”. Allowed: calm, angry."),
        ("traitor:c1:calm", "It has none. Allowed: calm for b in Order; angry for b in Order."),
        ("traitor:c1:person", "C1 has no lie “person”."),
        ("say:b~c1.Stop:calm", "B has no lie “calm” in Stop."),
        ("say:b~c1.Order:word=run", "only a named lie is possible. Allowed: calm, angry."),
        ("say:b~c1.Order:nothing", "only a named lie is possible."),
    ],
)
def test_an_unknown_lie_is_refused_with_those_that_are_allowed(office, do, said):
    with pytest.raises(errors.NotEnabled) as refused:
        office(do)
    assert said in str(refused.value)


@pytest.mark.parametrize(
    ("result", "said"),
    [
        ("lie.message.but(seal='king')", "forges the signed field `seal`"),
        ("[(lie.to, lie.message), ('c2', Order('go', 'king'))]", "forges the signed field `seal`"),
        ("[('b', Stop())]", "sends to `'b'`. The other nodes: c1, c2, c3"),
        ("'wait'", "Return a message, None, or a list of pairs"),
        ("1 / 0", "in the lie `calm`"),
    ],
)
def test_a_mistake_in_a_lie_is_reported_only_when_it_is_told(office, result, said):
    assert annotations(office(ORDER, result=result), "could_lie") == []
    with pytest.raises(ProtocolMistake) as mistake:
        office(ORDER, TRAITOR, result=result)
    assert said in str(mistake.value)


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ("def angry(lie)", "def angry(self, lie)", "Write `def angry(lie)`, without `self`."),
        ("def angry(lie)", "def nothing(lie)", "A link cannot name the lie “nothing”."),
        ("(Boss, Order, when=lambda me: me.is_angry)", "(Order)", "needs a role, and then kinds"),
        ("when=lambda me: me.is_angry", "when='angry'", "is a function of the node"),
        ('title = "Office"', 'title = "Office"; no = NoLie(Clerk, "", "x")', "no preset “x”"),
    ],
)
def test_a_wrong_declaration_says_what_to_write(old, new, said):
    source = SOURCE.replace("RESULT", HALF).replace("OPTIONS", "").replace("EXTRA", "")
    with pytest.raises(ProtocolMistake) as mistake:
        protocols.use_source("office.py", {"office.py": source.replace(old, new)})
    protocols.forget_source()
    assert said in str(mistake.value)


def test_a_search_says_that_it_tries_no_named_lies(office):
    with pytest.raises(errors.NotEnabled, match="cannot start from this: traitor:b:calm"):
        protocols.explore(office(ORDER, TRAITOR).scenario, {})
    with pytest.raises(errors.NotEnabled, match="tries no named lies"):
        protocols.explore(office(ORDER).scenario, {protocols.Fault.TRAITOR: 1})
