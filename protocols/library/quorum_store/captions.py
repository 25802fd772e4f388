"""Quorum store: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

OVERLAP = (
    Caption(1,
        "A value must stay available even if a server is slow or down, so servers S1 to S3 keep "
        "copies. To replace the old value v0, the Client sends all three a Put: value a, with the "
        "next version number.",
        messages="*.Put@0", cells="s[12]/1.1"),
    Caption(2,
        "The Client waits for only W = 2 servers to confirm: the write quorum. The write thus "
        "ends although the message to S3 is delayed. S3 still has the old value v0.",
        start=0, messages="*.Stored c~s3.Put@0", cells="s3/0.0"),
    Caption(6,
        "Now the Client reads: it asks all servers with a Get. S3 happens to answer first, with "
        "the old value v0. If the Client trusted one answer, it would miss its own write.",
        start=4, messages="*.Get@4 s3~c.Held", cells="s3/0.0"),
    Caption(8,
        "The Client therefore waits for R = 2 answers: the read quorum. The second answer, from "
        "S2, contains a. Version 1 is higher than version 0, so the read returns a.",
        start=4, end="s2~c.Held", messages="c~s[23].Get s[23]~c.Held", cells=("s2/1.1", "c/1.1")),
    Caption(11,
        "The write used S1 and S2, and the read S2 and S3. If R + W exceeds N, the number of "
        "servers, the quorums always share a server, so reads see every finished write.",
        start=0, messages="c~s[12].Put s[12]~c.Stored c~s[23].Get s[23]~c.Held"),
)  # fmt: skip
