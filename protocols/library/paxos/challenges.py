"""Challenges for Paxos: each one shows what a missing rule leads to."""

from protocols.kernel import Challenge, Level

TWO = "&do=request:p1:propose:value=x@0&do=request:p2:propose:value=y@8"

CHALLENGES = (
    Challenge(
        "broken-promise",
        "Choose two values with a broken promise",
        f"mutation=skips-promise{TWO}",
        "agreement",
        {},
        Level.MIDDLING,
        "In this run, acceptors accept values even in ballots that they promised to ignore. Get "
        "two values chosen without losing a message: only the order of the messages matters.",
    ),
    Challenge(
        "two-halves",
        "Split brain: let each half choose a value",
        f"acceptors=4&mutation=half-is-enough&seed=12{TWO}",
        "agreement",
        {},
        Level.HARD,
        "In this run, two of four acceptors count as a majority. Get two values chosen: delay "
        "messages and choose when timers fire, so that each proposer wins two acceptors.",
    ),
)
