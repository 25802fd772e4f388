"""Total-order broadcast: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

SAME_ORDER = (
    Caption(0,
        "P1, P2 and P3 each keep a copy of a bank account with balance 1000. P1 broadcasts (sends "
        "to all) a deposit, A, and P2 broadcasts interest, B. The order changes the balance, so "
        "all three members need one order.",
        messages="*.Broadcast@0", picture="map"),
    Caption(1,
        "Broadcasts arrive in different orders, so each member first proposes a priority: a place "
        "in the order, after all places that it knows. “2.3” means place 2, proposed by P3; the 3 "
        "only breaks ties.",
        start=0, messages="*.Broadcast", view="proposals", cells="p3/*"),
    Caption(2,
        "Each sender waits for all three proposals and announces the largest as the agreed "
        "priority: 2.3 for A, 2.1 for B. A broadcast can thus move later in the order than a "
        "member proposed, but never earlier.",
        start=1, messages="*.Proposal *.Agreed@2", view="proposals", cells="agreed/*",
        picture="view"),
    Caption(2,
        "Each member queues the broadcasts by priority, and delivers (applies) the first once its "
        "priority is agreed. P1 holds back A (2.3): it does not know B's agreed priority yet, "
        "which could be as low as P1's proposal, 2.1.",
        start=1, messages="*~p1.Proposal p2~p1.Agreed@2", view="queues", cells="p1/*"),
    Caption(3,
        "The agreed priorities arrive. B's 2.1 is smaller than A's 2.3, so every member delivers "
        "B, then A, and has balance 1200. Any new broadcast would get higher proposals, so it "
        "cannot slip in ahead.",
        start=2, messages="*.Agreed", view="queues", cells="p?/1"),
    Caption(3,
        "All members deliver in the order of the same agreed priorities, so their copies stay "
        "equal. This method, the ISIS algorithm, needs no leader, but waits for every member: one "
        "crash blocks it.",
        start=0, messages="p1~*.Broadcast *~p1.Proposal *.Agreed"),
)  # fmt: skip
