"""Challenges for the key-value store on Raft: failures that only the clients notice."""

from protocols.kernel import Challenge, Fault, Level

CHALLENGES = (
    Challenge(
        "write-twice",
        "Make one write take effect twice",
        "clients=1&mutation=applies-retries&do=request:s1:campaign@2&do=request:c1:write:value=a@7",
        "at_most_once",
        {Fault.DROP: 1},
        Level.EASY,
        "In this run, the servers do not recognise a repeated write. Drop one message, so that a "
        "server applies the write of C1 twice.",
    ),
    Challenge(
        "lose-a-write",
        "Lose a confirmed write",
        "clients=1&confirm=leader&t=30&h=29&do=request:s1:campaign@2"
        "&do=request:c1:write:value=a@7&do=request:s2:campaign@12",
        "durability",
        {Fault.DROP: 2},
        Level.MIDDLING,
        "Here, the leader confirms a write before any follower stores it. Drop at most two "
        "messages, so that S2 wins its election without the confirmed write.",
    ),
)
