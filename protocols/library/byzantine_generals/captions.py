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
        cells=("0/", "[23]/")),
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
        "retreat."),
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
        "attack."),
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
