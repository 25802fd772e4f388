"""Mysticeti: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

_LATE_LEADER_BLOCK = Caption(1,
    "Four validators each send one block per round. A1, A's block of round 1, is that round's "
    "leader block: all validators must commit it, or all must skip it. A1 is delayed on its "
    "way to D.",
    messages="a~*.Block@0", view="ordered_blocks", cells="a/A1")  # fmt: skip

ONE_CERTIFICATE = (
    _LATE_LEADER_BLOCK,
    Caption(6,
        "Blocks refer to blocks of the round before. A2, B2 and C2 refer to A1, which counts as "
        "voting for it; D2 does not. A one-way partition now holds back A's outgoing messages, so "
        "only A sees all three votes.",
        start=4, picture="view", view="ordered_blocks", messages="[bc]~a.Block a~b.Block@4",
        cells=("a/A1", "[abc]/?2")),
    Caption(9,
        "A3 refers to three votes for A1, which makes A3 a certificate for A1. The bug: validator "
        "A commits A1 on this single certificate, which reaches no other validator.",
        start=4, picture="view", view="ordered_blocks", messages="[bc]~a.Block@4 a~b.Block@8",
        cells=("a/A[13]", "[abc]/?2")),
    Caption(13,
        "Round 2's leader block, B2, commits normally. B, C and D leave A1 to its anchor: D4, the "
        "leader block three rounds later. D4 refers to B3, C3 and D3, which lack A2, so none is a "
        "certificate for A1.",
        start=12, picture="view", view="ordered_blocks", messages="d~*.Block@12",
        cells=("[bcd]/?3", "d/D4")),
    Caption(21,
        "The leader blocks C3 and D4 commit too. B, C and D search the anchor D4's ancestors for "
        "a certificate for A1. The only one, A3, is not among them, so they skip A1 in slot 1 "
        "(round 1's decision).",
        start=16, picture="view", view="decisions", messages="[cd]~b.Block@16", cells="[bcd]/1"),
    Caption(21,
        "Committing without an anchor takes three certificates: every anchor descends from three "
        "round-3 blocks, so it finds one. With just one certificate, A must wait for the anchor, "
        "and skip A1 too.",
        picture="view", view="decisions", messages="[bc]~a.Block@4 a~b.Block@8 d~b.Block@12",
        cells="[ab]/1"),
)  # fmt: skip

VOTES_SUFFICE = (
    _LATE_LEADER_BLOCK,
    Caption(5,
        "Blocks refer to blocks of the round before. A2, B2 and C2 refer to A1, which counts as "
        "voting for it. The bug: validator A commits A1 on these three votes, without knowing "
        "whether any other validator sees them.",
        start=4, picture="view", view="ordered_blocks", messages="[bc]~a.Block",
        cells=("a/A1", "[abc]/?2")),
    Caption(9,
        "A one-way partition holds back A's vote A2. A block that refers to three votes would be "
        "a certificate for A1, but B3, C3 and D3 refer to only two. They also vote for the next "
        "leader block, B2.",
        start=4, picture="view", view="ordered_blocks",
        messages="a~b.Block@4 [cd]~b.Block@8 b~c.Block@8", cells=("[bc]/?2", "[bcd]/?3")),
    Caption(17,
        "Each leader block has a slot. B, C and D decide slot 1 through its anchor: D4, the "
        "leader block three rounds later. They commit D4, but find no certificate for A1 among "
        "its ancestors, so they skip A1.",
        start=12, picture="view", view="decisions", messages="d~[bc].Block@12 [cd]~b.Block@16",
        cells="[bcd]/1"),
    Caption(17,
        "Committing without an anchor takes three certificates, because every anchor then "
        "descends from one. Three votes do not guarantee that: A should have waited for the "
        "anchor, and skipped A1 too.",
        picture="view", view="decisions", messages="[bc]~a.Block@4 a~b.Block@4 d~b.Block@12",
        cells="[ab]/1"),
)  # fmt: skip

PASSES_UNDECIDED = (
    Caption(1,
        "Four validators each send one block per round; A1 is A's block of round 1. Each round "
        "has a slot for one leader block: A1, then B2, and so on. All must put these blocks in "
        "the same order.",
        picture="view", view="ordered_blocks", messages="a~*.Block@0", cells="a/A1"),
    Caption(6,
        "Blocks refer to blocks of the round before. A2, B2 and C2 refer to A1, which counts as "
        "voting for it. D receives A1 too late to vote, and the vote A2 is also delayed on its "
        "way to D.",
        start=4, picture="view", view="ordered_blocks", messages="[bc]~a.Block@4 a~d.Block@0-4",
        cells=("a/A1", "[abc]/?2")),
    Caption(9,
        "A3, B3 and C3 each refer to all three votes, which makes them certificates for A1; D3 "
        "lacks A2. Three certificates commit a leader block, so A commits A1 and orders it first.",
        start=8, picture="view", view="ordered_blocks", messages="[bc]~a.Block@8",
        cells=("a/A1", "[abc]/?[23]")),
    Caption(11,
        "A one-way partition holds back A's outgoing messages, so B, C and D lack A3 and have "
        "only two certificates. They can neither commit A1 nor skip it: for them, slot 1 is still "
        "undecided.",
        start=8, messages="a~*.Block@8", view="decisions", cells="a/1"),
    Caption(13,
        "B4, C4 and D4 are three certificates for the next leader block, B2, so all commit B2. "
        "The bug: B, C and D order B2 immediately, although slot 1 is undecided. Only A's order "
        "has A1 first.",
        start=12, picture="view", view="decisions", messages="[cd]~b.Block@12",
        cells=("a/1", "[bcd]/2")),
    Caption(13,
        "Ordering must stop at the first undecided slot, because another validator may have "
        "committed its block. Had B, C and D waited, a later leader block would have committed A1 "
        "for them too.",
        picture="view", view="decisions", messages="[bc]~a.Block@8 a~b.Block@8 [cd]~b.Block@12",
        cells=("a/1", "b/2")),
)  # fmt: skip

STEADY = (
    Caption(1,
        "Four servers, the validators A to D, must put blocks of transactions in the same order, "
        "even if one crashes or lies. In every round, each validator sends one block to all. A1 "
        "is A's block of round 1.",
        view="ordered_blocks", messages="a~*.Block", cells="a/A1"),
    Caption(5,
        "Blocks arrive in any order, so validators take turns to lead, and the leader blocks (A1, "
        "B2) set the order. Each block refers to at least three blocks of the previous round. "
        "Referring to A1 is a vote for it.",
        start=4, picture="view", view="ordered_blocks", messages="*~a.Block",
        cells=("a/A1", "?/?2")),
    Caption(8,
        "A block that refers to three votes is a certificate for A1, like A3 and the rest of round "
        "3. If A had sent two versions of A1, only one could get three votes: honest validators "
        "vote just once.",
        start=4, picture="view", view="ordered_blocks", messages="[bc]~a.Block@4 a~b.Block@8",
        cells=("a/A1", "[abc]/?2", "a/A3")),
    Caption(9,
        "Three certificates commit A1: its place in the order is final. Why three? Every block of "
        "round 4 will refer to three blocks of round 3, and so to at least one of these "
        "certificates. No validator can overlook A1.",
        start=8, picture="view", view="ordered_blocks", messages="*~a.Block",
        cells=("a/A1", "[abc]/?2", "[acd]/?3")),
    Caption(13,
        "One round later, B2 is committed in the same way. B2 brings along the unordered blocks "
        "that it refers to: B1, C1 and D1, sorted by name. Every validator sees the same "
        "references, so all get the same order.",
        start=12, picture="view", view="ordered_blocks", messages="*~b.Block",
        cells=("[bcd]/?1", "b/B2")),
    Caption(13,
        "Each block is a proposal, a vote and a certificate at once. All validators read the same "
        "order from the references, so they need no vote messages, and can commit a leader block "
        "in every round.",
        picture="view", view="ordered_blocks",
        messages="a~b.Block@0 b~a.Block@4 [cd]~a.Block@8 [ac]~b.Block@12",
        cells=("b/B2", "[abc]/?[34]")),
)  # fmt: skip

DEAD_LEADER = (
    Caption(1,
        "Validators must order their blocks; each sends one per round. Each round has a slot for "
        "one leader block, and the slots are ordered in turn. A has crashed, so its missing "
        "leader block, A1, could stall everything.",
        view="ordered_blocks", messages="b~*.Block", cells="[bcd]/?1"),
    Caption(6,
        "The validators wait for A1 only until a timeout. A block votes for A1 by referring to "
        "it, and B2, C2 and D2 do not. A1 can now never get the three votes it needs, so all skip "
        "its slot.",
        start=4, picture="view", view="ordered_blocks", messages="[cd]~b.Block b~c.Block",
        cells=("a/A1", "[bcd]/?2")),
    Caption(13,
        "B3, C3 and D3 vote for the next leader block, B2. Then B4, C4 and D4 each refer to these "
        "three votes, which makes them certificates. Three certificates commit B2, so ordering "
        "goes on without A.",
        start=8, picture="view", view="ordered_blocks", messages="[cd]~b.Block",
        cells=("b/B2", "[bcd]/?[34]")),
    Caption(13,
        "A slot is skipped when three blocks of the next round do not vote for it, because no "
        "validator can then commit it. A crashed leader costs one timeout, and no extra message.",
        picture="view", view="ordered_blocks", messages="[cd]~b.Block@5-12",
        cells=("a/A1", "[bcd]/?2")),
)  # fmt: skip

INDIRECT_COMMIT = (
    _LATE_LEADER_BLOCK,
    Caption(8,
        "A2, B2 and C2 refer to A1, which counts as voting for it. A block that refers to three "
        "votes is a certificate. But A2 is delayed, so only A's own next block, A3, becomes one.",
        start=4, picture="view", view="ordered_blocks", messages="[bc]~a.Block@4 a~b.Block@4",
        cells=("a/A[13]", "[abc]/?2")),
    Caption(17,
        "Committing directly takes three certificates, and skipping takes three blocks that do "
        "not vote. A1 has neither. The next leader blocks, B2 and C3, are committed, but cannot "
        "be ordered while A1 is undecided.",
        start=12, picture="view", view="ordered_blocks", messages="[ac]~b.Block@12-16",
        cells=("a/A1", "b/B2", "c/C3")),
    Caption(21,
        "A1's anchor settles the question: D4, the leader block three rounds later. D4 is now "
        "committed, and its history (all blocks that its references lead to) contains the "
        "certificate A3. So every validator commits A1.",
        start=20, picture="view", view="ordered_blocks", messages="*~b.Block",
        cells=("a/A[13]", "[abc]/?2", "d/D4")),
    Caption(21,
        "An undecided leader block is committed if its anchor's history has a certificate for it. "
        "All validators commit the same anchor, with the same history, so late blocks cannot make "
        "them disagree.",
        picture="view", view="ordered_blocks",
        messages="a~d.Block@0 a~b.Block@4 a~d.Block@8 d~b.Block@12 [ac]~b.Block@20",
        cells=("a/A[13]", "[abc]/?2", "d/D4")),
)  # fmt: skip

INDIRECT_SKIP = (
    Caption(1,
        "Four validators each send one block per round. A1, A's block of round 1, is that round's "
        "leader block: all validators must commit it, or all must skip it. A1 is delayed on its "
        "way to C and D.",
        view="ordered_blocks", messages="a~*.Block@0", cells="a/A1"),
    Caption(6,
        "Blocks vote for A1 by referring to it. A2 and B2 do, but C and D time out and send C2 "
        "and D2 without A1. Committing needs three votes, and skipping needs three non-votes, so "
        "A1 is stuck.",
        start=4, picture="view", view="ordered_blocks", messages="[bcd]~a.Block@4-5",
        cells=("a/A1", "[ab]/?2")),
    Caption(17,
        "The next leader blocks, B2 and C3, arrive in time and are committed. But no validator "
        "orders them yet: the order must stop at an undecided leader block, which would come "
        "first if committed.",
        start=12, picture="view", view="ordered_blocks", messages="[ac]~b.Block@12-16",
        cells=("a/A1", "b/B2", "c/C3")),
    Caption(21,
        "Now A1's anchor is committed: D4, the leader block three rounds later. Its references "
        "lead to no certificate for A1 (a block that refers to three votes), because A1 has only "
        "two votes. So all skip A1.",
        start=20, picture="view", view="ordered_blocks", messages="*~b.Block",
        cells=("a/A1", "[ab]/?2", "d/D4")),
    Caption(21,
        "A leader block is skipped if its anchor's references lead to no certificate for it. That "
        "is safe: committing without an anchor takes three certificates, and every anchor would "
        "lead to one of them.",
        picture="view", view="ordered_blocks",
        messages="a~[cd].Block@0 c~b.Block@5 d~b.Block@12 [ac]~b.Block@20",
        cells=("a/A1", "[ab]/?2", "d/D4")),
)  # fmt: skip

ONE_TRAITOR = (
    Caption(1,
        "Validators each send one block per round. All must commit the same leader block for "
        "round 1, which comes from A. But A is a traitor: it sends A1 to B and C, and a rival, "
        "A1′, to D.",
        view="ordered_blocks", messages="a~*.Block", cells="a/A1*"),
    Caption(5,
        "A block votes for a leader block by referring to it, and an honest validator refers to "
        "only one version. A2, B2 and C2 vote for A1. Only D2 votes for A1′.",
        start=4, picture="view", view="ordered_blocks", messages="b~d.Block d~b.Block c~b.Block",
        cells=("a/A1*", "?/?2")),
    Caption(7,
        "A validator accepts a block only when it has all blocks that this block refers to. So D "
        "fetches A1, and the others fetch A1′. Everyone now knows both versions, and can count "
        "the same votes.",
        start=5, view="ordered_blocks",
        messages="b~d.Fetch d~b.Fetch b~d.Ancestors d~b.Ancestors", cells="a/A1*"),
    Caption(9,
        "Each block of round 3 refers to the three votes for A1, which makes it a certificate for "
        "A1. Three certificates commit a block, so even D commits A1, although D voted for the "
        "rival.",
        start=8, picture="view", view="ordered_blocks", messages="*~d.Block",
        cells=("a/A1", "[abc]/?2", "[bcd]/?3")),
    Caption(9,
        "A certificate takes three votes, and any two groups of three voters share an honest "
        "validator, which votes only once. So at most one version of a leader block can be "
        "committed.",
        picture="view", view="ordered_blocks", messages="a~[bd].Block@0 b~d.Block@4 b~d.Block@8",
        cells=("a/A1", "[abc]/?2")),
)  # fmt: skip
