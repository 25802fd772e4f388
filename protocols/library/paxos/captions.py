"""Paxos: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

ADOPTS_LOWEST = (
    Caption(4,
        "Paxos must choose one value. A value is chosen when two of three acceptors accept it in "
        "the same ballot (a numbered attempt). In ballot 1, only A1 accepts x before P1 crashes, "
        "so x is not chosen.",
        messages="*.Accept *.Accepted", cells="1/a1"),
    Caption(10,
        "P2 starts ballot 2, and A2 and A3 promise to ignore lower ballots. Neither reports an "
        "accepted value, so P2 may propose its own value, y. Both accept, so y is chosen and must "
        "never change.",
        start=6, messages="*.Promise p2~*.Accept", cells="2/a[23]"),
    Caption(16,
        "P3 wants z, but must adopt a reported value: x from ballot 1 or y from ballot 2. The "
        "bug: P3 adopts x, from the lowest ballot. This breaks Stability: once y is chosen, later "
        "ballots must propose y.",
        start=14, cells=("1/a1", "2/a2")),
    Caption(17,
        "The acceptors check only that they have promised no higher ballot; they trust the "
        "proposer to pick the right value. As soon as two of the three accept x in ballot 3, x is "
        "chosen too.",
        start=16, messages="p3~*.Accept", cells="3/a[123]"),
    Caption(17,
        "A proposer must adopt the reported value of the highest ballot, here y. The value of a "
        "lower ballot, like x in ballot 1, may have lost to a value that was chosen later.",
        messages="p1~a1.Accept@2 p2~a[23].Accept@8 *~p3.Promise@15 p3~*.Accept@16"),
)  # fmt: skip
