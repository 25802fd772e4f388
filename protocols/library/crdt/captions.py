"""CRDTs: the captions that explain its long scenarios step by step."""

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
