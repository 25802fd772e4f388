"""Two-phase commit: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

TELLS_FIRST = (
    Caption(1,
        "Three sites must all commit a transaction, or all abort it. The Coordinator asks for "
        "votes with Prepare. Each site sends yes, a promise to follow the Coordinator's decision, "
        "and is “in doubt” until it learns that decision.",
        messages="*.Prepare *.Vote@1", cells="p?/vote"),
    Caption(4,
        "The Coordinator decides to commit. The bug: it sends the decision before writing it to "
        "its log on disk. It crashes after telling Site 1, so Site 1 commits on a decision that "
        "the Coordinator has forgotten.",
        start=2, cells=("c/outcome", "p1/outcome")),
    Caption(18,
        "Sites 2 and 3 time out and ask the other nodes for the decision. Site 1 answers "
        "“commit”, so both commit too. A commit is permanent: no site can undo it.",
        start=16, messages="*~p1.DecisionReq p1~*.Decision", cells="p[23]/outcome"),
    Caption(25,
        "The Coordinator restarts and finds no decision in its log. Although all sites voted yes, "
        "it concludes that it never sent “commit”, and aborts. That conclusion is safe only if "
        "decisions are logged before they are sent.",
        start=17, messages="p1~*.Decision", cells="c/outcome"),
    Caption(25,
        "The Coordinator must log its decision before it tells any site. After the restart, it "
        "would then find “commit” in its log and repeat that decision.",
        messages="*.Vote@1 c~p1.Decision@2 p1~*.Decision@17"),
)  # fmt: skip

COMMIT = (
    Caption(0,
        "A transaction, such as a bank transfer, changes three databases, the sites. All must "
        "keep the changes (commit), or all undo them (abort). A site may be unable to commit, so "
        "the Coordinator first asks each with “Prepare”.",
        messages="*.Prepare@0", picture="map"),
    Caption(1,
        "Phase 1 is the vote. A yes promises that the site can commit and will obey the "
        "Coordinator. The site logs it (writes it to disk) to survive a crash. It is now in "
        "doubt: it must not decide alone.",
        start=0, messages="*.Prepare *.Vote@1", cells="p?/vote"),
    Caption(3,
        "A single “no” or a missing vote would mean abort. All three votes are yes, so the "
        "Coordinator decides to commit. It logs the decision before it tells any site, so it "
        "cannot decide differently after a crash.",
        start=1, messages="*.Vote *.Decision@3", cells="c/*"),
    Caption(5,
        "Phase 2 spreads the decision. Each site commits, as it has promised, and confirms with "
        "an Ack (acknowledgement). With all three Acks, the Coordinator knows that no site will "
        "ask for the decision again.",
        start=3, cells="p?/outcome"),
    Caption(5,
        "All sites agree, because each promises first and only the Coordinator decides. The "
        "price: if the Coordinator crashes after the votes, sites that have voted yes may have to "
        "wait until it restarts."),
)  # fmt: skip
