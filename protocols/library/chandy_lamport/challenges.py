"""Challenges for the Chandy-Lamport snapshot: money on its way between two banks."""

from protocols.kernel import Challenge, Level

PAYS = "&do=request:0:pay:to=1,amount=10@0&do=request:0:snapshot@1"

CHALLENGES = (
    Challenge(
        "gone",
        "Make a snapshot miss coins without FIFO",
        f"n=2&fifo=0{PAYS}",
        "adds_up",
        {},
        Level.MIDDLING,
        "The channels do not keep messages in order. Take a snapshot that misses money, although "
        "no message is lost.",
    ),
    Challenge(
        "in-order",
        "Can a snapshot be wrong with FIFO channels?",
        f"n=2{PAYS}",
        "adds_up",
        {},
        Level.MIDDLING,
        "The channels keep messages in order. Send money and delay messages at any time: can the "
        "snapshot still show a wrong sum?",
        asks=True,
    ),
)
