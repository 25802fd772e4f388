"""Challenges for leases: what a client can do after its lease has expired."""

from protocols.kernel import Challenge, Fault, Level

BOTH = "&do=request:c1:change:value=a@0&do=request:c2:change:value=b@1"

CHALLENGES = (
    Challenge(
        "two-holders",
        "Make two clients believe they hold the lock",
        f"n=2{BOTH}",
        "two_holders",
        {},
        Level.EASY,
        "The lock is leased for a limited time. Without any crash or lost message, make two "
        "clients believe at the same time that they have the lock.",
    ),
    Challenge(
        "written-over",
        "Overwrite a newer change with an expired lease",
        f"n=2&mutation=no-fencing{BOTH}",
        "in_order",
        {},
        Level.MIDDLING,
        "This storage does not compare fencing tokens. Let a client with an expired lease "
        "overwrite a change that was made under a newer lease.",
    ),
    Challenge(
        "numbered",
        "Can a late write get past fencing tokens?",
        f"n=2{BOTH}",
        "in_order",
        {Fault.CRASH: 1},
        Level.MIDDLING,
        "This storage compares fencing tokens. You may pause clients as long as you like and crash "
        "one node. Can a client still overwrite a change that was made under a newer lease?",
        asks=True,
    ),
)
