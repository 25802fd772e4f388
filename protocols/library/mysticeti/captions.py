"""Mysticeti: the captions that explain its long scenarios step by step."""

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
        start=4, messages="[bc]~a.Block a~b.Block@4", view="ordered_blocks", cells="[abc]/?2"),
    Caption(9,
        "A3 refers to three votes for A1, which makes A3 a certificate for A1. The bug: validator "
        "A commits A1 on this single certificate, which reaches no other validator.",
        start=4, messages="[bc]~a.Block@4 a~b.Block@8", view="ordered_blocks", cells="a/A[13]"),
    Caption(13,
        "Round 2's leader block, B2, commits normally. B, C and D leave A1 to its anchor: D4, the "
        "leader block three rounds later. D4 refers to B3, C3 and D3, which lack A2, so none is a "
        "certificate for A1.",
        start=12, messages="d~*.Block@12", view="ordered_blocks", cells=("[bcd]/?3", "d/D4")),
    Caption(21,
        "The leader blocks C3 and D4 commit too. B, C and D search the anchor D4's ancestors for "
        "a certificate for A1. The only one, A3, is not among them, so they skip A1 in slot 1 "
        "(round 1's decision).",
        start=16, messages="[cd]~b.Block@16", view="decisions", cells="[bcd]/1"),
    Caption(21,
        "Committing without an anchor takes three certificates: every anchor descends from three "
        "round-3 blocks, so it finds one. With just one certificate, A must wait for the anchor, "
        "and skip A1 too.",
        messages="[bc]~a.Block@4 a~b.Block@8 d~b.Block@12", view="decisions", cells="[ab]/1"),
)  # fmt: skip

VOTES_SUFFICE = (
    _LATE_LEADER_BLOCK,
    Caption(5,
        "Blocks refer to blocks of the round before. A2, B2 and C2 refer to A1, which counts as "
        "voting for it. The bug: validator A commits A1 on these three votes, without knowing "
        "whether any other validator sees them.",
        start=4, messages="[bc]~a.Block", view="ordered_blocks", cells="[abc]/?2"),
    Caption(9,
        "A one-way partition holds back A's vote A2. A block that refers to three votes would be "
        "a certificate for A1, but B3, C3 and D3 refer to only two. They also vote for the next "
        "leader block, B2.",
        start=4, messages="a~b.Block@4 [cd]~b.Block@8 b~c.Block@8", view="ordered_blocks",
        cells="[bcd]/?3"),
    Caption(17,
        "Each leader block has a slot. B, C and D decide slot 1 through its anchor: D4, the "
        "leader block three rounds later. They commit D4, but find no certificate for A1 among "
        "its ancestors, so they skip A1.",
        start=12, messages="d~[bc].Block@12 [cd]~b.Block@16", view="decisions", cells="[bcd]/1"),
    Caption(17,
        "Committing without an anchor takes three certificates, because every anchor then "
        "descends from one. Three votes do not guarantee that: A should have waited for the "
        "anchor, and skipped A1 too.",
        messages="[bc]~a.Block@4 a~b.Block@4 d~b.Block@12", view="decisions", cells="[ab]/1"),
)  # fmt: skip

PASSES_UNDECIDED = (
    Caption(1,
        "Four validators each send one block per round; A1 is A's block of round 1. Each round "
        "has a slot for one leader block: A1, then B2, and so on. All must put these blocks in "
        "the same order.",
        messages="a~*.Block@0", view="ordered_blocks", cells="a/A1"),
    Caption(6,
        "Blocks refer to blocks of the round before. A2, B2 and C2 refer to A1, which counts as "
        "voting for it. D receives A1 too late to vote, and the vote A2 is also delayed on its "
        "way to D.",
        start=4, messages="[bc]~a.Block@4 a~d.Block@0-4", view="ordered_blocks", cells="[abc]/?2"),
    Caption(9,
        "A3, B3 and C3 each refer to all three votes, which makes them certificates for A1; D3 "
        "lacks A2. Three certificates commit a leader block, so A commits A1 and orders it first.",
        start=8, messages="[bc]~a.Block@8", view="ordered_blocks", cells="[abc]/?3"),
    Caption(11,
        "A one-way partition holds back A's outgoing messages, so B, C and D lack A3 and have "
        "only two certificates. They can neither commit A1 nor skip it: for them, slot 1 is still "
        "undecided.",
        start=8, messages="a~*.Block@8", view="decisions", cells="a/1"),
    Caption(13,
        "B4, C4 and D4 are three certificates for the next leader block, B2, so all commit B2. "
        "The bug: B, C and D order B2 immediately, although slot 1 is undecided. Only A's order "
        "has A1 first.",
        start=12, messages="[cd]~b.Block@12", view="decisions", cells=("a/1", "[bcd]/2")),
    Caption(13,
        "Ordering must stop at the first undecided slot, because another validator may have "
        "committed its block. Had B, C and D waited, a later leader block would have committed A1 "
        "for them too.",
        messages="[bc]~a.Block@8 a~b.Block@8 [cd]~b.Block@12", view="decisions",
        cells=("a/1", "b/2")),
)  # fmt: skip
