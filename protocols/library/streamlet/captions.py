"""Streamlet: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

IGNORES_GAPS = (
    Caption(3,
        "Validators build a chain from genesis (epoch 0). Each epoch's leader extends a notarised "
        "block: one with three received votes. Here votes arrive an epoch late, so V1 cannot "
        "extend 1a yet, and proposes the rival 2a.",
        picture="view", messages="v0~v1.Propose v[23]~v1.Vote@1 v1~v0.Propose@2", cells="[12]a/"),
    Caption(7,
        "The late votes notarise 1a, then 2a, and the next leaders extend one each: 3a follows "
        "1a, and 4a follows 2a. Such a fork is harmless as long as only one side becomes final.",
        start=3, picture="view", messages="v[23]~v0.Propose v2~v0.Vote@3", cells="[34]a/"),
    Caption(8,
        "The votes for 3a arrive. The bug: any three adjacent notarised blocks finalise the "
        "middle one, even with epochs 0, 1 and 3. So 1a is final, and the rival chain from the "
        "skipped epoch 2 should be abandoned.",
        start=4, end="*.Vote", picture="view", messages="v2~v0.Propose@4 v1~v0.Vote@5",
        cells=("genesis/", "[13]a/")),
    Caption(10,
        "The votes for 4a were already on their way. Now genesis, 2a and 4a are adjacent and "
        "notarised too, so the same faulty rule finalises 2a, which conflicts with 1a.",
        start=6, end="*.Vote", picture="view", messages="v3~v0.Propose@6 v2~v0.Vote@7",
        cells=("genesis/", "[24]a/")),
    Caption(10,
        "The three adjacent blocks must come from consecutive epochs, so that no rival block is "
        "notarised in between. Here both chains skip epochs, so no block would be final.",
        picture="view", messages="v0~v1.Propose@0 v[123]~v0.Propose@2-6", cells="[1234]a/"),
)  # fmt: skip

FINALISES_THIRD = (
    Caption(2,
        "Validators build a chain from genesis (epoch 0). Each epoch's leader proposes a block, "
        "here 1a. Three votes notarise it; the proposal counts as one. Three adjacent notarised "
        "blocks from consecutive epochs make the middle one final.",
        end="*.Vote", picture="view", messages="v0~*.Propose v[23]~v1.Vote", cells="1a/"),
    Caption(4,
        "V1 proposes 2a, but the votes reach only V1. Genesis, 1a and 2a rightly finalise 1a. The "
        "bug: V1 also finalises the third block, 2a, although no other validator knows that 2a is "
        "notarised.",
        start=2, end="*.Vote", view="knowledge", messages="v1~v2.Propose v2~*.Vote@3",
        cells="v?/2"),
    Caption(6,
        "Validators vote only to extend a longest notarised chain that they know. For V0, V2 and "
        "V3, that chain ends at 1a, so they vote for 3a, a rival of 2a. V1 refuses, but their "
        "three votes notarise 3a.",
        start=4, end="*.Vote", view="knowledge", messages="v2~*.Propose v[03]~v2.Vote@5",
        cells="v1/[23]"),
    Caption(10,
        "Blocks 4a and 5a extend 3a, and even V1 votes for them: their chain is now a longest "
        "one. Epochs 3, 4 and 5 are consecutive, so this chain becomes final, including 3a, the "
        "rival of 2a.",
        start=6, picture="view", messages="v[03]~v1.Propose v1~v0.Vote", cells="[345]a/"),
    Caption(10,
        "Finality must stop at the middle block: three validators are known to have seen that "
        "block notarised, because they voted for its child. V1 would have finalised only 1a, "
        "which 3a extends too.",
        picture="view", messages="v2~v[01].Vote@3 v2~v1.Propose@4 v3~v1.Propose@6 v2~v1.Vote@9",
        cells="[23]a/"),
)  # fmt: skip

ANY_CHAIN = (
    Caption(2,
        "Validators build a chain from genesis (epoch 0). Each epoch's leader proposes a block, "
        "here 1a. Three votes notarise it; the proposal counts as one. Two votes are delayed, so "
        "V2 does not see 1a notarised.",
        end="*.Vote", view="knowledge", messages="v0~*.Propose v[13]~v2.Vote@1", cells="v2/1"),
    Caption(4,
        "V0 and V1 see 2a notarised. Three adjacent notarised blocks from consecutive epochs make "
        "the middle one final: genesis, 1a and 2a finalise 1a. V3 still waits for V0's delayed "
        "vote.",
        start=2, end="*.Vote", view="knowledge",
        messages="v1~v[03].Propose v3~v[01].Vote@3 v0~v3.Vote@3", cells=("v[01]/1", "v3/2")),
    Caption(6,
        "V2 builds 3a on genesis, because the votes for 1a reach it only at tick 6. The bug: the "
        "others vote for 3a although they know a longer notarised chain. A rival of the final "
        "block 1a is notarised.",
        start=4, end="*.Vote", view="knowledge",
        messages="v3~v2.Vote@1 v2~*.Propose v[01]~v2.Vote@5", cells="v0/[123]"),
    Caption(10,
        "V3 sees 2a notarised only at tick 8, after extending 3a with 4a. V0 adds 5a. Epochs 3, 4 "
        "and 5 are consecutive, so 4a and its parent 3a become final, on a chain without 1a.",
        start=6, picture="view", messages="v3~v0.Propose v0~v1.Propose v[12]~v0.Vote@9",
        cells="[345]a/"),
    Caption(10,
        "A validator may vote only for a block that extends a longest notarised chain it knows. "
        "V0, V1 and V3 would refuse 3a, so a leader that lags behind would only waste its epoch.",
        picture="view", messages="v1~v0.Propose@2 v2~v0.Propose@4 v3~v0.Propose@6 v1~v0.Vote@9",
        cells="[13]a/"),
)  # fmt: skip

STEADY = (
    Caption(1,
        "Four servers, the validators V0 to V3, must agree on one chain of blocks, even if one "
        "server crashes or lies. They take turns as leader. V0 proposes block 1a, to follow the "
        "first block, genesis.",
        messages="*.Propose", cells="1a/"),
    Caption(2,
        "Each turn is an epoch; 1a is from epoch 1. Three votes notarise (approve) a block; the "
        "proposal counts as one. Honest validators vote once per epoch, so even a lying leader "
        "cannot get two blocks notarised.",
        start=0, end="*.Vote", messages="v0~v1.Propose v[23]~v1.Vote", cells="1a/"),
    Caption(3,
        "A later leader might miss the votes for 1a, and propose a rival. To limit such splits, "
        "validators vote only for a block that extends a longest notarised chain they know. V1's "
        "block 2a does: it extends 1a.",
        start=2, picture="view", messages="v1~*.Propose v[03]~v2.Vote@3", cells="[12]a/"),
    Caption(6,
        "When three adjacent notarised blocks come from consecutive epochs, the middle one is "
        "final: it will never be replaced. Genesis (epoch 0), 1a and 2a finalise 1a. Then 1a, 2a "
        "and 3a finalise 2a.",
        start=3, end="*.Vote", picture="view", messages="v[03]~v1.Vote v2~v1.Propose",
        cells="[123]a/"),
    Caption(6,
        "Why is 2a safe? Epochs 1 to 3 have their blocks, so a rival must come later. But the "
        "voters for 3a know the chain to 2a, and refuse to extend anything shorter. A rival "
        "cannot get three votes.",
        start=4, end="*.Vote", picture="view", view="knowledge",
        messages="v2~*.Propose v[013]~v2.Vote@5", cells="v?/2"),
    Caption(12,
        "Every epoch repeats the same two steps, propose and vote, and finalises the previous "
        "block. Late messages can delay finality, but cannot make two rival blocks final: the "
        "argument counts votes, not time.",
        picture="view", messages="v[023]~v1.Propose@0-8 v1~v0.Propose@2-10 v[023]~v1.Vote@11",
        cells="[456]a/"),
)  # fmt: skip

LATE_VOTES = (
    Caption(3,
        "Validators build a chain from genesis. In each epoch, a leader proposes a block, and "
        "three votes notarise it. The votes for 1a are delayed, so the next leader, V1, cannot "
        "extend 1a, and proposes the rival 2a.",
        messages="v0~*.Propose v[23]~v1.Vote@1 v1~*.Propose@2", cells="[12]a/"),
    Caption(4,
        "Nobody has seen 1a notarised yet, so all vote for 2a too. Then all votes arrive, and "
        "both rivals are notarised, although nobody has lied. If notarised meant final, the chain "
        "would now be split for good.",
        start=1, end="*.Vote", picture="view", messages="v[23]~v0.Vote@1-3", cells="[12]a/"),
    Caption(6,
        "V2 extends 2a with 3a, which is notarised. Validators vote only to extend a longest "
        "notarised chain, so 1a's branch gets no more votes. Nothing is final yet: that takes "
        "three adjacent notarised blocks from consecutive epochs.",
        start=5, end="*.Vote", picture="view", messages="v2~*.Propose@4 v[13]~v0.Vote@5",
        cells="[23]a/"),
    Caption(8,
        "Block 4a is notarised. Blocks 2a, 3a and 4a come from consecutive epochs, so the middle "
        "one, 3a, is final, and 2a before it. Block 1a is abandoned, which breaks no promise: it "
        "was never final.",
        start=6, picture="view", messages="v3~*.Propose v[12]~v0.Vote@7", cells="[234]a/"),
    Caption(8,
        "Late votes can notarise rival blocks. Finality therefore takes three adjacent notarised "
        "blocks from consecutive epochs. These epochs can notarise nothing else, and a later "
        "rival of the middle block extends too short a chain.",
        picture="view",
        messages="v0~v1.Propose@0 v2~v1.Vote@1 v[123]~v0.Propose@2-6 v[12]~v0.Vote@7",
        cells="[234]a/"),
)  # fmt: skip

DEAD_LEADER = (
    Caption(3,
        "Validators build a chain from genesis; in each epoch, another leader proposes a block. "
        "V0 has crashed, so epoch 1 has none. Nobody waits for V0: the clock ends the epoch, and "
        "V1 proposes 2a.",
        messages="v1~*.Propose", cells="2a/"),
    Caption(8,
        "Three votes notarise a block; the proposal counts as one, so V0 is not needed. Three "
        "adjacent notarised blocks from consecutive epochs finalise the chain up to the middle "
        "one: 2a, 3a and 4a finalise 2a and 3a.",
        start=4, end="*.Vote", picture="view",
        messages="v[23]~v1.Propose v3~v1.Vote@5 v2~v1.Vote@7", cells="[234]a/"),
    Caption(14,
        "Epoch 5 is V0's turn again, and stays empty. Blocks 6a and 7a are notarised, but "
        "finalise nothing. The validators cannot tell a crash from late messages, so the gap "
        "could hide a notarised rival.",
        start=10, end="*.Vote", picture="view", messages="v1~v2.Propose v2~v1.Propose v3~v1.Vote",
        cells="[467]a/"),
    Caption(16,
        "With 8a, three epochs are consecutive again, so 4a, 6a and 7a become final. Leaders "
        "change by the clock, so a crashed leader only leaves a gap. No special procedure has to "
        "replace it.",
        picture="view",
        messages="v1~v2.Propose@2-10 v2~v3.Propose@4-12 v3~v1.Propose@6-14 v2~v1.Vote@15",
        cells="[678]a/"),
)  # fmt: skip
