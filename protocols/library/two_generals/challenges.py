"""Challenges for two generals: which lost message makes one general attack alone."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "alone",
        "Make one general attack alone",
        "r=3",
        "agreement",
        {Fault.DROP: 1},
        Level.EASY,
        "All three messages arrive, and both generals attack. Drop one message so that one general "
        "attacks and the other general does not.",
    ),
    Challenge(
        "nobody",
        "Keep both generals from attacking",
        "r=3",
        "called_off",
        {Fault.DROP: 1},
        Level.EASY,
        "Both generals want to attack. Drop one message so that neither general attacks.",
    ),
    Challenge(
        "seven",
        "Break a chain of seven messages",
        "r=7",
        "agreement",
        {Fault.DROP: 1},
        Level.MIDDLING,
        "The chain has seven messages, and each message acknowledges the previous message. Can the "
        "loss of one message still make one general attack alone?",
        asks=True,
    ),
)
