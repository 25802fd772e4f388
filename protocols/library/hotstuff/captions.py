"""HotStuff: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

DEAD_LEADER = (
    Caption(2,
        "Replicas agree on a chain of blocks, taking turns to lead one view each. Block 1a (view "
        "1, command a) is certified when the next leader has three votes for it. Replica 0 has "
        "crashed.",
        messages="1~*.Proposal@0 *~2.Vote", cells="1a/"),
    Caption(6,
        "Committing (executing) 1a takes three certificates from views in a row: for 1a, 2b and "
        "3c. Block 2b is certified, but the votes for 3c go to the next leader, the crashed "
        "Replica 0.",
        start=3, messages="1~3.Vote 3~[12].Proposal *~0.Vote", cells="1a.2b.3c/"),
    Caption(12,
        "The replicas time out, and send the next leader their newest certified block (NewView). "
        "Replica 1 extends 2b with 5c. The chain now skips views 3 and 4, so the count to three "
        "starts again.",
        start=8, messages="*.NewView 1~[23].Proposal *~2.Vote", cells="1a.2b.5c/"),
    Caption(16,
        "Blocks 5c and 6d are certified, but the votes for 7e go to Replica 0 again. Each turn "
        "of the crashed replica wastes two views: its own, and the view whose votes it should "
        "collect.",
        messages="1~3.Vote 3~[12].Proposal *~0.Vote", cells="*.7e/"),
    Caption(16,
        "Three leaders must propose, and a fourth must collect the last votes, so one of them is "
        "always Replica 0. A fifth replica would help; so would leaders that collect their own "
        "votes.",
        messages="1~2.Proposal@0-10 2~3.Proposal@2-12 3~2.Proposal@4-14 2~0.Vote@5-15"),
)  # fmt: skip

_1A_IS_CERTIFIED = Caption(2,
    "Replicas agree on a chain of blocks, taking turns to lead one view each. Three votes certify "
    "block 1a (view 1, command a). The next leader collects the votes, and announces the "
    "certificate with its own block.",
    messages="1~*.Proposal *~2.Vote", cells="1a/")  # fmt: skip

TWO_CHAIN = (
    _1A_IS_CERTIFIED,
    Caption(4,
        "Replica 3 certifies 2b: a second certificate for its parent, 1a. This should only lock "
        "1a, so that Replica 3 refuses rivals without a newer certificate. The bug: Replica 3 "
        "already executes 1a, which no other replica has locked.",
        start=2, view="newest_blocks", messages="2~*.Proposal *~3.Vote",
        cells=("3/executed", "[12]/locked")),
    Caption(7,
        "A partition drops Replica 3's proposal, which carries the certificate of 2b. So the "
        "others never lock 1a. They time out and turn to the next leader (NewView), the traitor "
        "Replica 0.",
        start=4, view="newest_blocks", messages="3~*.Proposal *.NewView", cells="[123]/locked"),
    Caption(10,
        "Replica 0 ignores 1a, and starts a new chain with block 4a. No lock stops Replicas 1 "
        "and 2 from voting for 4a, so 4a is certified. The chain goes on without the executed "
        "block.",
        messages="0~2.Proposal 2~1.Vote", cells=("1a/", "4a/")),
    Caption(10,
        "Executing a block needs a third certificate, which proves that two honest replicas have "
        "locked the block. No rival can then get three votes. Replica 3 would not have executed "
        "1a.",
        messages="1~2.Proposal@0 0~3.Vote@3 3~2.Proposal@4 0~2.Proposal@8 2~1.Vote@9"),
)  # fmt: skip

IGNORES_GAPS = (
    Caption(3,
        "Replicas take turns to lead one view each, and propose a block. Three votes certify "
        "block 1a (view 1, command a). Only Replica 2 learns this: its next proposal, which "
        "carries the certificate, is dropped.",
        messages="1~2.Proposal [03]~2.Vote 2~*.Proposal", cells="1a/"),
    Caption(9,
        "After a timeout, Replica 3 leads. It knows no certificate, so it proposes the rival 3a, "
        "which Replica 0 certifies. The proposal that announces this second certificate is "
        "dropped too.",
        start=6, messages="3~0.Proposal [12]~0.Vote 0~*.Proposal", cells=("1a/", "3a/")),
    Caption(17,
        "After more timeouts, Replica 2 reports the certificate of 1a in a NewView. The new "
        "leader, Replica 1, extends 1a with 5b. This chain jumps from view 1 to view 5, and the "
        "rival 3a lies in the gap.",
        start=14, messages="2~1.NewView 1~[03].Proposal [03]~2.Vote", cells=("1a.5b/", "3a/")),
    Caption(19,
        "The bug: Replica 3 executes 1a once 1a, 5b and 6c are certified, despite the gap in "
        "their views. The rival 3a has a newer certificate than 1a, so replicas that miss this "
        "news could still switch to 3a.",
        start=17, messages="2~*.Proposal *~3.Vote", cells=("1a/", "1a.5b/", "1a.5b.6c/")),
    Caption(19,
        "Executing needs certified blocks from three consecutive views, which leave no gap for a "
        "rival. Replica 3 would have waited until 7d is certified too: 5b, 6c and 7d.",
        messages="1~2.Proposal@0-15 3~0.Proposal@6 2~3.Proposal@17 0~3.Vote@18"),
)  # fmt: skip

WANTS_BOTH = (
    _1A_IS_CERTIFIED,
    Caption(5,
        "Replica 3 certifies 2b and thereby locks its parent, 1a: it now refuses chains without "
        "1a. A partition drops Replica 3's proposal, which carries this certificate, so no other "
        "replica locks 1a.",
        start=2, view="newest_blocks", messages="2~3.Proposal [01]~3.Vote 3~*.Proposal",
        cells="3/locked"),
    Caption(10,
        "The next leader, the traitor Replica 0, starts a rival chain with 4a. Replica 3 rightly "
        "refuses, but the other three votes certify 4a. Replica 0 then crashes, so every later "
        "certificate needs Replica 3's vote.",
        start=8, messages="0~[23].Proposal 2~1.Vote", cells=("1a/", "4a/")),
    Caption(11,
        "Block 5b carries the certificate of 4a, which is newer than the locked 1a and should "
        "override the lock. The bug: Replica 3 keeps its lock and refuses 5b. Only two replicas "
        "vote, and three are needed.",
        start=10, view="newest_blocks", messages="1~[23].Proposal",
        cells=("3/locked", "3/certified")),
    Caption(128,
        "A lock must yield to a newer certificate, which proves that three replicas have moved "
        "on. Replica 3 would then vote for 5b, and the replicas would execute 4a.",
        view="newest_blocks", cells="3/locked",
        messages="1~2.Proposal@0 0~3.Vote@3 3~2.Proposal@4 0~2.Proposal@8 1~3.Proposal@10"),
)  # fmt: skip
