"""Signed generals: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

PASSED_ALONG = (
    Caption(6,
        "SM(2) is an algorithm with three rounds of signed orders, which nobody can forge. The "
        "loyal Lieutenants 1 and 2 must decide alike. The Commander (C), one of three traitors, "
        "signs “retreat” for Lieutenant 3, but “attack” for the others.",
        messages="0~*.Signed@0", cells=("[12]/attack", "3/retreat")),
    Caption(12,
        "In round 2, each lieutenant should sign his order and send it to all the others. "
        "Lieutenant 3 (L3) sends “retreat” only to Lieutenant 4, and withholds it from the loyal "
        "lieutenants (the two red stubs).",
        start=6, messages="3~*.Signed@6 1~2.Signed@6 2~1.Signed@6", cells="[124]/retreat"),
    Caption(17,
        "In round 3, the last, an order needs three signatures, and the three traitors can supply "
        "them all. Lieutenant 4 sends “retreat” only to Lieutenant 1, who must accept the order "
        "but has no round left to relay it.",
        start=12, messages="4~1.Signed.2@12", cells="[12]/retreat"),
    Caption(18,
        "A lieutenant obeys if he holds exactly one order, and otherwise retreats. Lieutenant 1 "
        "holds two orders and retreats, while Lieutenant 2 has only ever seen “attack”. What the "
        "traitors decide does not matter.",
        start=12, messages="4~1.Signed.2@12", cells=("[12]/attack", "1/retreat")),
    Caption(18,
        "Three traitors require four rounds, SM(3). An order in the last round then needs four "
        "signatures, so a loyal lieutenant has signed it and sent it to the others.",
        messages="0~[13].Signed@0 3~4.Signed@6 4~1.Signed.2@12"),
)  # fmt: skip

TWO_ORDERS = (
    Caption(6,
        "A commander orders two lieutenants to attack or retreat. One of the three may be a "
        "traitor, yet loyal lieutenants must act alike, and obey a loyal commander. Here the "
        "Commander (C) is the traitor, and sends them opposite orders.",
        end="*.Signed", messages="0~*.Signed", cells=("1/attack", "2/retreat")),
    Caption(11,
        "Obeying immediately would split the lieutenants, so they compare orders in a second "
        "round. Each adds his signature and forwards his order. “attack (C, L1)” means: signed by "
        "the Commander, then by Lieutenant 1.",
        start=6, messages="[12]~[12].Signed", cells=("1/retreat", "2/attack")),
    Caption(11,
        "Lieutenant 1 now holds two orders. Without signatures, he could not tell whether the "
        "Commander or Lieutenant 2 had lied. But nobody can forge a signature, so two different "
        "signed orders prove that the Commander is the traitor.",
        start=0, messages="*.Signed", cells=("1/attack", "1/retreat")),
    Caption(12,
        "After the last round, all lieutenants apply the same rule: obey if you hold exactly one "
        "order, and otherwise retreat. Both hold the same two orders, so both retreat. What the "
        "traitor decides does not matter.",
        start=6, messages="[12]~[12].Signed", cells="[12]/Decision"),
    Caption(12,
        "Forwarding gives all loyal lieutenants the same orders, and signatures prevent forged "
        "ones. Each further traitor requires one more round, and every message must arrive within "
        "its round.",
        cells="[12]/Decision"),
)  # fmt: skip

HALF_TRAITORS = (
    Caption(6,
        "The loyal Lieutenants 1 to 4 must all attack or all retreat. The other four generals are "
        "traitors, including the Commander (C). In round 1, he signs “retreat” for some "
        "lieutenants and “attack” for others, to split them.",
        messages="0~[1234].Signed", cells=("[13]/retreat", "[24]/attack")),
    Caption(12,
        "In round 2, each lieutenant should sign and forward his order; “C, L3” lists the signers. "
        "Traitors withhold some messages (red stubs), but cannot stop the loyal lieutenants from "
        "telling each other. All four now hold both orders.",
        start=6, messages="4~[13].Signed@6 3~[24].Signed@6 6~[34].Signed@6",
        cells=("[13]/attack", "[24]/retreat")),
    Caption(18,
        "Loyal lieutenants sign and forward every new order. What if traitors reveal one only in "
        "round 5, the last? It then needs five signatures, which nobody can forge. With only four "
        "traitors, one signer is loyal and has told everyone.",
        start=12, messages="1~[23].Signed.2@12 5~1.Signed.2@12"),
    Caption(30,
        "After round 5, each lieutenant obeys if he holds exactly one order, and otherwise "
        "retreats. The four loyal lieutenants hold the same two orders, so all retreat. They "
        "count no votes, so they need no loyal majority.",
        start=6, messages="4~[13].Signed@6 3~[24].Signed@6", cells="[1234]/Decision"),
    Caption(30,
        "With one more round than there are traitors, every order that one loyal lieutenant "
        "accepts reaches all the others. Equal orders and the same rule give the same decision.",
        messages="0~[34].Signed@0 4~[13].Signed@6 3~[24].Signed@6", cells="[1234]/Decision"),
)  # fmt: skip
