"""Byzantine generals: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

SIX_GENERALS = (
    Caption(5,
        "The loyal Commander orders “attack”, and every loyal lieutenant should obey. But a "
        "commander might lie, so the lieutenants compare what they heard, in two rounds of "
        "relaying: the algorithm OM(2). Lieutenants 4 and 5 are traitors.",
        view="majorities:1", cells="0/0"),
    Caption(11,
        "In round 2, each lieutenant reports the order to the others. Lieutenant 1 hears “attack” "
        "from Lieutenants 2 and 3, and “retreat” from the two traitors. He cannot tell which "
        "reports are lies.",
        start=6, messages="*~1.Order@6", view="majorities:1", cells="[2345]/0"),
    Caption(17,
        "In round 3, the lieutenants relay each other's reports, in case a traitor told them "
        "different things. But traitors can lie here too: Lieutenant 3 truthfully relays “Lt 2 "
        "said attack”, while both traitors claim “Lt 2 said retreat”.",
        start=12, messages="[345]~1.Order.2@12", view="majorities:1", cells="2/[123]"),
    Caption(18,
        "Each row of reports gives Lieutenant 1 one vote, by majority. The rows for Lieutenants 2 "
        "and 3 tie, and a tie means retreat. With the two traitors' rows, retreat outvotes the "
        "Commander's “attack” 4 to 1.",
        start=12, messages="2~1.Order.2@12 [45]~1.Order.3@12", view="majorities:1",
        cells=("0/", "[23]/"), picture="view"),
    Caption(18,
        "Without signatures, tolerating m traitors takes more than 3m generals: seven for two "
        "traitors. With a seventh general, three true reports about each loyal lieutenant would "
        "outvote the two lies.",
        messages="0~1.Order@0 2~1.Order@6 5~1.Order.2@12"),
)  # fmt: skip

TOO_FEW_ROUNDS = (
    Caption(5,
        "All loyal lieutenants must make the same decision, although the Commander and Lieutenant "
        "6 are traitors. The Commander tells Lieutenants 1, 3 and 5 to attack, and the others to "
        "retreat.",
        cells="0/*"),
    Caption(11,
        "The algorithm OM(1) has one round of relaying: each lieutenant reports his order to the "
        "others. His own order and each report count as one vote. Without Lieutenant 6, every "
        "loyal lieutenant will count three “attack” and two “retreat”.",
        start=6, messages="[2345]~1.Order@6", cells=("0/1", "[2345]/1")),
    Caption(12,
        "The sixth vote decides. Lieutenant 6 tells Lieutenants 1, 3 and 5 “attack”, which wins 4 "
        "to 2. He tells Lieutenants 2 and 4 “retreat”, which makes a tie, and a tie means "
        "retreat.",
        start=6, messages="6~*.Order@6", cells="6/*"),
    Caption(12,
        "One round of relaying tolerates only one traitor. With a second round of relaying, the "
        "loyal lieutenants would compare what Lieutenant 6 told them, and all count the same vote "
        "for him.",
        messages="0~[14].Order@0 6~[14].Order@6"),
)  # fmt: skip

SCRIPTED_SPLIT = (
    Caption(5,
        "All loyal lieutenants must make the same decision, although the Commander and Lieutenant "
        "6 are traitors. The Commander tells Lieutenants 4 and 5 to retreat, and the others to "
        "attack.",
        cells="0/*"),
    Caption(11,
        "The algorithm OM(1) has one round of relaying: each lieutenant reports his order to the "
        "others. His own order and each report count as one vote. Without Lieutenant 6, every "
        "loyal lieutenant will count three “attack” and two “retreat”.",
        start=6, messages="[2345]~1.Order@6", cells=("0/1", "[2345]/1")),
    Caption(12,
        "Lieutenant 6 can now choose each decision. His “attack” gives Lieutenants 1 and 2 a "
        "majority of 4 to 2. His “retreat” gives Lieutenants 3, 4 and 5 a tie, and a tie means "
        "retreat.",
        start=6, messages="6~*.Order@6", cells="6/*"),
    Caption(12,
        "Seven generals tolerate two traitors only with two rounds of relaying. In the second, "
        "the loyal lieutenants would compare what Lieutenant 6 told them, and all count his vote "
        "as “retreat”.",
        messages="0~[14].Order@0 6~[13].Order@6"),
)  # fmt: skip

ONE_LIAR = (
    Caption(5,
        "Four generals must act together, but one may be a traitor who lies, like a faulty "
        "computer. The Commander orders his three lieutenants to attack. All loyal lieutenants "
        "must decide alike, and must obey the Commander if he is loyal.",
        cells="0/*"),
    Caption(11,
        "A lieutenant cannot simply obey: a lying Commander could have given each lieutenant a "
        "different order. Each therefore reports the order that he received to the other two. "
        "Lieutenants 1 and 2 truthfully report “attack”.",
        start=6, messages="[12]~*.Order", cells="[12]/*"),
    Caption(11,
        "Lieutenant 3 is the traitor, and falsely reports “retreat”. The others cannot tell who "
        "lies: the Commander might really have told Lieutenant 3 to retreat.",
        start=6, messages="3~*.Order", cells="3/*"),
    Caption(12,
        "The lieutenants need not find the liar. Each counts his order and the two reports as "
        "three votes, and follows the majority. For Lieutenants 1 and 2, “attack” wins 2 to 1.",
        start=6, messages="*~[12].Order", cells="*/1"),
    Caption(12,
        "A lying lieutenant is outvoted by two true votes. If the Commander lies instead, all "
        "three lieutenants report truthfully, count the same votes and still agree. One traitor "
        "therefore cannot divide four generals."),
)  # fmt: skip

THREE_GENERALS = (
    Caption(5,
        "Loyal lieutenants must decide alike (agreement), and must obey a loyal Commander "
        "(validity). Here there are only three generals, and Lieutenant 2 is a traitor. The loyal "
        "Commander orders both lieutenants to attack.",
        cells="0/*"),
    Caption(11,
        "A commander might lie, so the lieutenants report the order to each other, and follow the "
        "majority of what they hear. Lieutenant 2 falsely reports “retreat”. Lieutenant 1 now has "
        "one “attack” and one “retreat”: a tie.",
        start=6, messages="[12]~*.Order", cells="[02]/1"),
    Caption(12,
        "A tie means retreat, so Lieutenant 1 disobeys. Why not always obey? A lying Commander "
        "could have told a loyal Lieutenant 2 to retreat. Lieutenant 1 would hear exactly the same "
        "messages, and obeying would divide the two lieutenants.",
        start=6, cells="*/1"),
    Caption(12,
        "Lieutenant 1 cannot tell which general lies, so no rule is right in both cases. Without "
        "signed messages, one traitor requires four generals: a second loyal lieutenant would "
        "break the tie.",
        messages="0~*.Order@0 2~1.Order@6"),
)  # fmt: skip

SEVEN_GENERALS = (
    Caption(5,
        "The loyal Commander orders “attack”, and every loyal lieutenant should obey. Lieutenants "
        "5 and 6 are traitors who always say “retreat”. The lieutenants compare what they heard in "
        "two rounds of relaying: the algorithm OM(2).",
        view="majorities:1", cells="0/0"),
    Caption(12,
        "In round 2, each lieutenant reports the order to the others. Lieutenant 1 hears “attack” "
        "from Lieutenants 2, 3 and 4, and “retreat” from the traitors. He cannot tell which "
        "reports are lies.",
        start=6, messages="*~1.Order@6", view="majorities:1", cells="[23456]/0",
        end="*.Order"),
    Caption(18,
        "In round 3, the lieutenants relay each other's reports. Both traitors falsely claim “Lt 2 "
        "said retreat”. But Lieutenants 3 and 4 relay “attack”. With Lieutenant 2's own report, "
        "three true reports stand against two lies.",
        start=12, messages="[3456]~1.Order.2@12", view="majorities:1", cells="2/[01234]",
        end="*.Order"),
    Caption(18,
        "Each row of reports gives Lieutenant 1 one vote, by majority. The rows for the loyal "
        "Lieutenants 2, 3 and 4 give “attack”. With the Commander's order, attack wins 4 to 2.",
        start=12, messages="[3456]~1.Order.2@12", view="majorities:1", cells="[0234]/",
        picture="view"),
    Caption(18,
        "All loyal lieutenants attack, because the true reports about each outnumber the two lies. "
        "With six generals, the reports would tie. Without signed messages, tolerating m traitors "
        "takes more than 3m generals.",
        messages="0~1.Order@0 2~1.Order@6 [35]~1.Order.2@12", view="majorities:1",
        cells="Decision.1/"),
)  # fmt: skip

ENOUGH_ROUNDS = (
    Caption(5,
        "All loyal lieutenants must decide alike, although the Commander and Lieutenant 6 are "
        "traitors. The Commander tells Lieutenants 1, 3 and 5 to attack, and the others to "
        "retreat.",
        view="majorities:4", cells="0/0"),
    Caption(12,
        "In round 2, the lieutenants report their orders to each other. Lieutenant 6 tells "
        "Lieutenants 1, 3 and 5 “attack”, but Lieutenants 2 and 4 “retreat”. If each followed the "
        "majority of what he has heard, they would now disagree.",
        start=6, messages="6~*.Order@6", view="majorities:4", cells="6/0",
        end="*.Order"),
    Caption(18,
        "In round 3, the lieutenants therefore relay every report that they received. Lieutenant 4 "
        "now knows all five reports of Lieutenant 6: three “attack” and two “retreat”. Every loyal "
        "lieutenant collects the same five reports.",
        start=12, messages="[1235]~4.Order.5@12", view="majorities:4", cells="6/[01234]",
        end="*.Order"),
    Caption(18,
        "Each row of reports gives one vote, by majority. Lieutenant 4 counts “attack” for "
        "Lieutenant 6, although he heard “retreat” from him. Like all loyal lieutenants, he "
        "attacks, by 4 votes to 2.",
        start=12, messages="[1235]~4.Order.5@12", view="majorities:4", cells="6/",
        picture="view"),
    Caption(18,
        "Round 3 makes all loyal lieutenants count the same vote for Lieutenant 6, so they decide "
        "alike. Each tolerated traitor costs one round of relaying. The algorithm OM(2) therefore "
        "relays in rounds 2 and 3.",
        messages="0~[14].Order@0 6~[14].Order@6 1~4.Order.5@12", view="majorities:4",
        cells=("Decision.4/", "6/")),
)  # fmt: skip

SCRIPTED_HARMLESS = (
    Caption(5,
        "All loyal lieutenants must decide alike, although the Commander and Lieutenant 6 are "
        "traitors. The Commander tells Lieutenants 4 and 5 to retreat, and the others to attack.",
        view="majorities:1", cells="0/0"),
    Caption(12,
        "In round 2, the lieutenants report their orders to each other. Lieutenant 6 tells "
        "Lieutenants 1 and 2 “attack”, and the others “retreat”. If each now followed the majority "
        "of what he has heard, only Lieutenants 1 and 2 would attack.",
        start=6, messages="6~*.Order@6", view="majorities:1", cells="6/0",
        end="*.Order"),
    Caption(18,
        "The algorithm OM(2) therefore relays twice: in round 3, the lieutenants pass on every "
        "report. Lieutenant 1 learns that three of the five reports of Lieutenant 6 were "
        "“retreat”. Every loyal lieutenant collects the same five reports.",
        start=12, messages="[2345]~1.Order.5@12", view="majorities:1", cells="6/[01234]",
        end="*.Order"),
    Caption(18,
        "Each row of reports gives one vote, by majority, so Lieutenant 6 counts as “retreat”. "
        "Every loyal lieutenant has three votes for each order. A tie means retreat, so all "
        "retreat.",
        start=12, messages="[2345]~1.Order.5@12", view="majorities:1", cells="6/",
        picture="view"),
    Caption(18,
        "No lieutenant relies on what he alone was told: each takes the majority of what all were "
        "told. The traitors can still influence the decision, but cannot divide the loyal "
        "lieutenants.",
        messages="0~[14].Order@0 6~[13].Order@6 3~1.Order.5@12",
        view="majorities:1", cells=("Decision.1/", "6/")),
)  # fmt: skip

BOTH_FLIP = (
    Caption(5,
        "All loyal lieutenants must decide alike. The Commander and Lieutenant 3 are traitors who "
        "invert every message. The Commander should order “attack”, but tells every lieutenant "
        "“retreat”.",
        view="majorities:1", cells="0/0"),
    Caption(12,
        "In round 2, each lieutenant reports his order to the others. Lieutenant 3 inverts it "
        "again and reports “attack”. The loyal lieutenants truthfully report “retreat”.",
        start=6, messages="*~1.Order@6", view="majorities:1", cells="3/0",
        end="*.Order"),
    Caption(18,
        "In round 3, the lieutenants relay each other's reports. Lieutenant 3 falsely claims “Lt 2 "
        "said attack”. But Lieutenant 1 also has four true reports about Lieutenant 2, which "
        "outvote this lie.",
        start=12, messages="[3456]~1.Order.2@12", view="majorities:1", cells="2/[01234]",
        end="*.Order"),
    Caption(18,
        "Each row of reports gives one vote, by majority, so retreat wins 5 to 1. A traitor "
        "Commander may choose the outcome; majority voting only ensures that all loyal lieutenants "
        "decide alike.",
        messages="0~1.Order@0 [23]~1.Order@6 [34]~1.Order.2@12", view="majorities:1",
        cells="Decision.1/"),
)  # fmt: skip

TWO_TRAITORS = (
    Caption(5,
        "All loyal lieutenants must decide alike. Four generals tolerate one traitor, but here "
        "both the Commander and Lieutenant 3 lie. The Commander tells Lieutenant 1 to attack and "
        "Lieutenant 2 to retreat.",
        cells="0/[12]"),
    Caption(11,
        "The lieutenants report their orders to each other, and count the order and each report as "
        "one vote. Without the report of Lieutenant 3, Lieutenants 1 and 2 each have one “attack” "
        "and one “retreat”.",
        start=6, messages="1~2.Order 2~1.Order", cells=("1/2", "2/1")),
    Caption(12,
        "The third vote decides, and it comes from the traitor. Lieutenant 3 reports “attack” to "
        "Lieutenant 1 and “retreat” to Lieutenant 2. Each follows his majority of 2 to 1.",
        start=6, messages="3~*.Order", cells="3/*"),
    Caption(12,
        "Without signed messages, no algorithm works if a third or more of the generals lie. One "
        "traitor defeats three generals, and two traitors defeat up to six.",
        messages="0~[12].Order@0 3~*.Order@6"),
)  # fmt: skip
