"""Paxos: the captions that explain its scenarios step by step."""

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

LATE = (
    Caption(1,
        "Computers must agree on one value and never change it, even if some crash. Proposers "
        "(P1, P2) suggest values; acceptors (A1 to A3) vote on them. P1 wants x, and sends "
        "Prepare to start ballot 1, a numbered attempt.",
        messages="*.Prepare"),
    Caption(2,
        "Each acceptor promises to ignore lower ballots, so that older attempts cannot interfere. "
        "A promise also reports the last value that the acceptor has accepted (voted for). Here "
        "there is none, so P1 may propose its own value, x.",
        start=0, messages="*.Prepare *.Promise", cells="1/*"),
    Caption(4,
        "With promises from a majority (two of three), P1 sends Accept. Once a majority accepts x "
        "in the same ballot, x is chosen, which means final. P1 learns this from the replies. One "
        "crashed acceptor would not have mattered.",
        start=2, messages="*.Accept *.Accepted", cells="1/*"),
    Caption(10,
        "P2 knows nothing of this and wants y, but must first collect promises, for ballot 2. A "
        "majority has accepted x, so any two promises include one that reports x. P2 adopts x as "
        "its own value.",
        start=8, messages="*.Prepare *.Promise", cells="1/*"),
    Caption(12,
        "A proposer must adopt a reported value, because that value may already be chosen. (If "
        "several are reported, it takes the one from the highest ballot.) P2 therefore proposes x "
        "instead of y, and ballot 2 chooses x again.",
        start=10, messages="*.Accept *.Accepted", cells="2/*"),
    Caption(12,
        "Both proposers have learned x. Each proposer asks a majority before it proposes, and any "
        "two majorities share an acceptor. Every later ballot therefore finds the chosen value "
        "and keeps it.",
        messages="*.Prepare@0-8 *.Promise@1-9 *.Accept@2-10 *.Accepted@3-11"),
)  # fmt: skip

THREE_BALLOTS = (
    Caption(4,
        "Paxos must choose one value: two of the acceptors A1 to A3 must accept it in the same "
        "ballot (a numbered attempt). In ballot 1, P1 proposes x, but only A1 accepts x before P1 "
        "crashes.",
        messages="*.Accept *.Accepted", cells="1/a1"),
    Caption(10,
        "P2 starts ballot 2. A2 and A3 promise to ignore lower ballots and report no accepted "
        "value, so P2 may propose its own value, y. Two Accept messages are dropped, and only A2 "
        "accepts y.",
        start=6, messages="*.Promise p2~*.Accept", cells="2/a2"),
    Caption(14,
        "P3 wants z and starts ballot 3. A1 reports x from ballot 1, and A2 reports y from ballot "
        "2. P3 hears nothing from A3, so P3 cannot rule out that A3 accepted y too, making y "
        "chosen.",
        start=12, messages="*.Prepare *.Promise", cells=("1/a1", "2/a2")),
    Caption(16,
        "Proposing x or z would risk a second chosen value, so P3 proposes y. Ignoring x is safe: "
        "had ballot 1 chosen x, P2 would have heard of x and proposed it. Now y is chosen.",
        start=14, messages="*.Accept *.Accepted", cells="3/*"),
    Caption(16,
        "A proposer must adopt the reported value of the highest ballot. If any value is already "
        "chosen, it is this one, so dropped messages and crashed proposers never lead to two "
        "chosen values.",
        messages="p1~a1.Accept@2 p2~a2.Accept@8 *~p3.Promise@13 p3~*.Accept@14"),
)  # fmt: skip

NOT_CHOSEN = (
    Caption(4,
        "Paxos must choose one value: two of the acceptors A1 to A3 must accept it in the same "
        "ballot (a numbered attempt). In ballot 1, P1 proposes x, but two messages are dropped, "
        "and only A1 accepts x.",
        messages="*.Accept *.Accepted", cells="1/a1"),
    Caption(10,
        "P2 starts ballot 2. A2 and A3 promise to ignore lower ballots and report no accepted "
        "value, so P2 may propose its own value, y. Again two Accept messages are dropped, and "
        "only A3 accepts y.",
        start=6, messages="*.Promise p2~*.Accept", cells="2/a3"),
    Caption(16,
        "In ballot 3, A1 reports x. A reported value might be chosen, so P3 must propose x. Only "
        "A2 accepts, and P3 crashes. Two of three acceptors now store x, but from different "
        "ballots, so x is not chosen.",
        start=13, messages="*.Promise p3~*.Accept", cells=("1/a1", "3/a2")),
    Caption(24,
        "In ballot 4, P1 hears only from A1 (x, ballot 1) and A3 (y, ballot 2). P1 must adopt the "
        "value of the highest reported ballot, and y is chosen. Had x counted as chosen, there "
        "would be two results.",
        start=20, messages="*.Promise p1~*.Accept", cells=("1/a1", "2/a3", "4/*")),
    Caption(24,
        "A value is chosen only when a majority accepts it in the same ballot. Every later ballot "
        "is then certain to keep that value. No node took x as the result, so y contradicts "
        "nothing.",
        messages="p1~a1.Accept@2 p2~a3.Accept@8 p3~a2.Accept@14 *~p1.Promise@21 p1~*.Accept@22"),
)  # fmt: skip
