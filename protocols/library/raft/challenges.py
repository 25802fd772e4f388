"""Challenges for Raft: elections in which only the timing goes wrong, or hardly more."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "split-vote",
        "Cause a split vote",
        "n=3",
        "split_vote",
        {},
        Level.EASY,
        "Make the candidates of one term split the votes, so that no candidate wins. You need no "
        "crash and no lost message: choose when the election timeouts fire.",
    ),
    Challenge(
        "two-leaders",
        "Get two leaders at the same time",
        "n=3",
        "two_leaders",
        {},
        Level.MIDDLING,
        "Raft allows two leaders at the same time if their terms differ. Make two servers lead at "
        "the same time without a crash and without a lost message.",
    ),
    Challenge(
        "one-term",
        "Elect two leaders in one term",
        "n=3&mutation=forgets-vote&seed=6",
        "election_safety",
        {Fault.CRASH: 1, Fault.RECOVER: 1},
        Level.HARD,
        "In this run, a server forgets its vote when it crashes. Make two servers win the same "
        "term with one crash and one restart.",
    ),
)
