"""The phases of messages and the words at the lifelines, as `Run.beside` gives them."""

import pytest

import protocols
from protocols import Protocol, Run
from protocols.kernel import (
    FINAL,
    Budget,
    Cell,
    Message,
    Node,
    Phase,
    Seat,
    message_phase,
    request,
    step_label,
    timeout,
    upon,
)
from protocols.kernel.scenario.link_parser import parse_scenario


class Offer(Message):
    value: str


class Peer(Node["Plain"]):
    value: str = ""

    @request("Make an offer…", value=("a", "b"), to=lambda me: me.others)
    def make_offer(self, value, to):
        self.send(to, Offer(value))
        self.send(to, Offer(value))
        self.set_timer("wait", 3)

    @upon(Offer)
    def on_offer(self, sender, offer):
        self.value = offer.value

    @timeout("wait")
    def on_wait(self):
        self.choose("peer", self.others)


class Plain(Protocol):
    title = family = "Offers"
    roles = (Peer,)
    messages = (Offer,)

    def seats(self):
        return [Seat("a", Peer, "Peer A"), Seat("b", Peer, "Peer B")]

    def tolerates(self):
        return Budget(0, frozenset(), frozenset())


def run_with(**declarations):
    protocol = type("Offers", (Plain,), declarations | {"_slug": "offers"})
    link = "offers/?do=request:a:make_offer:to=b,value=a@1"
    return Run(parse_scenario(link, lambda _: protocol)).finish()


def annotations(run, key):
    return [run.beside(n)[key] for n in range(len(run.events)) if key in run.beside(n)]


def test_without_a_declaration_requests_and_choices_have_words_and_titles():
    run = run_with()
    assert annotations(run, "note") == ["Make an offer: a, Peer B", "picks Peer B at random"]
    assert annotations(run, "marks") == []
    assert all("phase" not in arrow for arrow in annotations(run, "arrow"))


def test_a_protocol_words_its_steps_also_those_that_change_nothing():
    def label(_, step):
        if step.request:
            return f"offers {step.args['value']}"
        if step.message and step.before.value == step.after.value:
            return "ignores the duplicate"
        if step.message:
            return Cell(step.after.value, "value", FINAL, f"takes it from {step.sender}")
        return "" if step.timer == "wait" else None

    run = run_with(labels=step_label(label))
    assert annotations(run, "note") == ["offers a", "picks Peer B at random", ""]
    marks = [(one["text"], one["label"], one["plural"]) for [one] in annotations(run, "marks")]
    assert marks == [
        ("a", "takes it from a", "take it from a"),
        ("", "ignores the duplicate", "ignore the duplicate"),
    ]
    assert run.digest() == run_with().digest()


def test_a_step_that_changes_nothing_is_labelled_again_only_in_another_state():
    asked = []

    def label(_, step):
        if step.timer:
            asked.append(step.before.value)

    run = run_with(labels=step_label(label))
    scenario = run.scenario
    for sender, receiver, tick in (("a", "b", 10), ("b", "a", 20), ("a", "b", 30)):
        scenario = scenario.add(f"request:{sender}:make_offer:to={receiver},value=b@{tick}")
    annotations(Run(scenario).finish(), "note")
    assert asked == ["", "b", "b"]  # A's second timeout is like its first


@pytest.mark.parametrize(
    ("label", "plural"),
    [
        ("is prepared", "are prepared"),
        ("retries and pushes its log", "retry and push their log"),
        ("no longer leads", "no longer lead"),
        ("dies", "die"),
        ("releases the lock", "release the lock"),
        ("x is chosen", ""),
        ("its log is empty", ""),
    ],
)
def test_a_label_that_begins_with_a_verb_has_a_plural(label, plural):
    run = run_with(labels=step_label(lambda _, step: label if step.message else None))
    assert annotations(run, "marks")[0][0]["plural"] == plural


def test_an_arrow_has_the_phase_of_its_message():
    def phase(_, message, sending):
        return Phase("Offering", f"{message.value} to {sending.name_of(sending.receiver)}")

    arrow = annotations(run_with(phases=message_phase(phase)), "arrow")[0]
    expected = {"name": "Offering", "detail": "a to Peer B", "hue": None, "replaces_label": False}
    assert arrow["phase"] == expected


@pytest.mark.parametrize(
    ("declared", "said"),
    [
        (message_phase(lambda *_: "Offering"), "returns a Phase or None, not `'Offering'`"),
        (step_label(lambda *_: 3), "returns a text, a Cell or None, not `3`"),
    ],
)
def test_another_result_is_refused_with_what_is_allowed(declared, said):
    with pytest.raises(protocols.errors.ProtocolBug, match=said):
        annotations(run_with(declared=declared), "arrow")
