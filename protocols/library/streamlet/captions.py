"""Streamlet: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

IGNORES_GAPS = (
    Caption(3,
        "Validators build a chain from genesis (epoch 0). Each epoch's leader extends a notarised "
        "block: one with three received votes. Here votes arrive an epoch late, so V1 cannot "
        "extend 1a yet, and proposes the rival 2a.",
        messages="v0~v1.Propose v[23]~v1.Vote@1 v1~v0.Propose@2", cells="[12]a/"),
    Caption(7,
        "The late votes notarise 1a, then 2a, and the next leaders extend one each: 3a follows "
        "1a, and 4a follows 2a. Such a fork is harmless as long as only one side becomes final.",
        start=3, messages="v[23]~v0.Propose v2~v0.Vote@3", cells="[34]a/"),
    Caption(8,
        "The votes for 3a arrive. The bug: any three adjacent notarised blocks finalise the "
        "middle one, even with epochs 0, 1 and 3. So 1a is final, and the rival chain from the "
        "skipped epoch 2 should be abandoned.",
        start=4, messages="v2~v0.Propose@4 v1~v0.Vote@5", cells=("genesis/", "[13]a/")),
    Caption(10,
        "The votes for 4a were already on their way. Now genesis, 2a and 4a are adjacent and "
        "notarised too, so the same faulty rule finalises 2a, which conflicts with 1a.",
        start=6, messages="v3~v0.Propose@6 v2~v0.Vote@7", cells=("genesis/", "[24]a/")),
    Caption(10,
        "The three adjacent blocks must come from consecutive epochs, so that no rival block is "
        "notarised in between. Here both chains skip epochs, so no block would be final.",
        messages="v0~v1.Propose@0 v[123]~v0.Propose@2-6"),
)  # fmt: skip

FINALISES_THIRD = (
    Caption(2,
        "Validators build a chain from genesis (epoch 0). Each epoch's leader proposes a block, "
        "here 1a. Three votes notarise it; the proposal counts as one. Three adjacent notarised "
        "blocks from consecutive epochs make the middle one final.",
        messages="v0~*.Propose v[23]~v1.Vote", cells="1a/"),
    Caption(4,
        "V1 proposes 2a, but the votes reach only V1. Genesis, 1a and 2a rightly finalise 1a. The "
        "bug: V1 also finalises the third block, 2a, although no other validator knows that 2a is "
        "notarised.",
        start=2, view="knowledge", messages="v1~v2.Propose v2~*.Vote@3", cells="v?/2"),
    Caption(6,
        "Validators vote only to extend a longest notarised chain that they know. For V0, V2 and "
        "V3, that chain ends at 1a, so they vote for 3a, a rival of 2a. V1 refuses, but their "
        "three votes notarise 3a.",
        start=4, view="knowledge", messages="v2~*.Propose v[03]~v2.Vote@5", cells="v1/[23]"),
    Caption(10,
        "Blocks 4a and 5a extend 3a, and even V1 votes for them: their chain is now a longest "
        "one. Epochs 3, 4 and 5 are consecutive, so this chain becomes final, including 3a, the "
        "rival of 2a.",
        start=6, messages="v[03]~v1.Propose v1~v0.Vote", cells="[345]a/"),
    Caption(10,
        "Finality must stop at the middle block: three validators are known to have seen that "
        "block notarised, because they voted for its child. V1 would have finalised only 1a, "
        "which 3a extends too.",
        messages="v2~v[01].Vote@3 v2~v1.Propose@4 v3~v1.Propose@6 v2~v1.Vote@9"),
)  # fmt: skip

ANY_CHAIN = (
    Caption(2,
        "Validators build a chain from genesis (epoch 0). Each epoch's leader proposes a block, "
        "here 1a. Three votes notarise it; the proposal counts as one. Two votes are delayed, so "
        "V2 does not see 1a notarised.",
        view="knowledge", messages="v0~*.Propose v[13]~v2.Vote@1", cells="v2/1"),
    Caption(4,
        "V0 and V1 see 2a notarised. Three adjacent notarised blocks from consecutive epochs make "
        "the middle one final: genesis, 1a and 2a finalise 1a. V3 still waits for V0's delayed "
        "vote.",
        start=2, view="knowledge", messages="v1~v[03].Propose v3~v[01].Vote@3 v0~v3.Vote@3",
        cells=("v[01]/1", "v3/2")),
    Caption(6,
        "V2 builds 3a on genesis, because the votes for 1a reach it only at tick 6. The bug: the "
        "others vote for 3a although they know a longer notarised chain. A rival of the final "
        "block 1a is notarised.",
        start=4, view="knowledge", messages="v3~v2.Vote@1 v2~*.Propose v[01]~v2.Vote@5",
        cells="v0/[123]"),
    Caption(10,
        "V3 sees 2a notarised only at tick 8, after extending 3a with 4a. V0 adds 5a. Epochs 3, 4 "
        "and 5 are consecutive, so 4a and its parent 3a become final, on a chain without 1a.",
        start=6, messages="v3~v0.Propose v0~v1.Propose v[12]~v0.Vote@9", cells="[345]a/"),
    Caption(10,
        "A validator may vote only for a block that extends a longest notarised chain it knows. "
        "V0, V1 and V3 would refuse 3a, so a leader that lags behind would only waste its epoch.",
        messages="v1~v0.Propose@2 v2~v0.Propose@4 v3~v0.Propose@6 v1~v0.Vote@9"),
)  # fmt: skip
