"""What the shared tests cannot derive about paxos."""

from protocols.library._shared.paxos.paxos_acceptors import Acceptor
from tests.support.campaigns.checks import FIRST_REQUEST, NEW_REQUEST
from tests.support.campaigns.stalls import quorum_runs
from tests.support.library.served import request_at, states_of
from tests.support.protocol_facts import Excepted, Facts, Progress, Stall


def has_learned(run, tick):
    """The proposer of the request; if none could take a request, every proposer."""
    request, nodes = request_at(run, tick), states_of(run)
    proposers = [request.node] if request else [one for one in nodes if one.startswith("p")]
    return all(nodes[one]["decision"] for one in proposers)


def has_a_rival_that_proposes_again(run):
    first = next(event.node for event in run.events if event.kind == "request-made")
    rivals = (shown for node, shown in states_of(run).items() if node != first)
    return any(len(rival.get("wished", ())) > 1 for rival in rivals)


FACTS = Facts(
    progress=Progress(has_learned, settles_in=55),
    progress_condition=quorum_runs(Acceptor),
    stalls=(
        Stall(
            ("decided", NEW_REQUEST),
            "A learner that misses or forgets the votes learns the value only in a further ballot.",
            lambda run: (
                run.scenario.values["learners"] and (run.world.dropped or run.world.crashed)
            ),
        ),
        Stall(
            ("decided", NEW_REQUEST),
            "The proposer's timeout is shorter than a ballot.",
            lambda run: run.scenario.protocol.wait < run.scenario.protocol.think + 4,
        ),
        Stall(
            (FIRST_REQUEST,),
            "Paxos has no leader: a rival that keeps proposing can overtake every ballot.",
            has_a_rival_that_proposes_again,
        ),
    ),
    judged_by_twins=dict.fromkeys(
        ("agreement", "chosen_stays"),
        "A value is also chosen if one of its votes is from a traitor.",
    ),
    unheard_requests={
        2: Excepted(
            "request:p1:propose:value=z@113", "The second request goes to P1, which now stays down."
        )
    },
    counts_quorum=True,
)
