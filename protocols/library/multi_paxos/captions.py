"""Multi-Paxos: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

FORGETS_PROMISE = (
    Caption(6,
        "R1 leads ballot 1, a numbered leadership attempt. A command is chosen for a log slot "
        "once two replicas accept it in one ballot. R1 itself accepts b in slot 2, but its Accept "
        "messages are delayed.",
        start=2, messages="r1~*.Accept@2-6 r2~r1.Accepted@3", cells=("r1/2", "Chosen/1")),
    Caption(9,
        "R2 takes over with ballot 2. R3 promises to ignore lower ballots and reports nothing for "
        "slot 2. R2 and R3 are a majority, so R2 treats slot 2 as free; R1's report of b comes "
        "too late.",
        messages="*.Prepare *.Promise"),
    Caption(12,
        "R2 proposes c in slot 2, and c is chosen. R1's Accepts for b are still on their way, but "
        "are harmless as long as R2 and R3 keep their promises.",
        start=6, messages="r1~*.Accept@6 r2~*.Accept r3~r2.Accepted", cells="Chosen/2"),
    Caption(13,
        "The delayed Accepts arrive, and R2 refuses b. The bug: R3 has just restarted and "
        "forgotten its promise, so R3 accepts b. With R1's earlier vote, two replicas have "
        "accepted b in ballot 1.",
        start=6, messages="r1~*.Accept@6 r3~r2.Promise r2~r1.Nack@13 r3~r1.Accepted@13",
        cells="Chosen/2"),
    Caption(13,
        "A replica must persist its promise before it answers, because the new leader relies on "
        "that promise. R3 would then have refused ballot 1 after its restart, and b would have "
        "only one vote."),
)  # fmt: skip
