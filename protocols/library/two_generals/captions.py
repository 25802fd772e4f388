"""Two generals: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

NOTHING_LOST = (
    Caption(5,
        "Two armies win only if both attack at dawn; an army that attacks alone loses. Their "
        "generals, A and B, can only send messengers, and the enemy may catch any messenger. "
        "General A sends the order to attack.",
        view="knowledge"),
    Caption(11,
        "General A cannot see whether the order arrived, and does not want to attack alone. "
        "General B therefore confirms the order with an acknowledgement, Ack 1. Now General A "
        "knows that the order arrived.",
        start=6, cells="*order*/a"),
    Caption(17,
        "General B cannot see whether Ack 1 arrived, so General A confirms it with Ack 2. Now "
        "General A does not know whether Ack 2 arrived. Each further Ack would only pass this "
        "doubt to the other general.",
        start=12, cells="*Ack?2*/a"),
    Caption(18,
        "The generals must stop somewhere, so they have agreed on three messages in advance. At "
        "dawn, each general attacks if every message addressed to him has arrived. Here all three "
        "messages arrived.",
        start=12, cells="At*/*"),
    Caption(18,
        "The generals were lucky: General A attacked without knowing whether Ack 2 arrived. Every "
        "exchange ends with an unconfirmed message, so no protocol can guarantee agreement if "
        "messages can be lost.",
        cells="*Ack?2*/a"),
)  # fmt: skip

LAST_LOST = (
    Caption(11,
        "Two generals must attack together at dawn, but any message may be lost. They plan three "
        "messages: the order and two acknowledgements (Acks). Each general attacks only if every "
        "message addressed to him arrives. The first two messages arrive.",
        view="knowledge"),
    Caption(17,
        "General A confirms Ack 1 with Ack 2, which is dropped. General A cannot notice the loss: "
        "Ack 2 is the last message of the plan, so no answer is due.",
        start=12, cells="*Ack?2*/*"),
    Caption(18,
        "General A has received all that he expected, and attacks. General B lacks Ack 2. For all "
        "he knows, Ack 1 was lost and General A will not attack, so General B holds back.",
        start=12, cells=("*Ack?1*/b", "At*/*")),
    Caption(18,
        "A fourth message would not help, because it could be lost in the same way. The sender of "
        "the last message never learns whether it arrived, so no number of Acks guarantees "
        "agreement.",
        cells="*Ack?2*/a"),
)  # fmt: skip
