"""ABD register: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

WRITE_AND_READ = (
    Caption(1,
        "Clients C1 and C2 want to share one variable, a register, that survives a server crash. "
        "Servers S1 to S3 each keep a copy, at first the value v0. C1 writes value a by sending "
        "it to all three.",
        messages="*.Write", cells="s?/1.*"),
    Caption(2,
        "Each write has a timestamp, a counter that tells newer values from older ones. The write "
        "ends when a majority (a quorum), two of three servers, has sent an Ack "
        "(acknowledgement). One crashed server therefore cannot block it.",
        start=0, end="s3~c1.Ack", messages="*.Write s[13]~c1.Ack", cells="c1/*"),
    Caption(6,
        "C2 reads: it asks all servers, waits for a majority, and picks the value with the "
        "highest timestamp. Any two majorities share a server, so C2 cannot miss a finished "
        "write.",
        start=4, messages="*.Read *.Value", cells="c2/1.read*"),
    Caption(8,
        "For all C2 knows, a value could come from an unfinished write and be on too few servers. "
        "A later read could then miss it. So C2 writes value a back to a majority, and only then "
        "returns it.",
        start=6, messages="c2~*.Write *~c2.Ack", cells="c2/2.*"),
    Caption(8,
        "Every write and every read leaves its value on a majority, and every later read asks a "
        "majority. No later read can return an older value, so the three copies behave like one "
        "variable.",
        start=0, messages="*.*"),
)  # fmt: skip
