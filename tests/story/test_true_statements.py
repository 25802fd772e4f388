"""Events, marks, lines and titles say only what holds in their run."""

import protocols
from protocols import Run
from protocols.__main__ import main
from tests.support.library.player import Player

OTHER_LIE = (
    "multi-paxos/?n=3&wait=8&commits=1&t=8&live=1&until=20&do=request:r1:submit:command=a@0"
    "&do=request:r1:submit:command=b@5&do=traitor:r1:higher_ballot@7"
)
TWO_VIOLATIONS = protocols.preset("raft", "figure-8-broken").text
AT_ONCE = protocols.preset("pbft", "small-quorum").text


def test_a_traitors_event_and_mark_name_the_lie_that_applies(capsys):
    run = Run(protocols.parse(OTHER_LIE)).finish()
    assert [text for text in run.texts if "is a traitor" in text] == [
        "R1 is a traitor: in its present role, it sends some followers another command."
    ]
    main(["run", OTHER_LIE, "--width", "200"])
    out = capsys.readouterr().out
    assert "for now: Sends some" in out
    assert "laims to have" not in out


def test_a_wait_without_a_known_end_is_not_told_as_one_tick():
    link = (
        "zab/?live=1&until=70&do=cut:client,z1,z3/z2@12&do=crash:z3@13&do=recover:z3@38&do=heal@43"
    )
    assert "Began to wait at tick 13. Cause: 1 and 2 together." in Player(link).account


def test_a_title_in_the_present_tense_blames_no_fault_that_is_over():
    player = Player(
        "payments/?live=1&until=70&keys=0&do=cut:client,p1,p2/gateway@18&do=pause:gateway@19-40"
        "&do=request:client:pay@22"
    )
    assert player.title == "A partition keeps Payment gateway waiting"
    assert player.account[2].startswith("Began to wait at tick 22: ")


def test_pbft_counts_no_more_requests_than_it_needs_as_a_share():
    run = Run(protocols.parse("pbft/?requests=1&patience=8&do=traitor:0:equivocate")).finish()
    shown = "".join(str(run.beside(number)) for number in range(len(run.events)))
    assert "has 4 requests for view 1" in shown
    assert "4 of 3" not in shown


def test_the_account_names_every_violated_property():
    (line,) = (one for one in Player(TWO_VIOLATIONS).account if one.startswith("Broken"))
    assert "“Leader completeness” is violated." in line
    assert line.endswith("Also violated: “State machine safety” (tick 61).")


def test_the_link_of_a_counterexample_opens_at_the_property_that_was_searched_for(capsys):
    main(["shrink", AT_ONCE, "--property", "same_order", "--format", "url"])
    link = capsys.readouterr().out.strip()
    last = Run(protocols.parse(link)).finish().events[int(link.partition("#e=")[2]) - 1]
    assert (last.kind, dict(last.more)["property"]) == ("property-violated", "same_order")
