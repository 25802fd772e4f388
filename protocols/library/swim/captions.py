"""SWIM: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

PARTITION = (
    Caption(8,
        "To detect crashes, each member pings one random member per period of 12 ticks and expects "
        "an Ack. A partition separates A and B from C and D. All four Pings happen to cross it, "
        "and are blocked."),
    Caption(20,
        "No Ack arrives within the period, so each member suspects the member it pinged. A live "
        "member can refute a suspicion, but must hear of it first, and the Pings that carry the "
        "suspicions are blocked too.",
        start=13, cells=("a/d", "b/c", "c/b", "d/a")),
    Caption(28,
        "No refutation comes, so A declares D dead, and B declares C dead. Suspicions and deaths "
        "travel on Pings and Acks, so A and B soon agree. This breaks accuracy: no live member may "
        "be declared dead.",
        start=25, cells="[ab]/[cd]", messages="*.Ping"),
    Caption(33,
        "C and D reason in the same way and declare A and B dead. Each side now believes that it "
        "is the whole surviving group, although no member has crashed.",
        start=29, cells="[cd]/[ab]", messages="[cd]~*.Ping"),
    Caption(45,
        "The partition heals, but the group stays split. No member pings a member that it has "
        "declared dead, so no message ever crosses to the other side.",
        start=33, messages="*.Ping"),
    Caption(45,
        "A timeout cannot tell a crash from a partition, and in SWIM “dead” is final. To reunite, "
        "members must keep contacting dead members and let them return, as with the setting "
        "“Members can rejoin”.",
        messages="a~d.Ping@1 c~d.Ping@29 a~b.Ping@37 c~d.Ping@41"),
)  # fmt: skip

PAUSE = (
    Caption(13,
        "Members detect crashes by pinging each other. C is paused, as in a long garbage "
        "collection, so Pings to C stay in transit and get no Ack. A asks B to ping C too "
        "(PingReq), and then suspects C.",
        messages="a~c.Ping@1 *.PingReq b~c.Ping@5"),
    Caption(19,
        "Member A tells B of its suspicion. C now has one period, 12 ticks, to refute the "
        "suspicion. But B's Ping, which would warn C, is not delivered until C resumes.",
        start=13, messages="a~b.Ping b~c.Ping@15", cells="[ab]/c"),
    Caption(27,
        "The suspicion times out without a refutation, so A declares C dead and tells B. This "
        "breaks accuracy: no live member may be declared dead. From the outside, the paused member "
        "looks exactly like a crashed one.",
        start=25, messages="a~b.Ping b~a.Ack", cells="[ab]/c"),
    Caption(32,
        "C resumes, receives the old Pings and refutes the suspicion: “C alive (1)”. The 1 is its "
        "new incarnation number, the version of its status. A higher number overrides a suspicion, "
        "but not “dead”, so A and B ignore it.",
        start=30, messages="c~a.Ack c~b.Ping b~c.Ack", cells="[ab]/c"),
    Caption(32,
        "No timeout can tell a slow member from a crashed one. A suspicion timeout of two periods "
        "would have saved C, but every real crash would then take longer to declare.",
        messages="a~c.Ping@1 a~b.Ping@13 c~b.Ping@30"),
)  # fmt: skip

RESURRECTS = (
    Caption(16,
        "Members detect crashes by pinging each other. Member C crashes, so the Pings of A and B "
        "get no Ack, and both suspect C. A live member would now have time to refute the "
        "suspicion.",
        cells="[ab]/c"),
    Caption(27,
        "No refutation comes, so A declares C dead and tells B: updates travel on Pings and Acks. "
        "In SWIM, “dead” overrides every other update about a member and is meant to be final.",
        start=25, cells="[ab]/c"),
    Caption(30,
        "C restarts, increments its incarnation number (the version of its status), and announces "
        "“C alive (1)”. The bug: B lets the higher number override “dead”. This breaks stability, "
        "the rule that “dead” is final.",
        start=28, messages="c~b.Ping", cells="[ab]/c"),
    Caption(42,
        "Member A still spreads the old “C dead”, which overrides “alive” at B. Then C's next "
        "Ping overrides “dead” again. Each update beats the other, so B believes whichever "
        "arrived last.",
        start=37, messages="a~b.Ping c~b.Ping", cells="b/c"),
    Caption(42,
        "Of two conflicting updates, the same one must win in any order of arrival. In SWIM that "
        "is “dead”, so B would ignore “C alive (1)” and keep agreeing with A.",
        messages="a~b.Ping@25 c~b.Ping@29 a~b.Ping@37 c~b.Ping@41"),
)  # fmt: skip

CRASH = (
    Caption(5,
        "A group of servers, the members, must notice crashes with few messages. Every 12 ticks, "
        "each member sends a Ping (“are you alive?”) to just one random member. C answers with an "
        "Ack (“yes”), but D has crashed.",
        end="c~b.Ack", messages="a~d.Ping b~c.Ping c~b.Ack"),
    Caption(6,
        "Member A gets no Ack from D, but perhaps only their connection is broken. So A asks a "
        "helper, C, to ping D too (PingReq). D does not answer C either.",
        start=4, messages="*.PingReq c~d.Ping"),
    Caption(15,
        "D might only be slow, so A merely suspects D. News travels on the regular Pings and Acks "
        "and needs no extra messages: A's next Ping makes B suspect D too.",
        start=13, end="b~a.Ack", messages="a~b.Ping b~a.Ack", cells="[ab]/d"),
    Caption(20,
        "B happens to ping D next, and then asks A to help. Both Pings carry the suspicion. A "
        "live D would refute it by announcing that it is alive, and would stay in the group. But "
        "no answer comes.",
        start=15, messages="b~d.Ping b~a.PingReq a~d.Ping", cells="[ab]/d"),
    Caption(27,
        "After 12 ticks without a refutation, A declares D dead, and its next Ping tells C. B's "
        "suspicion times out too. Every live member now knows of the crash.",
        start=25, cells="[abc]/d"),
    Caption(27,
        "Random Pings eventually find every crash and spread the news, at a low load per member. "
        "Helpers and the time to refute make false alarms rare, but a very slow member can still "
        "be declared dead.",
        start=0, messages="a~d.Ping@1 a~c.PingReq@4 c~d.Ping@5 a~[bc].Ping@13-25"),
)  # fmt: skip

RUMOUR = (
    Caption(8,
        "To detect crashes, each member sends a Ping to one other member every 12 ticks and "
        "expects a reply, the Ack. A's Ping to C is dropped. C is alive, but to A the missing Ack "
        "looks like a crash."),
    Caption(14,
        "Declaring C dead would expel a healthy member for good. So A only suspects C and waits "
        "24 ticks for C to object. A's next Ping carries the suspicion, and B suspects C too.",
        start=13, messages="a~b.Ping", cells="[ab]/c"),
    Caption(17,
        "B's Ping tells C of the suspicion. C refutes it with “C alive (1)”. The 1 is C's new "
        "incarnation number, a version that only C may increment. The higher number overrides the "
        "suspicion, so B considers C alive.",
        start=15, messages="b~c.Ping c~b.Ack", cells="b/c"),
    Caption(27,
        "Member A has not heard the refutation yet, and pings C with the old suspicion. C's Ack "
        "carries the higher incarnation number 1. It arrives within the 24 ticks, so A does not "
        "declare C dead.",
        start=25, messages="a~c.Ping c~a.Ack", cells="[ab]/c"),
    Caption(27,
        "A missing Ack does not prove a crash, so SWIM suspects first and lets a live member "
        "refute with a higher incarnation number. The price is that real crashes are declared "
        "later.",
        messages="a~*.Ping@1-25 b~c.Ping@15 c~b.Ack@16 c~a.Ack@26"),
)  # fmt: skip
