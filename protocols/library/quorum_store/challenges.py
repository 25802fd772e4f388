"""Challenges for the quorum store: when does a read miss a finished write?"""

from protocols.kernel import Challenge, Fault, Level

WRITE_READ = "&do=request:c:write:value=a@0&do=request:c:read@4"

CHALLENGES = (
    Challenge(
        "stale",
        "Cause a stale read with R + W = N",
        f"w=2&r=1{WRITE_READ}",
        "reads_its_writes",
        {},
        Level.EASY,
        "A write ends when two of three servers have stored the value, and a read waits for only "
        "one answer. Delay messages until the Client reads an older value than it has written.",
    ),
    Challenge(
        "overlap",
        "Can a read be stale with R + W > N?",
        f"w=2&r=2{WRITE_READ}",
        "reads_its_writes",
        {},
        Level.MIDDLING,
        "A write needs two of three servers, and a read waits for two answers. You may delay any "
        "message. Can the Client still read an older value than it has written?",
        asks=True,
    ),
    Challenge(
        "forgetful",
        "Cause a stale read by restarting a server",
        f"w=2&r=2&mutation=in-memory{WRITE_READ}",
        "reads_its_writes",
        {Fault.CRASH: 1, Fault.RECOVER: 1},
        Level.HARD,
        "Reads and writes each need two of three servers, but the servers keep their copies only "
        "in memory. Crash and restart one server so that the Client reads an older value.",
    ),
)
