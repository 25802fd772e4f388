"""Three-phase commit: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

_ALL_VOTE_YES = Caption(1,
    "Three sites must all commit a transaction, or all abort it. Each votes yes, and is “in "
    "doubt” until the Coordinator's PreCommit says “all voted yes”. This extra phase lets the "
    "sites finish alone if the Coordinator crashes.",
    messages="*.CanCommit *.Vote@1", cells="p?/vote")  # fmt: skip

CUT = (
    _ALL_VOTE_YES,
    Caption(5,
        "The Coordinator crashes after sending PreCommit only to Site 1. A partition then "
        "separates Site 1 from Sites 2 and 3, so only one side knows that all have voted yes.",
        start=2, cells="p?/pre"),
    Caption(28,
        "Site 1 times out, takes over as coordinator and asks for the others' states. No answer "
        "comes, so it treats both as crashed. The rule is to commit if any live site has "
        "PreCommit, so Site 1 commits.",
        start=18, messages="p1~*.StateReq", cells=("p1/pre", "p1/outcome")),
    Caption(36,
        "Site 2 has taken over on the other side, and treats Site 1 as crashed. Neither Site 2 "
        "nor Site 3 has PreCommit, so Site 2 concludes that no node can have committed, and "
        "aborts.",
        start=26, messages="p2~* p3~*", cells=("p[23]/pre", "p2/outcome")),
    Caption(36,
        "Three-phase commit is safe only without partitions, because a timeout cannot tell a "
        "crashed site from an unreachable one. Two-phase commit stays safe by making the sites "
        "wait.",
        messages="c~p1.PreCommit@2 p1~p2.StateReq@18 p2~*.StateReq@26 p3~p2.State@27"),
)  # fmt: skip

NO_ACK_ABORTS = (
    _ALL_VOTE_YES,
    Caption(4,
        "Sites 2 and 3 receive PreCommit and confirm it with an Ack. From now on, they will "
        "commit if they have to finish alone. Site 1 crashes, so its Ack never comes.",
        start=2, messages="*.PreCommit *.Ack", cells="p?/pre"),
    Caption(13,
        "The bug: the Coordinator aborts when it times out waiting for that Ack. It sends Abort "
        "only to the crashed Site 1, and then crashes too. Sites 2 and 3 cannot learn of the "
        "abort.",
        start=12, cells=("c/outcome", "p[23]/pre")),
    Caption(38,
        "Site 2 takes over as coordinator, asks for the others' states, and waits in vain for "
        "Site 1. Sites 2 and 3 both have PreCommit, which should mean that no node has aborted, "
        "so Site 2 commits.",
        start=28, cells=("p[23]/pre", "p2/outcome")),
    Caption(38,
        "After sending PreCommit, the Coordinator must commit even if an Ack is missing, because "
        "the sites may commit on their own. Site 1 has voted yes and can learn the outcome after "
        "a restart."),
)  # fmt: skip

RETURNS_AND_DECIDES = (
    _ALL_VOTE_YES,
    Caption(4,
        "The Coordinator crashes after sending PreCommit only to Site 1. Site 1 writes PreCommit "
        "to its log on disk and crashes too. No live site now knows that all have voted yes.",
        start=2, cells="p?/pre"),
    Caption(37,
        "Site 2 times out, takes over and asks for the others' states. No node commits before all "
        "live sites have PreCommit, and Sites 2 and 3 have none, so both can safely abort.",
        start=26, cells=("p[23]/pre", "p[23]/outcome")),
    Caption(50,
        "The bug: Site 1 restarts, finds PreCommit in its log, and commits without asking the "
        "others. But PreCommit only says that all voted yes, not what the others decided while "
        "Site 1 was down.",
        start=36, cells=("p1/pre", "p?/outcome")),
    Caption(50,
        "A site that voted yes and restarts undecided must ask the others for the outcome. Sites "
        "2 and 3 would answer Abort, and Site 1 would abort too.",
        messages="c~p1.PreCommit@2 p2~p3.StateReq@26 p3~p2.State@27 p2~p3.Abort@36"),
)  # fmt: skip

COMMIT = (
    Caption(0,
        "A transaction, such as a bank transfer, changes three databases, the sites. All must "
        "keep the changes (commit) or all undo them (abort), even if their Coordinator crashes. "
        "The Coordinator first asks each site whether it can commit.",
        messages="*.CanCommit@0", picture="map"),
    Caption(1,
        "Phase 1: each site votes yes and is then in doubt: it does not know the outcome. If the "
        "Coordinator committed now and crashed, the sites could not tell whether it had committed "
        "or aborted. They would have to wait.",
        start=0, messages="*.CanCommit *.Vote@1", cells="p?/vote"),
    Caption(3,
        "Phase 2 prevents that wait. Before any node commits, the Coordinator sends PreCommit, "
        "which means “all have voted yes”. Each site confirms with an Ack (acknowledgement).",
        start=1, messages="*.Vote *.PreCommit *.Ack@3", cells="p?/pre"),
    Caption(5,
        "Phase 3: only after the Acks does the Coordinator commit and send DoCommit. This order "
        "matters after a crash: if no running site has received PreCommit, no node can have "
        "committed, so aborting is safe.",
        start=3, messages="*.Ack *.DoCommit", cells="p?/outcome"),
    Caption(5,
        "If the Coordinator crashes, the sites finish alone: they commit if one has PreCommit, "
        "and otherwise abort. The price: an extra phase, and sites can disagree if a slow node is "
        "mistaken for crashed."),
)  # fmt: skip
