"""Signed generals: the captions that explain its long scenarios step by step."""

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
        start=6, messages="3~4.Signed@6 1~2.Signed@6 2~1.Signed@6", cells="[124]/retreat"),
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
