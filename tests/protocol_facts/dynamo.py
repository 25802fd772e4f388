"""What the shared tests cannot derive about dynamo."""

from tests.support.protocol_facts import Facts, Progress, Unreached


def _has_reply(run, tick):
    clients = {one.node for one in run.events if one.at == tick and one.kind == "request-made"}
    changes = (dict(one.state) for one in run.events if one.at >= tick and one.node in clients)
    return [bool(one["asking"]) for one in changes if "asking" in one][-1:] == [False]


FACTS = Facts(
    # A hint waits during a partition, while puts and gets go on.
    progress=Progress(_has_reply, settles_in=30, may_stay_pending=("handed_off",)),
    premise_runs={
        "sloppy=0&do=request:c1:get:key=x@0": "No preset has a read with strict quorums."
    },
    counts_quorum=True,
    unreached=(
        Unreached(
            "Server.on_handoff_timer",
            "if self.hints:",
            "Only the deliberate bug leaves this timer without a hint.",
        ),
    ),
)
