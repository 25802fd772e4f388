"""CRDTs: the prepared scenarios."""

from protocols.kernel import Action, Preset

from . import captions

PRESETS = (
    Preset("add-wins", "OR-Set: an add wins over a concurrent remove",
        "data=or-set&start=alike&do=request:a:remove:item=milk@3&do=request:b:add:item=milk@5",
        "Replica A removes milk from the list. Replica B has not seen the removal and adds "
        "milk again. After all merges, every replica shows milk.",
        "Let Replica C remove milk at tick 17: C has seen that B added milk, and milk "
        "disappears.",
        action=Action("Let Replica C remove milk at tick 17",
            "&do=request:c:remove:item=milk@17", ("converged=holds", "a.value=nothing"))),
    Preset("unseen-tag", "OR-Set: a remove affects only observed tags",
        "data=or-set&start=empty&do=request:a:add:item=milk@2&do=request:b:add:item=milk@4"
        "&do=request:c:remove:item=milk@9",
        "Replicas A and B both add milk, each with its own tag. Replica C has seen only the "
        "tag of Replica A and removes only this tag, so milk stays in the set.",
        "Let Replica C remove milk at tick 15 instead: C has then seen both tags, and no milk "
        "is left.",
        action=Action("Let Replica C remove milk later",
            "data=or-set&start=empty&do=request:a:add:item=milk@2"
            "&do=request:b:add:item=milk@4&do=request:c:remove:item=milk@15",
            ("converged=holds", "a.value=nothing"))),
    Preset("three-counters", "G-Counter: three replicas converge",
        "",
        "The three replicas have added 10, 20 and 40 to their own counters. Each replica sends "
        "its state to the others, 6 messages in all, and every replica then shows 70.",
        "Drop one State message and duplicate another: every replica still shows 70 in the end.",
        action=Action("Drop one State and duplicate another",
            "do=drop:a~b.State&do=copy:b~a.State",
            ("converged=holds", "b.value=70",
             "tick 7: dropped a~b.State", "tick 14: delivered b~a.State*2")),
        captions=captions.THREE_COUNTERS),
    Preset("below-zero", "PN-Counter: a replica briefly goes below zero",
        "data=pn-counter&start=empty&do=request:a:increment:by=2@2"
        "&do=request:c:decrement:by=1@4",
        "Replica C subtracts 1 before it has seen that Replica A added 2, and shows -1. After "
        "all merges, every replica shows 1.",
        "Let Replica B count down by 2 at tick 5: every replica then ends at -1.",
        action=Action("Let Replica B count down by 2", "&do=request:b:decrement:by=2@5",
            ("converged=holds", "a.value=-1"))),
    Preset("offline", "Offline updates merge after a partition",
        "data=or-set&start=alike&do=cut:a,b/c@1&do=request:a:remove:item=milk@3"
        "&do=request:b:add:item=eggs@5&do=request:c:add:item=tea@9&do=heal@17",
        "A partition separates Replica C from the others. All replicas still accept updates. "
        "After the partition heals, every replica shows eggs and tea.",
        "Let Replica C add milk at tick 10: the new tag keeps milk in every set.",
        action=Action("Let Replica C add milk at tick 10", "&do=request:c:add:item=milk@10",
            ("converged=holds", "a.value~milk"))),
    Preset("all-at-once", "Convergence despite loss, duplicates and a crash",
        "do=drop:a~b.State&do=copy:b~a.State:2&do=delay:b~c.State:12&do=crash:c@9"
        "&do=recover:c@11",
        "The network drops one State message, duplicates a second and delays a third. Replica C "
        "crashes and restarts. Every replica still shows 70 in the end.",
        "Isolate Replica A from tick 20 to tick 40 too: the replicas need longer, but every "
        "replica still shows 70 in the end.",
        action=Action("Isolate Replica A until tick 40", "&do=cut:a/b,c@20&do=heal@40",
            ("converged=holds", "right_value=holds", "a.value=70", "sent=16"))),
    Preset("adds-up", "A non-idempotent merge counts an update twice",
        "mutation=adds-up",
        "Replica B sends its state back to Replica A. The state contains Replica A's own increment"
        " of 10, and Replica A adds this increment to its counter a second time.",
        "Fix the bug: Replica A then sees that it has already counted this increment, and does not"
        " add it again.",
        action=Action("Fix the bug", "", ("right_value=holds", "a.value=70"))),
    Preset("remove-wins", "Remove wins: a concurrent add is lost",
        "mutation=remove-wins&data=or-set&start=alike&do=request:a:remove:item=milk@3"
        "&do=request:b:add:item=milk@5",
        "Replica A removes milk while Replica B adds milk. The removal also deletes the milk "
        "that Replica B has just added.",
        "Fix the bug: Replica A then removes only the old tag, and the milk that Replica B "
        "has added stays.",
        action=Action("Fix the bug",
            "data=or-set&start=alike&do=request:a:remove:item=milk@3"
            "&do=request:b:add:item=milk@5", ("right_value=holds", "a.value=milk"))),
    Preset("reuses-tags", "A reused tag makes a new item disappear",
        "mutation=reuses-tags&data=or-set&start=alike&do=request:b:remove:item=milk@3"
        "&do=crash:a@4&do=recover:a@5&do=request:a:add:item=milk@8",
        "Every added item gets a tag. After a crash, Replica A reuses the tag a1 when it adds milk"
        " again. Replica B has already removed the tag a1, so the new milk disappears.",
        "Fix the bug: Replica A then uses the new tag a2, and the milk stays.",
        action=Action("Fix the bug",
            "data=or-set&start=alike&do=request:b:remove:item=milk@3&do=crash:a@4"
            "&do=recover:a@5&do=request:a:add:item=milk@8",
            ("a.entries~milk a2", "b.value=milk"))),
    Preset("forgets-tombstones", "Without tombstones, a removed item comes back",
        "mutation=forgets-tombstones&data=or-set&start=alike&do=cut:a,b/c@1"
        "&do=request:a:remove:item=milk@3&do=heal@17",
        "Replicas A and B have removed milk and deleted the record of the removal (the "
        "tombstone). Replica C was offline, still has milk and brings milk back to Replica B.",
        "Fix the bug: Replica B then keeps the tombstone, and milk does not come back.",
        action=Action("Fix the bug",
            "data=or-set&start=alike&do=cut:a,b/c@1&do=request:a:remove:item=milk@3"
            "&do=heal@17", ("right_value=holds", "b.value=nothing")),
        captions=captions.FORGETS_TOMBSTONES),
)  # fmt: skip
