"""Challenges for event-driven services: lose an event, process an event twice."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "two-writes",
        "Dual write: a crash loses an event",
        "story=user&write=database-first",
        "nothing_lost",
        {Fault.CRASH: 1},
        Level.MIDDLING,
        "User Service stores a new user in its database and publishes an event afterwards. Crash "
        "User Service so that the event is lost.",
    ),
    Challenge(
        "twice",
        "An event is processed twice",
        "story=user&dedup=0",
        "once",
        {Fault.DROP: 1},
        Level.EASY,
        "These services do not check whether they have already processed an event. Drop one "
        "message so that one service processes an event twice.",
    ),
)
