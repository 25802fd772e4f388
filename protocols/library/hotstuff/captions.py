"""HotStuff: the captions that explain its scenarios step by step."""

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

STEADY = (
    Caption(1,
        "Four servers, called replicas, must execute the same commands in the same order, even if "
        "one crashes or lies. They take turns to lead; each turn is a view. Replica 1 proposes "
        "block 1a: view 1, command a.",
        messages="1~*.Proposal", cells="1a/"),
    Caption(2,
        "A lying leader could propose two blocks, so replicas vote, once per view. The next "
        "leader collects three votes: a certificate for 1a. No rival in view 1 can get three too, "
        "unless an honest replica voted twice.",
        start=0, messages="*~2.Vote", cells="1a/"),
    Caption(5,
        "Later leaders must not drop 1a. Block 2b extends 1a, so its certificate counts as a "
        "second one for 1a. Block 3c carries it to the replicas, which lock 1a: they refuse rival "
        "branches, unless shown a newer certificate.",
        start=2, view="newest_blocks", messages="[23]~*.Proposal *~3.Vote", cells="?/locked"),
    Caption(7,
        "A single locked replica could be outvoted. But three replicas vote for 3c, and so have "
        "locked 1a. Even if one lies, no rival can get three votes. After three certificates from "
        "consecutive views, executing 1a is therefore safe.",
        start=4, view="newest_blocks", messages="*~0.Vote 0~*.Proposal", cells="?/executed"),
    Caption(9,
        "The work on successive blocks overlaps. The votes for 4d do three jobs: they certify 4d, "
        "lock 3c, and let the replicas execute 2b. From now on, every view executes one more "
        "block.",
        start=6, view="newest_blocks", messages="*~1.Vote 1~*.Proposal@8", cells="1/*"),
    Caption(9,
        "Certificates exclude rivals within a view, and locks exclude them in later views, so all "
        "replicas execute the same chain. Votes go to one leader, not to everyone, so a view "
        "costs only six messages.",
        view="newest_blocks", messages="*.Proposal@0-6 *.Vote@0-5", cells="?/executed"),
)  # fmt: skip

SAME_LEADER = (
    Caption(2,
        "Replicas take turns to lead one view each, and propose blocks: 1a is view 1, command a. "
        "Three votes certify a block. Replica 0 has crashed, so any votes sent to it would be "
        "lost.",
        messages="1~*.Proposal *~1.Vote", cells="1a/"),
    Caption(9,
        "Executing 1a takes certificates from three consecutive views: for 1a, 2b and 3c. "
        "Normally the next leader, Replica 0, would collect the votes for 3c. Here each leader "
        "collects its own, so Replica 3 certifies 3c.",
        start=6, messages="3~[12].Proposal *~3.Vote", cells="1a.2b.3c/"),
    Caption(13,
        "View 4, which Replica 0 should lead, times out. The replicas send the next leader their "
        "newest certificate (NewView), so the one for 3c survives. Replica 1 passes it on with "
        "block 5d, and all three execute 1a.",
        start=10, messages="*~1.NewView 1~[23].Proposal", cells=("1a/", "*.3c/")),
    Caption(25,
        "Views 5, 6 and 7 certify three blocks in a row again. After another timeout, Replica 1 "
        "announces the certificate for 7f. The replicas execute 5d, and the waiting blocks 2b and "
        "3c before it.",
        start=19, messages="*~3.Vote *~1.NewView 1~[23].Proposal", cells="*.5d/"),
    Caption(26,
        "When each leader collects the votes for its own block, a crashed leader wastes only its "
        "own view. Three working leaders in a row then produce the three certificates that a "
        "block needs.",
        messages="2~1.Vote@1 1~2.Vote@4 2~3.Vote@7 3~1.NewView@10 1~2.Proposal@12 1~2.Proposal@24"),
)  # fmt: skip

FIVE = (
    Caption(2,
        "Five replicas take turns to lead one view each, and propose blocks: 1a is view 1, "
        "command a. The next leader certifies a block with four votes. Replica 0 has crashed, but "
        "four voters remain.",
        messages="1~*.Proposal *~2.Vote", cells="1a/"),
    Caption(7,
        "Executing 1a takes certificates from three consecutive views. That needs four working "
        "leaders in a row: three propose, and the fourth collects the last votes. Replicas 1 to 4 "
        "do so before Replica 0's turn comes.",
        start=4, messages="3~4.Proposal [12]~4.Vote 4~[123].Proposal",
        cells=("1a/", "*.2b/", "*.3c/")),
    Caption(13,
        "The votes for 4d go to Replica 0 and are lost. After a timeout, the replicas send "
        "Replica 1 their newest certificate (NewView), for 3c. Replica 1 extends 3c and proposes "
        "command d again, as 6d.",
        start=7, messages="1~0.Vote@7 *.NewView 1~2.Proposal", cells=("*.4d/", "*.6d/")),
    Caption(19,
        "The same four leaders work in a row again, and certify 6d, 7e and 8f. The replicas "
        "execute 6d, and the waiting blocks 2b and 3c before it. Dropping 4d was safe: no replica "
        "had executed it.",
        start=16, messages="3~4.Proposal [12]~4.Vote 4~[123].Proposal", cells=("*.4d/", "*.6d/")),
    Caption(20,
        "A timeout replaces a crashed leader, and four working leaders in a row get a block "
        "executed. With one crash, five replicas still have four such leaders; four replicas "
        "would not.",
        messages="1~2.Proposal@0-12 2~3.Proposal@2-14 3~4.Proposal@4-16 1~0.Vote@7"),
)  # fmt: skip

SEVEN = (
    Caption(2,
        "Seven replicas take turns to lead one view each, and propose blocks: 1a is view 1, "
        "command a. The next leader certifies a block with five votes. Replica 0 has crashed, but "
        "six voters remain.",
        messages="1~[02].Proposal *~2.Vote", cells="1a/"),
    Caption(10,
        "A block is executed once it and the next two blocks are certified in consecutive views. "
        "Replica 0 does not lead before view 7, so the crash costs nothing yet: 1a, 2b and 3c are "
        "executed.",
        start=6, messages="4~5.Proposal 5~6.Proposal 1~[56].Vote",
        cells=("*.3c/", "*.4d/", "*.5e/")),
    Caption(17,
        "The votes for 6f go to Replica 0 and are lost. Waiting would stop everything, so the "
        "replicas time out, and send Replica 1 their newest certificate (NewView), for 5e. "
        "Replica 1 extends 5e with 8f.",
        start=11, messages="1~0.Vote@11 [236]~1.NewView 1~2.Proposal", cells=("*.6f/", "*.8f/")),
    Caption(23,
        "The chain skips views 6 and 7, where a rival could have been certified unseen. So "
        "execution needs three consecutive views again. Only when 8f, 9g and 10h are certified do "
        "the replicas execute 4d, 5e and 8f.",
        start=18, messages="2~3.Proposal 3~4.Proposal 1~4.Vote 4~[15].Proposal",
        cells=("*.8f/", "*.9g/", "*.10h/")),
    Caption(24,
        "A timeout replaces the crashed leader, and the next leader extends the newest certified "
        "block. Execution only pauses, until three consecutive views have certified their blocks "
        "again.",
        messages="4~1.Proposal@6-22 1~0.Vote@11 6~1.NewView@14 1~2.Proposal@0-16"),
)  # fmt: skip

TWO_BLOCKS = (
    Caption(2,
        "Replicas agree on a chain of blocks, taking turns to lead one view each. Block 1a is "
        "view 1, command a. The next leader certifies it with three votes. That leader, Replica "
        "2, is a traitor.",
        messages="1~*.Proposal *~2.Vote", cells="1a/"),
    Caption(4,
        "Replica 2 sends 2a to Replicas 0 and 1, but 2b to Replica 3, to split the chain. Honest "
        "replicas vote only once per view. Counting its own vote, Replica 3 has two for each "
        "block, so neither is certified.",
        start=2, messages="2~*.Proposal *~3.Vote", cells="1a.2?/"),
    Caption(9,
        "Without a certificate, Replica 3 cannot propose, and the replicas time out. They send "
        "the next leader their newest certificate (NewView), for 1a. Replica 0 extends 1a with "
        "4b, and leaves both rivals behind.",
        start=6, messages="*.NewView 0~*.Proposal", cells="1a.4b/"),
    Caption(15,
        "Blocks 4b, 5c and 6d are certified in three consecutive views, which is the rule for "
        "executing a block. The replicas execute 1a and 4b. None has executed 2a or 2b, so the "
        "lie has only cost time.",
        start=12, messages="2~3.Proposal [01]~3.Vote 3~*.Proposal",
        cells=("*.4b/", "*.5c/", "*.6d/")),
    Caption(16,
        "An honest replica votes once per view, and any two groups of three voters share an "
        "honest replica. A lying leader can therefore waste views, but never get two blocks of "
        "one view certified.",
        messages="2~[13].Proposal@2 1~3.Vote@3 0~1.Proposal@8 3~1.Proposal@14"),
)  # fmt: skip
