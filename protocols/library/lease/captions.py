"""Lease: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

IN_TURN = (
    Caption(2,
        "Clients C1 and C2 want to change the same file in the Storage, but only one may do so at "
        "a time. Both ask the Lock Service for the lock. C1 is first and gets it, so C2 waits.",
        cells=("c1/1.1", "c2/0.0")),
    Caption(2,
        "A crashed client could keep a lock forever, so the lock is a lease: it expires after 10 "
        "ticks. The Lock Service numbers the leases in rising order. This number is the fencing "
        "token: C1 gets token 1.",
        start=1, messages="*.Granted", cells=("lock/1.0", "c1/1.1")),
    Caption(7,
        "C1 sends its token with its write, because a slow client may not notice that its lease "
        "has expired. The Storage has seen no higher token and stores value a. C1 then releases "
        "the lock.",
        start=5, messages="*.Write *.Written *.Release@7", cells="storage/1.1"),
    Caption(14,
        "C2 gets the next lease, with token 2, and writes value b. The Storage remembers the "
        "highest token, 2. From now on, it would reject any late write with token 1, so such a "
        "write cannot overwrite b.",
        start=8, messages="*.Release@7 *.Granted *.Write *.Written", cells="storage/2.2"),
    Caption(15,
        "The lock makes the clients take turns. Its expiry keeps a crashed client from blocking "
        "the others, and the fencing token keeps a late client from overwriting a newer change."),
)  # fmt: skip

SLEEPER = (
    Caption(5,
        "Two clients take turns to change a file. C1 gets a lease, a lock that expires after 10 "
        "ticks. The lease's number, 1, is its fencing token. Then C1 is paused before it can "
        "write, and C2 waits.",
        cells="c1/1.1"),
    Caption(17,
        "The Lock Service cannot tell a pause from a crash, so it lets the lease expire. C2 gets "
        "the next token, 2, and writes value b. The paused C1 notices nothing, and still believes "
        "that it has the lock.",
        start=11, messages="*.Granted *.Write *.Written", cells=("c1/1.1", "storage/1.1")),
    Caption(22,
        "C1 continues and writes value a under its expired lease, which could overwrite b. But "
        "the write carries token 1, and the Storage has already seen token 2. The Storage rejects "
        "the write.",
        start=20, messages="*.Write *.Refused", cells="storage/1.1"),
    Caption(29,
        "The refusal tells C1 that it has lost the lock. C1 asks again, gets token 3 and writes "
        "again. Value a may now replace b, because C1 has the newest lease.",
        start=22, messages="*.Refused *.Acquire* *.Granted* *.Write*", cells="storage/2.2"),
    Caption(30,
        "A client cannot be sure that its lease is still valid. So the Storage checks: it rejects "
        "every write whose fencing token is lower than the highest one that it has seen.",
        messages="*.Granted*@1-23 *.Write@15-27 *.Refused@21"),
)  # fmt: skip

SLOW_WRITE = (
    Caption(5,
        "Two clients take turns to change a file. C1 gets a lease, a lock that expires after 10 "
        "ticks. The lease's number, 1, is its fencing token. C1 sends its write in time, but the "
        "network delays it.",
        messages="*.Acquire *.Granted *.Write@5", cells="c1/1.1"),
    Caption(17,
        "The lease expires while the write of C1 is still on its way. C2 gets the next token, 2, "
        "and writes value b. The Storage stores b, and remembers 2 as the highest token that it "
        "has seen.",
        start=11, messages="*.Granted *.Write@5-15 *.Written", cells="storage/1.1"),
    Caption(21,
        "The old write arrives and could overwrite b. No check by C1 could have prevented that: "
        "its lease was valid when it sent the write. But token 1 is lower than 2, so the Storage "
        "rejects the write.",
        start=15, messages="*.Write@5-15 *.Refused", cells="storage/1.1"),
    Caption(29,
        "C1 writes again under a new lease, with token 3. The Storage rejects every write whose "
        "fencing token is lower than one that it has seen, so no delayed write can overwrite a "
        "newer change.",
        messages="*.Granted*@1-22 *.Write@5-26 *.Refused@20"),
)  # fmt: skip
