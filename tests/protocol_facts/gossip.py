"""What the shared tests cannot derive about gossip."""

from tests.support.campaigns.checks import NEW_REQUEST
from tests.support.campaigns.stalls import loss_without, was_asked
from tests.support.protocol_facts import Facts, Progress, Stall, Unreached


def call_is_answered(run, tick):
    """The person who was asked to call at the tick has received a Reply since."""
    callers = {e.node for e in run.events if e.kind == "request-made" and e.at == tick}
    heard = (e for e in run.events if e.kind == "message-delivered" and e.at > tick)
    return any(e.body.kind == "Reply" and e.node in callers for e in heard)


FACTS = Facts(
    progress=Progress(
        call_is_answered,
        dict.fromkeys(("crash", "cut", "drop", "delay", "traitor"), "no call is repeated"),
        settles_in=20,
        first_fault=1,
    ),
    stalls=(
        Stall(
            (NEW_REQUEST,),
            "A write counts as served when every peer has it.",
            lambda run: run.world.down,
        ),
        Stall(
            (), "The bounded version has a last round, and no catch-up.", loss_without("endless")
        ),
        Stall(
            ("everybody",),
            "With pull, a peer that knows one version never asks for a later one.",
            lambda run: run.scenario.protocol.mode == "pull" and was_asked(run, "write"),
        ),
        Stall(
            ("everybody",),
            "In the puzzle, people make only the calls that the user asks for.",
            lambda run: (
                run.scenario.values["mode"] == "telephone"
                and (run.scenario.values["schedule"] == "by-hand" or was_asked(run, "start_over"))
            ),
        ),
        Stall(
            ("everybody",),
            "The bounded version spreads nothing after its last round.",
            lambda run: not run.scenario.values["endless"] and was_asked(run, "write"),
        ),
    ),
    left_to_user={"your-turn": "The user makes the calls."},
    decision_fields=("known",),
    unreached=(
        Unreached(
            "Person.on_restart", "if self.turns():", "The telephone problem tolerates no crash."
        ),
    ),
)
