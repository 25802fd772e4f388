"""Viewstamped Replication: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

_FIRST_COMMIT = Caption(3,
    "Three replicas keep a log of operations, and take turns as the primary in numbered views. R0, "
    "the primary of view 0, commits and executes operation a once a majority has it: R0 and R1. R2 "
    "misses the operation.",
    view="logs", cells=("r[01]/1", "Executed/1"))  # fmt: skip

FORGOTTEN_VIEW_CHANGE = (
    Caption(5,
        "Three replicas keep a log of operations, and take turns as the primary in numbered views. "
        "R1 requests view 1 (StartViewChange) and crashes. Replicas save nothing to disk here, so "
        "R1 forgets its request and recovers into view 0.",
        start=1, messages="r1~r2.StartViewChange@1 r1~r0.Recovery *.RecoveryResponse"),
    Caption(23,
        "R1's delayed request reaches R2, which joins. R2 sends its empty log to R1, the next "
        "primary, in DoViewChange: a promise to take no further part in view 0. R2's messages are "
        "delayed or dropped, and R2 crashes.",
        start=21, messages="r1~r2.StartViewChange@1 r2~r1.DoViewChange@22 r2~r0.StartViewChange"),
    Caption(26,
        "R2 restarts and asks the others for the current view. Both answer “view 0”, so R2 "
        "returns to view 0. No replica remembers R2's promise, but the DoViewChange is still on "
        "its way.",
        start=24, messages="*.Recovery *.RecoveryResponse"),
    Caption(31,
        "R2 breaks its forgotten promise and confirms operation a in view 0 (PrepareOk). Two of "
        "three replicas have a, so R0 commits and executes it, and replies to the client C1. R1 "
        "misses the operation.",
        start=27, view="logs", cells=("r[02]/1", "Executed/1")),
    Caption(32,
        "R2's old messages finally arrive. R1 now has logs from a majority, and starts view 1 "
        "without R0 knowing. But both logs are empty: R1 missed operation a, and R2 sent its log "
        "before it stored a.",
        start=31, messages="r2~r1.*ViewChange@22", view="logs", cells="r2/1"),
    Caption(32,
        "A replica must save its view number to disk and never recover into an earlier view. "
        "After sending its log for view 1, R2 could then not have confirmed anything in view 0.",
        messages=("r1~r2.StartViewChange@1 r2~r1.DoViewChange@22",
            "r0~r2.Prepare@28 r2~r0.PrepareOk@29 r0~c1.Reply@30")),
)  # fmt: skip

STATE_TRANSFER_LOSES_DATA = (
    _FIRST_COMMIT,
    Caption(10,
        "R1 is cut off before it learns of the commit, so its view 1 never starts. R2 starts view "
        "2 with R0's log, but its StartView announcements are dropped. The logs of R0 and R1 still "
        "date from view 0.",
        start=4, messages="r0~r2.DoViewChange r2~r0.StartView", view="logs", cells="r[01]/1"),
    Caption(17,
        "Reconnected, R1 hears of view 2 in a later operation's Prepare. The bug: R1 enters view 2 "
        "immediately and deletes operation a, which it considers uncommitted. Only then does R1 "
        "request R2's log (state transfer), but R2 has crashed.",
        start=15, messages="r2~r1.Prepare@15 *.GetState", view="logs", cells="r0/1"),
    Caption(20,
        "R0 collects logs (DoViewChange) for view 3, and must choose the log from the latest view. "
        "R1's empty log now counts as a log of view 2, so it replaces R0's log of view 0, the last "
        "copy of a.",
        start=18, messages="r0~r1.StartViewChange r1~r0.DoViewChange", view="logs",
        cells="Executed/1"),
    Caption(20,
        "A replica must keep its old log and view until the new log arrives, and then change both "
        "together. R1 would then have brought operation a into view 3.",
        messages="r0~r1.Prepare@1 r2~r1.Prepare@15 r1~r0.DoViewChange@19"),
)  # fmt: skip

LONGEST_LOG = (
    Caption(3,
        "Three replicas keep a log of operations, and take turns as the primary in numbered "
        "views. R0, the primary of view 0, appends operations a and b. A partition keeps both "
        "from reaching a majority, so neither is committed."),
    Caption(11,
        "R1 and R2 hear nothing from R0 and change to view 1, with R1 as the primary. The two are "
        "a majority, so they go on with their empty logs. The isolated R0 still considers itself "
        "the primary.",
        start=8, messages="r1~r2.Start* r2~r1.*ViewChange"),
    Caption(16,
        "The client C2 repeats its request b. R1 copies b to R2, then commits and executes it at "
        "op-number 1, the first position in the log. R0's log is longer but outdated: it has "
        "operation a there.",
        start=12, messages="c2~r1.Request r1~r2.Prepare r2~r1.PrepareOk r1~c2.Reply",
        view="logs", cells=("r[012]/1", "Executed/1")),
    Caption(24,
        "R1 crashes and the partition heals. R2, the primary of view 2, gets R0's log in "
        "DoViewChange. The bug: R2 prefers this longer log to its own, although it dates from view "
        "0. Operation a displaces b at op-number 1.",
        start=17, messages="r2~r0.StartViewChange r0~r2.DoViewChange", view="logs",
        cells=("r2/[12]", "Executed/1")),
    Caption(24,
        "The log from the latest view must win, because an old primary can pile up uncommitted "
        "operations. Length only breaks ties. R2's own log, from view 1, would have kept b in "
        "place.",
        messages="r0~r2.Prepare@1 r1~r2.Prepare@13 r2~r1.PrepareOk@14 r0~r2.DoViewChange@23"),
)  # fmt: skip

JOINS_TOO_EARLY = (
    _FIRST_COMMIT,
    Caption(9,
        "A partition isolates R0. R1 crashes and loses its log, which is only in memory. To "
        "recover, R1 needs answers from both other replicas, but only R2 answers. Only R0 still "
        "has operation a.",
        start=4, messages="*.Recovery *.RecoveryResponse", view="logs", cells="r0/1"),
    Caption(14,
        "R2 hears nothing from R0 and requests view 1, in which R1 is the primary. The bug: R1 "
        "joins this view change before it has recovered, as if its empty log were all it had ever "
        "stored.",
        start=12, messages="r[12]~r[12].StartViewChange"),
    Caption(15,
        "R2 sends its empty log in DoViewChange. With its own, R1 has logs from a majority, and "
        "starts view 1. Every majority includes a replica that stored operation a. Here that "
        "replica is R1, which has forgotten a.",
        start=14, messages="*.DoViewChange"),
    Caption(15,
        "A restarted replica must not count towards a majority until it has recovered its log. "
        "The view change would then have had to wait for R0, whose log has operation a.",
        messages=("r0~r1.Prepare@1 r1~r0.PrepareOk@2 r1~r0.Recovery@7",
            "r2~r1.StartViewChange@12 r2~r1.DoViewChange@14")),
)  # fmt: skip

NORMAL_OPERATION = (
    Caption(1,
        "Three servers, the replicas R0 to R2, must execute the same operations in the same "
        "order, even if one crashes. One replica, the primary, decides the order. Client C1 "
        "therefore sends operation a to the primary, R0.",
        messages="*.Request", view="logs", cells="r0/1"),
    Caption(2,
        "R0 appends the operation to its log, an ordered list, as number 1. A single copy could "
        "be lost in a crash, so R0 first sends the operation in Prepare messages to the other "
        "replicas, the backups.",
        start=1, messages="*.Prepare", view="logs", cells="r[012]/1"),
    Caption(4,
        "Each backup confirms with PrepareOk. The first confirmation tells R0 that a majority, "
        "two of three replicas, has the operation. The operation is now committed, which means "
        "final, so R0 executes it and replies to C1.",
        start=2, messages="*.PrepareOk *.Reply", view="logs", cells="r0/1"),
    Caption(7,
        "R0's regular Commit message lets the backups execute operation a too, and shows that R0 "
        "is alive. If these messages stopped, the backups would end R0's turn as primary, called "
        "view 0, and R1 would lead view 1.",
        start=6, messages="*.Commit@6", view="logs", cells="r[12]/1"),
    Caption(7,
        "All three replicas have executed operation a. If R0 crashed, the next primary would "
        "first collect the logs of a majority. Any two majorities share a replica, so no "
        "committed operation would be lost.",
        messages="*.Request@0 *.Prepare@1 *.PrepareOk@2 *.Reply@3 *.Commit@6", view="logs"),
)  # fmt: skip

VIEW_CHANGE = (
    Caption(4,
        "Three replicas keep the same log of operations; the primary, R0, decides the order. R1 "
        "misses operation a, but R0 and R2, a majority, store it. R0 tells client C1 “done”, then "
        "crashes and loses its log.",
        view="logs", cells="r2/1"),
    Caption(13,
        "C1's next request, b, must wait. The replicas take turns as primary in numbered views. R1 "
        "hears nothing from R0 and requests view 1, in which R1 itself is the primary. But "
        "starting with its own empty log would lose operation a.",
        start=12, view="logs", messages="r1~*.StartViewChange", cells="r2/1"),
    Caption(14,
        "A new primary must first have the logs of a majority. R2 joins the view change and sends "
        "its log in DoViewChange. R1 adopts the more up-to-date of the two logs, which contains "
        "operation a.",
        start=13, view="logs", messages="*.DoViewChange", cells="r[12]/1"),
    Caption(17,
        "R1 announces view 1 with this log in StartView, so that all replicas continue from the "
        "same log. R2 confirms, and R1 executes operation a as number 1, just as R0 did.",
        start=14, messages="*.StartView *.PrepareOk *.Reply", view="logs", cells="r1/1"),
    Caption(17,
        "An operation is done only when a majority stores it, and a new primary collects the logs "
        "of a majority. Two majorities always share a replica, here R2, so the operation "
        "survives.",
        messages="r0~*.Prepare@1 r0~c1.Reply@3 r1~r2.StartViewChange@12 r2~r1.DoViewChange@13 "
        "r1~r2.StartView@14", view="logs"),
)  # fmt: skip

NEXT_PRIMARY_DOWN = (
    Caption(3,
        "Five replicas keep the same log of operations, and take turns as the primary (leader) in "
        "numbered views. R0, the primary of view 0, copies operation a and crashes before it can "
        "reply. R1, next in turn, crashes too.",
        messages="*.Request *.Prepare", view="logs", cells="r[234]/1"),
    Caption(12,
        "R2, R3 and R4 hear nothing from R0 and agree to change to view 1. They send their logs "
        "in DoViewChange to its primary, R1. But R1 is down, so they could wait for ever.",
        start=10, messages="r2~r[34].StartViewChange *.DoViewChange"),
    Caption(20,
        "A view change has a timeout too, so the three move on to view 2, whose primary is R2. R3 "
        "and R4 send their logs. With its own, R2 has three of five logs: a majority.",
        start=18, messages="r2~r[34].StartViewChange *.DoViewChange", view="logs",
        cells="r[234]/1"),
    Caption(23,
        "R2 starts view 2 with operation a in its log. R3 and R4 confirm, so a majority stores "
        "the operation. R2 executes it and sends the reply that client C1 has been waiting for.",
        start=20, messages="r2~r[34].StartView *.PrepareOk *.Reply", view="logs", cells="r2/1"),
    Caption(23,
        "If a view does not start in time, the replicas move to the next view and its primary. "
        "While a majority is running and connected, a crashed primary costs only one more "
        "timeout.",
        messages="c1~r0.Request@0 r0~r2.Prepare@1 r[34]~r1.DoViewChange@11 "
        "r[34]~r2.DoViewChange@19 r2~c1.Reply@22"),
)  # fmt: skip

TWO_PRIMARIES = (
    Caption(3,
        "Three replicas keep the same log of operations. A partition separates R0, the primary "
        "(leader), from R1 and R2. R0 appends operations a and b, but may commit (finalise) them "
        "only when two replicas store them.",
        view="logs", cells="r0/*"),
    Caption(11,
        "The replicas take turns as primary in numbered views. R1 and R2 hear nothing from R0 and "
        "start view 1, led by R1. R0 still leads view 0, so two primaries could now order "
        "operations differently.",
        start=8, messages="r1~r2.* r2~r1.* r1~r0.StartView", view="logs"),
    Caption(16,
        "Client C2 resends operation b to all replicas. R1 and R2 are a majority, so R1 commits b "
        "as number 1. R0 has operation a as number 1, but cannot commit it alone, so nothing "
        "conflicting is executed.",
        start=12, messages="c2~r1.Request r1~r2.Prepare *.PrepareOk *.Reply", view="logs",
        cells="r[012]/1"),
    Caption(24,
        "R1 crashes, and the partition heals. R2 starts view 2 and must choose a log. R0's log is "
        "longer, but would put operation a in place of the committed b. R2 keeps its own log, "
        "from the later view.",
        start=17, messages="r0~r2.DoViewChange r2~r0.StartViewChange", view="logs",
        cells=("r0/*", "r2/1")),
    Caption(37,
        "Only a primary with a majority can commit, and a new primary prefers the log of the "
        "latest view to a longer one. Operation b thus stays number 1; operation a, resent, "
        "becomes number 2.",
        messages="c1~r0.Request@0 r1~r2.Prepare@13 r1~c2.Reply@15 r0~r2.DoViewChange@23 "
        "r2~r0.StartView@24 c1~r2.Request@33 r2~c1.Reply@36", view="logs"),
)  # fmt: skip
