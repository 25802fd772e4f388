"""CRDTs: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

FORGETS_TOMBSTONES = (
    Caption(3,
        "Three replicas of a shopping list hold milk, under the unique tag a1. While a partition "
        "isolates C, Replica A removes milk. A's list now shows nothing, but A keeps the tag, "
        "marked as removed: a tombstone.",
        cells="a/milk*"),
    Caption(7,
        "Replica A sends its state, but only B receives it. In B's merge, the tombstone wins over "
        "milk. The bug: A deletes its tombstone after sending it once, although C has not seen "
        "it.",
        start=6, cells="[ab]/milk*"),
    Caption(15,
        "B has the same bug: it sends its state, then deletes its tombstone. Replica A gets the "
        "tombstone back, but C misses it again. C still has milk, and B has no record that milk "
        "was removed.",
        start=13, cells="[bc]/milk*"),
    Caption(22,
        "The partition heals, and C sends its old state, with milk. Without the tombstone, B "
        "cannot tell a removed item from a new one, so B adds milk again.",
        start=15, messages="c~b.State", cells="b/*"),
    Caption(22,
        "A replica may delete a tombstone only when every replica has seen it. With its "
        "tombstone, B would recognise tag a1 as removed, however late the old state arrives.",
        messages="a~*.State@6 b~*.State@13 c~b.State@20"),
)  # fmt: skip

THREE_COUNTERS = (
    Caption(6,
        "Three servers, the replicas, count the likes of one photo. Each must count without "
        "waiting for the others, yet all must reach the same total. So far, Replica A has counted "
        "10 likes, B has 20, and C has 40.",
        start=6, messages="a~*.State@6", cells=("a/a", "b/b", "c/c"), picture="view"),
    Caption(7,
        "A replica's state has one entry per replica, and the counter is their sum. Each replica "
        "increases only its own entry, so updates never conflict. A sends its state: B now shows "
        "30, and C shows 50.",
        start=6, cells=("[bc]/a", "[bc]/value")),
    Caption(15,
        "B sends its state, which repeats A's 10. Adding would count that 10 twice. A receiver "
        "therefore merges: for each entry it keeps the larger number. Entries only grow, so the "
        "larger number is the newer one.",
        start=13, cells="[ac]/[ab]"),
    Caption(23,
        "C sends its state, and all replicas show 70. Replicas keep sending their whole states "
        "regularly, so a later message makes up for any lost one.",
        start=20, cells="?/value"),
    Caption(23,
        "Keeping the larger number gives the same result in any order, even with duplicates. "
        "Replicas with the same updates therefore agree. A data type with such a merge is a "
        "conflict-free replicated data type (CRDT).",
        start=6, messages="*.State"),
)  # fmt: skip
