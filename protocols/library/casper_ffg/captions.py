"""Casper FFG: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

LATE_VOTES = (
    Caption(1,
        "Validators want to make blocks final. Each epoch (three ticks) adds one block, its "
        "checkpoint. The vote g0→a1 links a source, the first block g0, to a target, the new a1. "
        "Each vote weighs 32: the voter's stake (deposit).",
        messages="*.Block v1~*.Vote@1", cells="a1/"),
    Caption(5,
        "Two thirds of the stake, here three votes, justify a target: it can be the source of "
        "later votes. But votes take four ticks. So a1 is justified only at tick 5, after the "
        "validators have voted g0→a2.",
        start=1, messages="v[12]~v0.Vote@1 v1~v0.Block v0~v1.Vote@4", cells="a1/"),
    Caption(11,
        "At tick 7, a2 is not justified yet, so the validators vote a1→a3, which justifies a3. "
        "But a link finalises its source only if it leads to the very next epoch, so a1 is not "
        "final.",
        start=6, picture="view", messages="v2~v0.Block v[12]~v0.Vote@7", cells="a[13]/"),
    Caption(14,
        "The votes a2→a4 skip an epoch too, and finalise nothing. The rule must be this strict: "
        "otherwise a rival branch could use the skipped epochs and become final as well.",
        start=9, picture="view", messages="v3~v0.Block v[12]~v0.Vote@10", cells="a[24]/"),
    Caption(14,
        "Late votes cost progress, not safety. To finalise a checkpoint, its votes must arrive "
        "before the next votes are due, so an epoch must be long enough for the network's delay.",
        picture="view", messages="v1~v0.Vote@1-10", cells="g0/"),
)  # fmt: skip

_A1_BECOMES_FINAL = (
    Caption(2,
        "To finalise blocks (checkpoints), validators vote source→target every epoch, each with a "
        "stake (deposit) of 32. Three votes g0→a1, from the first block to the new one, justify "
        "a1: it can be a source. A partition isolates V2.",
        messages="*.Block v[01]~v3.Vote", cells="a1/"),
    Caption(5,
        "V0, V1 and V3 vote a1→a2. Three votes from one epoch to the very next finalise their "
        "source: a1 must never be undone. But V0 and V1 are traitors, with half of the stake.",
        picture="view", messages="*.Block v[01]~v3.Vote", cells="a1/"),
)  # fmt: skip

SURROUND_VOTES = (
    *_A1_BECOMES_FINAL,
    Caption(8,
        "The partition heals. V2 has missed a1, so it builds the rival a3 on g0. Honest V3 votes "
        "a2→empty 3: its branch has no new block. But both traitors join V2 in voting g0→a3, "
        "which justifies a branch without a1.",
        picture="view", view="votes_by_epoch", messages="v2~v3.Block v[01]~v3.Vote", cells="V?/3"),
    Caption(11,
        "All vote a3→a4, so a3 is final too. But each traitor has signed a forbidden surround "
        "vote: g0→a3 starts earlier and ends later than its own a1→a2. Both traitors can be "
        "slashed: they lose stake.",
        picture="view", view="votes_by_epoch", messages="v3~v2.Block v[01]~v2.Vote",
        cells="V[01]/[23]"),
    Caption(11,
        "Casper cannot stop traitors with half of the stake, but it makes them pay. Any two "
        "conflicting final checkpoints leave signed votes that convict at least a third of the "
        "stake: accountable safety.",
        picture="view", messages="v[01]~v3.Vote@4 v[01]~v2.Vote@7-10", cells="a[13]/"),
)  # fmt: skip

LEAK_PARTITION = (
    Caption(2,
        "Validators vote on each epoch's checkpoint: its block, or “empty” if none arrives. Votes "
        "with two thirds of all stake (deposited money) justify it, the first step to finality. A "
        "partition leaves each side only 64 of 128.",
        messages="v0~*.Block v1~v[02].Vote", cells="a1/"),
    Caption(7,
        "Silent validators may have crashed, so the inactivity leak takes a quarter of their "
        "stake in each epoch. Each side does this to the other, and builds its own branch from "
        "the first block, g0.",
        picture="view", messages="v1~v0.Block v2~v3.Block v1~v2.Vote@4", cells=("a2/", "a3/")),
    Caption(9,
        "At tick 9, each side counts a total stake of 92, so its own 64 exceed two thirds, and "
        "its earlier votes suffice. V2 and V3 justify a3. V0 and V1 justify “empty 3”.",
        start=7, picture="view", messages="v1~v0.Vote v2~v3.Vote", cells=("a2.3/", "a3/")),
    Caption(11,
        "A justified checkpoint becomes final when two thirds vote from it to the very next "
        "epoch. V2 and V3 finalise a3; V0 and V1 finalise its rival “empty 3”. Nobody has "
        "cheated, so nobody is accountable or slashed (fined).",
        picture="view", messages="v1~v0.Vote v3~v2.Vote", cells=("a2.3/", "a3/")),
    Caption(11,
        "The leak restores finality after mass crashes, but a partition looks just like a crash. "
        "The price is safety: both sides can finalise while everyone follows the rules. Without "
        "the leak, both would wait.",
        picture="view", messages="v1~v0.Block@3 v2~v3.Block@6 v1~v0.Vote@10 v3~v2.Vote@10",
        cells=("a2.3/", "a3/")),
)  # fmt: skip

FINALISES_ACROSS_GAP = (
    Caption(2,
        "Each epoch, validators vote for a link source→target between blocks. Three votes, each "
        "of stake (weight) 32, justify the target. Block a1 is not justified yet: only V1 has "
        "received three votes, and V1 lacks the block.",
        messages="*.Block v[23]~v0.Vote@1", cells="a1/"),
    Caption(5,
        "V1 builds the rival a2 on the first block, g0, and crashes. Delayed votes justify a1 "
        "only at tick 5. By then, V0, V2 and V3 have voted for the newer a2, but one vote to each "
        "is delayed again.",
        start=1, messages="v1~v0.Block v3~v0.Vote@1 v2~v0.Vote@4", cells="a[12]/"),
    Caption(10,
        "A vote's source is the newest justified block. That is a1 at tick 7, so validators vote "
        "a1→a3. Then a delayed vote justifies a2, so they switch branches and vote a2→a4. Each "
        "link skips an epoch.",
        start=4, picture="view", messages="v3~v0.Vote@4 v2~v0.Vote@7 v2~v0.Vote@10",
        cells="a[34]/"),
    Caption(11,
        "Both links get their third vote. The bug: a link finalises its source even if it skips "
        "an epoch. So a1 and its rival a2 become final. Every vote was honest, so nobody is "
        "accountable or slashed (fined).",
        start=7, picture="view", messages="v3~v0.Vote@7-10", cells="a[12]/"),
    Caption(11,
        "Only a link to the very next epoch may finalise its source, which leaves no epoch free "
        "for a rival. Both links would then only justify, and a1 would never become final.",
        picture="view", messages="v0~v1.Block@0 v1~v0.Block@3 v3~v0.Vote@7-10", cells="a[1234]/"),
)  # fmt: skip

ONLY_DOUBLE_VOTES = (
    *_A1_BECOMES_FINAL,
    Caption(8,
        "The partition heals. V2 has missed a1, and builds the rival a3 on g0. The traitors "
        "should stay on a1's branch, but justify a3 with a surround vote: g0→a3 starts earlier "
        "and ends later than their own a1→a2.",
        picture="view", view="votes_by_epoch", messages="v2~v3.Block v[01]~v3.Vote",
        cells="V[01]/[23]"),
    Caption(11,
        "All vote a3→a4, so a3 is final too. The bug: validators are slashed (lose stake) only "
        "for two votes in one epoch. The traitors voted for the rival branches in different "
        "epochs, and go unpunished.",
        picture="view", view="votes_by_epoch", messages="v3~v2.Block v[01]~v2.Vote",
        cells="V[01]/[23]"),
    Caption(11,
        "Surround votes must be punished too: they let a rival branch jump over a final "
        "checkpoint. The conflict would still happen, but V0 and V1 would lose stake for it: "
        "accountable safety.",
        picture="view", messages="v[01]~v3.Vote@4 v[01]~v2.Vote@7-10", cells="a[13]/"),
)  # fmt: skip

LONGEST_CHAIN = (
    Caption(2,
        "Each epoch, validators vote for a checkpoint, normally a new block. Block a1 is late, so "
        "three vote g0→empty 1: no block follows the first block, g0, in epoch 1. Their stake "
        "(weight), 96 of 128, justifies (accepts) “empty 1”.",
        messages="v0~v1.Block v[123]~v0.Vote", cells="g0.1/"),
    Caption(4,
        "The late a1 is now a rival of “empty 1”. The bug: validators follow the longest chain, "
        "even if it lacks the justified checkpoint. So V1 builds block a2 on a1, where no vote "
        "can be valid.",
        start=2, picture="view", messages="v1~*.Block", cells=("a[12]/", "g0.1/")),
    Caption(5,
        "A vote must lead from a justified checkpoint to one of its descendants. All four "
        "validators vote “empty 1→a2”, but a2 does not descend from “empty 1”, so their votes are "
        "invalid and justify nothing.",
        start=3, picture="view", messages="v1~v0.Block v[123]~v0.Vote", cells=("a2/", "g0.1/")),
    Caption(11,
        "Blocks a3 and a4 make the wrong chain still longer, so no validator leaves it. Every "
        "vote arrives, but none counts, so no new block is justified or becomes final.",
        picture="view", messages="*~v0.Block v1~v0.Vote", cells="a[34]/"),
    Caption(12,
        "Validators must follow the longest chain from their highest justified checkpoint, so "
        "that their votes can count. V1 would then build a2 on “empty 1”, without a1, and a2 "
        "would become final.",
        picture="view", messages="v0~v1.Block@0 v2~v0.Vote@1-4 v1~v0.Block@3", cells="g0.1/"),
)  # fmt: skip

STEADY = (
    Caption(1,
        "A blockchain can split into rival branches, so users need to know which blocks will "
        "never be undone. Four servers, the validators V0 to V3, vote on that. V0 proposes block "
        "a1, which follows the first block, g0.",
        end="*.Block", messages="*.Block", cells="a1/"),
    Caption(1,
        "Validators vote once per epoch, a period of three ticks. The epoch's block is its "
        "checkpoint. A vote supports a branch by naming two of its checkpoints: g0→a1 means “from "
        "g0, go on to a1”.",
        start=0, messages="v0~v1.Block v1~*.Vote@1", cells=("g0/", "a1/")),
    Caption(2,
        "Anyone could run many servers, so votes count by stake: deposited money, here 32 each. "
        "Votes with two thirds of all stake justify a1: later votes may start from it. But a "
        "rival branch could still replace a1.",
        start=1, picture="view", messages="*~v0.Vote", cells="a1/"),
    Caption(5,
        "The votes a1→a2 justify a2. Because they lead to the very next epoch, they also finalise "
        "a1, for good. A rival branch would need some validators to vote again in epoch 1 or 2, "
        "or to jump over both.",
        picture="view", messages="v1~*.Block *~v0.Vote", cells="a[12]/"),
    Caption(8,
        "Two rules forbid that: never vote twice in one epoch, and never jump over your own vote, "
        "as g0→a3 would over a1→a2. Here, all obey. Votes are signed, so a cheater would be "
        "exposed and slashed: it loses stake.",
        picture="view", view="votes_by_epoch", messages="v2~*.Block *~v0.Vote", cells="V1/2"),
    Caption(18,
        "Each epoch justifies one checkpoint and finalises the one before. Any two groups with "
        "two thirds of the stake overlap, so finalising a rival branch would prove at least a "
        "third of the stake guilty.",
        picture="view", messages="v1~v0.Vote@1-16", cells="a[56]/"),
)  # fmt: skip

LEAK = (
    Caption(2,
        "Validators vote each epoch to make blocks final (irreversible). That needs two thirds of "
        "all stake (deposited money). V2 and V3 have crashed, so the votes g0→a1, from block g0 "
        "to a1, have only 64 of 128. Nothing becomes final.",
        messages="v0~v1.Block v1~*.Vote", cells="a1/"),
    Caption(6,
        "The inactivity leak takes a quarter of a validator's stake for each epoch without its "
        "vote. V2 and V3 each fall from 32 to 24, then 18. The voters' share grows, but 64 of 100 "
        "is still too little.",
        start=3, picture="view", messages="v1~v0.Block v1~v0.Vote", cells="a2/"),
    Caption(9,
        "Each epoch has a checkpoint, normally its block. V2 proposes none, so this checkpoint is "
        "“empty 3”. At tick 9, the total stake falls to 92, so 64 is enough to justify “empty 3”: "
        "later votes may start from it.",
        start=7, picture="view", messages="v1~v0.Vote v0~v1.Vote", cells="a2.3/"),
    Caption(11,
        "V0 and V1 vote from “empty 3” to the very next epoch. With two thirds of the stake, such "
        "votes finalise their start and all blocks before it. So a1 and a2 are final, although "
        "half the validators are down.",
        start=10, picture="view", messages="v1~v0.Vote v0~v1.Vote", cells=("a[12]/", "a2.3/")),
    Caption(15,
        "The leak shrinks silent validators' stake until the voters hold two thirds again. The "
        "price: a partition looks just like a crash, so its two sides could finalise conflicting "
        "branches.",
        picture="view", messages="v1~v0.Vote@1-13", cells="a2.3/"),
)  # fmt: skip
