"""Ben-Or: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

THREE_COINS = (
    Caption(0,
        "Three nodes must agree on 0 or 1, although one may crash and messages may take any time. "
        "Each node first reports its estimate, the value that it currently favours. Nodes 0 and 1 "
        "report 0; Node 2 reports 1.",
        messages="*.Report@0", cells="[012]/0"),
    Caption(1,
        "A silent node may have crashed, so each node uses only the first two reports, including "
        "its own. If both agree, they are a majority, and the node proposes that value. Here, "
        "every node sees both values and proposes “unsure”.",
        start=0, messages="2~[01].Report@0 0~2.Report@0", cells="[012]/0"),
    Caption(2,
        "Each node sends its proposal and waits for another node's. It would adopt a proposed 0 or "
        "1, but sees only “unsure”, so it tosses a coin for its new estimate. Without coins, "
        "unlucky timing could prevent any decision.",
        start=1, messages="2~[01].Proposal@1 0~2.Proposal@1", cells="[012]/1"),
    Caption(4,
        "Reports and proposals form one phase, which repeats. All coins showed 1, so every node "
        "now reports and proposes 1. Two proposals for 1 let a node decide: others miss at most "
        "one proposal, so they must adopt 1 too.",
        start=2, messages="2~[01].Report.2@2 0~2.Report.2@2 2~[01].Proposal.2@3 0~2.Proposal.2@3",
        cells="[012]/2"),
    Caption(4,
        "All decide 1. Majorities overlap, so 0 and 1 are never both proposed in one phase. Once a "
        "node decides, all adopt its value. The coins eventually match, but that can take many "
        "phases.",
        messages=("2~[01].Report@0 0~2.Report@0 2~[01].Proposal@1 0~2.Proposal@1",
            "2~[01].Report.2@2 0~2.Report.2@2 2~[01].Proposal.2@3 0~2.Proposal.2@3")),
)  # fmt: skip

A_TICK_LATE = (
    Caption(1,
        "Three nodes must agree on 0 or 1. Each reports its estimate (favoured value) and acts on "
        "the first two reports, including its own. Node 2's report to Node 0 is late, so only "
        "Node 0 sees two 0s.",
        messages="[12]~0.Report@0 2~1.Report@0 0~2.Report@0", cells="[012]/0"),
    Caption(2,
        "Two equal reports are a majority, so Node 0 proposes 0; the others send “unsure”. Nodes 0 "
        "and 2 adopt 0 as their estimate. Deciding would be unsafe: Node 1 misses that proposal "
        "and tosses a coin, which shows 1.",
        start=1, messages="2~[01].Proposal@1 0~2.Proposal@1", cells="[012]/1"),
    Caption(4,
        "The nodes report and propose again, in phase 2. Nodes 0 and 2 each count two proposals "
        "for 0, enough to decide. Node 1 misses at most one of those proposals, so it must see a "
        "0, and adopts it.",
        start=3, messages="2~[01].Proposal.2@3 0~2.Proposal.2@3", cells="[012]/2"),
    Caption(5,
        "Node 1 decides 0 in phase 3. Delays may change which value wins, but cannot split the "
        "nodes: a decision needs two equal proposals, so every other node sees one and adopts "
        "that value.",
        messages="2~0.Report@0 0~2.Proposal@1 2~[01].Proposal.2@3 0~2.Proposal.2@3 2~1.Decided@4"),
)  # fmt: skip

TWO_CRASH = (
    Caption(1,
        "Five nodes must agree on 0 or 1, but Nodes 0 and 1 have crashed. The others report their "
        "estimates (favoured values). Waiting for all five reports would block for ever, so each "
        "node waits for three, including its own.",
        messages="[234]~[234].Report@0", cells="[234]/0"),
    Caption(2,
        "A node may propose a value only if three nodes report it: a majority of all five, since "
        "the silent nodes might only be slow. Two 1s are too few, so all send “unsure” and toss "
        "coins for new estimates.",
        start=1, messages="[234]~[234].Proposal@1", cells="[234]/1"),
    Caption(4,
        "All three coins show 1. In the next phase, each live node therefore counts three reports "
        "of 1 and proposes 1. Three equal proposals let a node decide, and the three live nodes "
        "can supply them alone.",
        start=2, messages="[34]~2.Report.2@2 [234]~[234].Proposal.2@3", cells="[234]/2"),
    Caption(4,
        "Two of five nodes may crash, so a node never waits for more than three. Those three are "
        "still a majority, so two crashes can neither block the nodes nor make them disagree.",
        messages=("[34]~2.Report@0 [34]~2.Proposal@1 [34]~2.Report.2@2",
            "[234]~[234].Proposal.2@3")),
)  # fmt: skip

HALF_MAY_CRASH = (
    Caption(1,
        "Four nodes (n = 4) must agree on 0 or 1, even if two crash (f = 2). Each reports its "
        "estimate (favoured value). Since two nodes might never answer, each waits for only two "
        "reports, including its own.",
        messages="2~0.Report@0 3~1.Report@0 0~[23].Report@0", cells="[0123]/0"),
    Caption(2,
        "To propose a value, a node needs three equal reports: a majority of all four nodes. Two "
        "reports can never be enough. Every node therefore sends “unsure”, and then tosses a coin "
        "for its new estimate.",
        start=1, messages="2~0.Proposal@1 3~1.Proposal@1 0~[23].Proposal@1", cells="[0123]/1"),
    Caption(3,
        "Node 3 now counts two reports of 1, and must still send “unsure”. If two nodes were "
        "enough to propose and to decide, Nodes 0 and 3 could decide 1, while Nodes 1 and 2 decide "
        "0.",
        start=2, messages="0~3.Report.2@2 1~2.Report.2@2", cells="[0123]/1"),
    Caption(4,
        "The majority rule prevents disagreement, but here it also prevents every decision. The "
        "nodes that remain after f crashes must still be a majority, so Ben-Or needs n > 2f.",
        messages="0~3.Report@0 0~3.Proposal@1 0~3.Report.2@2 0~3.Proposal.2@3"),
)  # fmt: skip

BUILT_AGAINST_LIES = (
    Caption(1,
        "Six nodes must agree on 0 or 1, even if one lies. All begin with 1, so 1 is the only "
        "valid decision. Each node reports its value to all others, but Node 5, the traitor, "
        "reports 0.",
        messages="5~*.Report@0", cells="[01234]/0"),
    Caption(1,
        "A traitor may stay silent, so Node 0 waits for only five reports, including its own. At "
        "most one of them is a lie. That leaves four 1s, exactly as many equal reports as it "
        "needs to propose 1.",
        start=0, messages="[1245]~0.Report@0"),
    Caption(2,
        "Node 5 lies again and proposes 0. One proposal could be a lie, so it takes two to change "
        "a node's value, and four to decide. Node 0 counts four proposals for 1, including its "
        "own, and decides 1.",
        start=1, messages="[1245]~0.Proposal@1", cells="[01234]/1"),
    Caption(2,
        "With six nodes, four honest votes remain even if one node is slow and another lies. Any "
        "two groups of four share an honest node, so the traitor cannot get two different values "
        "through.",
        messages="[15]~0.Report@0 [1245]~0.Proposal@1"),
)  # fmt: skip
