"""Event-driven services: the captions that explain its scenarios step by step."""

from protocols.kernel import Caption

ORPHAN = (
    Caption(4,
        "Each service stores a change together with an event in its outbox, a list of events to "
        "publish. The Broker delivers these events to subscribers. Here Notes Service and "
        "Notifier, which sends an email per event, learn of user ann.",
        messages="*.Command *.Publish *.Deliver", cells="not*/User created*"),
    Caption(14,
        "Notes Service stores ann's first note, ann/1, and publishes an event about it. The "
        "network delays this event, so neither the Broker nor Notifier knows of the note yet.",
        start=12, messages="*.Command notes~broker.Publish@14",
        cells=("Database/Note*", "broker/Note*")),
    Caption(28,
        "The Client deletes ann. The event about her deletion comes from User Service and "
        "overtakes the delayed event. Notifier removes everything that it knows about ann, and "
        "keeps no record that she was deleted.",
        start=24, messages="*.Command *.Publish *.Deliver", cells="notifier/*"),
    Caption(36,
        "The event about the note finally arrives. Notifier does not remember the deletion, so it "
        "stores a note whose author no longer exists. No later event will remove the note.",
        start=35, messages="notes~broker.Publish@14 *.Deliver", cells="notifier/Note*"),
    Caption(36,
        "Events from different services can arrive in any order. A service should keep a "
        "tombstone, a record that a user was deleted: Notifier would then ignore the late event "
        "about ann's note.",
        messages="notes~broker.Publish@14 users~broker.Publish*@26 broker~notifier.Deliver*@27-35"),
)  # fmt: skip

COMPETING = (
    Caption(5,
        "User Service publishes each change as an event, from its outbox of unsent events. Two "
        "workers, the competing consumers, pass events from the Broker to Notes Service. Worker 1 "
        "gets “User created: ann”, but its message is delayed.",
        messages="*.Command *.Publish broker~*.Deliver worker1~notes.Deliver@4",
        cells="notes/*created*"),
    Caption(15,
        "The Client deletes ann. Her creation is not acknowledged yet, so Worker 1 counts as "
        "busy, and the Broker gives the deletion to Worker 2. Two events about the same user now "
        "travel on separate paths.",
        start=11, messages="*.Command *.Publish broker~*.Deliver", cells="broker/*"),
    Caption(17,
        "The deletion reaches Notes Service first. Notes Service has never heard of ann, so it "
        "has nothing to delete, and it keeps no record that she was deleted.",
        start=16, messages="*worker2*.Deliver@14-15 notes~broker.Ack", cells="notes/*"),
    Caption(35,
        "The delayed creation finally arrives, and Notes Service adds ann as a new user. Each "
        "event was applied exactly once, but in the wrong order, and no later event will remove "
        "her.",
        start=35, messages="worker1~notes.Deliver@4", cells="notes/*"),
    Caption(35,
        "Workers that share a queue gain speed but give up the order of events. The Broker should "
        "hold back ann's deletion until her creation is acknowledged.",
        messages="*.Publish@2-13 *worker*.Deliver@3-15"),
)  # fmt: skip

_BLOCKED_QUEUE = (
    Caption(3,
        "User Service stores a user called “null”, and an event in its outbox, a list of events "
        "to publish. The Broker must deliver the event to two subscribers: Notes Service, and "
        "Notifier, which sends an email per event.",
        cells=("Database/*null", "broker/*null")),
    Caption(5,
        "Notifier applies the event and acknowledges it (Ack), but Notes Service fails on the "
        "name “null”. Without an Ack, the Broker keeps the event queued for Notes Service, to try "
        "again.",
        start=3, messages="*.Deliver *.Ack *.Nack", cells=("notes/*null", "broker/*null")),
    Caption(17,
        "The second attempt fails too: the event itself causes the failure, which makes it a "
        "poison message. The next event, for user ann, reaches Notifier, but waits behind “null” "
        "in the queue for Notes Service.",
        start=11, messages="*.Command *.Deliver *.Nack *.Publish *.Ack",
        cells=("broker/*", "notes/*ann")),
)  # fmt: skip

POISON = (
    *_BLOCKED_QUEUE,
    Caption(28,
        "After the third failure, the Broker moves the event for “null” to the dead-letter queue, "
        "which stores events that it no longer tries to deliver. The event for ann finally "
        "reaches Notes Service.",
        start=19, cells=("broker/*null", "notes/*ann")),
    Caption(29,
        "A dead-letter queue stops one bad event from blocking the others, without losing it. But "
        "Notes Service stays out of date until a person fixes the cause and sends the event "
        "again.",
        messages="broker~notes.Deliver@3-27 notes~broker.Nack@4-20"),
)  # fmt: skip

THROWN_AWAY = (
    *_BLOCKED_QUEUE,
    Caption(28,
        "After the third failure, the Broker discards the event for “null”. Discarding unblocks "
        "the queue, and the event for ann gets through, but nothing will ever deliver “null” to "
        "Notes Service again.",
        start=19, cells=("broker/*null", "notes/*")),
    Caption(29,
        "A retry limit stops one bad event from blocking a queue, but discarding the event loses "
        "it. A dead-letter queue would set the event aside, for a person to examine and resend.",
        messages="broker~notes.Deliver@3-27 notes~broker.Nack@4-20"),
)  # fmt: skip

ONE_EVENT = (
    Caption(2,
        "When ann signs up at User Service, two other services must learn of her: Notes Service, "
        "which keeps users' notes, and Notifier, which sends emails. Sign-up should work even if "
        "they are down, so User Service answers without asking them.",
        messages="*.Command *.Answer", cells="Database/*"),
    Caption(3,
        "User Service sends an announcement, the event “User created”, to a go-between, the "
        "Broker. The event was saved together with ann, in a table called the outbox, so no crash "
        "can keep ann but lose her event.",
        start=1, messages="*.Publish", cells="Outbox/*"),
    Caption(4,
        "The Broker stores the event and confirms that (“stored”), so User Service is finished. "
        "The Broker delivers a copy to each subscriber: each service that has asked for such "
        "events. Both subscribers add ann to their own data.",
        start=3, messages="*.PubAck *.Deliver", cells="not*/*"),
    Caption(5,
        "Each subscriber confirms with an Ack, so the Broker removes the event from its queue. "
        "Without an Ack, it would deliver the event again. Subscribers remember which events "
        "they have applied, so a repeat would do no harm.",
        start=5, messages="*.Ack", cells="broker/*"),
    Caption(5,
        "Each sender stores the event and resends it if no confirmation comes, so a short outage "
        "only delays it. The price: subscribers learn of ann later than the Client gets its "
        "“ok”."),
)  # fmt: skip

DUAL_WRITE = (
    Caption(1,
        "When ann signs up, User Service must do two things: store her in its database, and tell "
        "the other services with a message, an event. Here these are two separate steps, a dual "
        "write. The first step succeeds.",
        messages="*.Command *.Answer@1", cells=("Database/*", "Memory/*")),
    Caption(2,
        "User Service crashes before it sends the event to the Broker, which would pass it on. "
        "Ann stays in the database, but the event was only in memory. Nothing will remind the "
        "restarted service to send it.",
        start=0, cells=("Database/*", "Memory/*")),
    Caption(2,
        "A crash can fall between two separate writes. Store the user and the event in one "
        "database transaction, the event in an outbox table. The restarted service would then "
        "find and send the event.",
        messages="*.Command@0 *.Answer@1"),
)  # fmt: skip

DOWN_QUEUE = (
    Caption(3,
        "User Service stores the new user ann and announces that in a message, an event. The "
        "Broker keeps the event in a queue for each service that needs it. Notes Service is down, "
        "yet the sign-up succeeds.",
        messages="*.Command *.Answer *.Publish", cells="broker/*"),
    Caption(12,
        "Notifier confirms its copy with an Ack. Notes Service misses its copy, and without the "
        "event it would reject ann's notes forever. But the Broker has no Ack from Notes Service, "
        "so it keeps the event and tries again.",
        start=3, messages="*.Deliver *.Ack", cells=("broker/*", "notes/*")),
    Caption(45,
        "Notes Service restarts, and attempt 6 of at most 10 reaches it. Notes Service adds ann "
        "and sends its Ack. Only now does the Broker remove the event from the queue.",
        start=35, cells=("broker/*", "notes/*")),
    Caption(93,
        "Notes Service now accepts ann's note. A queue that keeps each event until its Ack turns "
        "an outage into a delay, provided that the service restarts before the attempts run out.",
        messages="broker~notes.Deliver@3 broker~notes.Deliver@43 notes~broker.Ack@44 "
        "client~notes.Command@61 notes~client.Answer@62"),
)  # fmt: skip

LONG_OUTAGE = (
    Caption(5,
        "User Service stores the new user ann and announces that in a message, an event. The "
        "Broker keeps the event in a queue for each service that needs it. Notifier confirms with "
        "an Ack, but Notes Service is down.",
        messages="*.Command *.Publish *.Deliver *.Ack", cells=("broker/*", "notes/*")),
    Caption(84,
        "Ten attempts get no Ack, and the limit here is ten failures. But this Broker counts "
        "only failures that a service reports, because silence may just mean an outage. So it "
        "keeps the event, and attempt 11 follows.",
        start=67, cells="broker/*"),
    Caption(101,
        "After 100 ticks, Notes Service restarts, and attempt 13 gets through. Notes Service "
        "adds ann and sends its Ack. Only now does the Broker remove the event from the queue.",
        start=91, cells=("broker/*", "notes/*")),
    Caption(101,
        "Give up only on an event that a service cannot process, never because the service is "
        "away. An outage of any length then only delays the event.",
        messages="*.Publish@2 broker~notes.Deliver@3 broker~notes.Deliver@99 "
        "notes~broker.Ack@100"),
)  # fmt: skip

TOMBSTONE = (
    Caption(4,
        "Services announce each change in a message, an event, and the Broker delivers it to the "
        "services that need it. Here Notes Service and Notifier, which sends emails, learn of the "
        "new user ann.",
        messages="*.Command *.Publish *.Deliver", cells="not*/User created*"),
    Caption(14,
        "Notes Service stores ann's first note, ann/1, and announces it. The network delays this "
        "event, so neither the Broker nor Notifier knows of the note yet.",
        start=12,
        messages="*.Command notes~broker.Publish@14",
        cells=("Database/Note*", "broker/Note*")),
    Caption(28,
        "The Client deletes ann. The event “User deleted” overtakes the delayed event about her "
        "note. Notifier removes ann, but keeps a tombstone: a small record that she was deleted.",
        start=24, messages="*.Command *.Publish *.Deliver", cells="notifier/User deleted*"),
    Caption(36,
        "The event about the note finally arrives. Applying it would leave a note without an "
        "author, which nothing would ever remove. But Notifier finds ann's tombstone and ignores "
        "the event.",
        start=35, messages="notes~broker.Publish@14 *.Deliver", cells="notifier/Note*"),
    Caption(37,
        "Events from different services can arrive in any order. A service that remembers "
        "deletions can recognise a late event, so deleted data never comes back.",
        messages="notes~broker.Publish@14 users~broker.Publish*@26 "
        "broker~notifier.Deliver*@27-35"),
)  # fmt: skip

PARTITIONED = (
    Caption(5,
        "User Service announces each change in a message, an event. For speed, two workers share "
        "the job of passing events from the Broker to Notes Service. Worker 1 gets “User created: "
        "ann”, but its message is delayed.",
        messages="*.Command *.Publish broker~*.Deliver worker1~notes.Deliver@4",
        cells="notes/*created*"),
    Caption(16,
        "The Client deletes ann. Through the idle Worker 2, the deletion would overtake the "
        "creation, and Notes Service would end up keeping ann. So the Broker holds back Notes "
        "Service's copy of the deletion until the creation is confirmed.",
        start=11, messages="*.Command *.Publish *.Deliver *.Ack", cells=("broker/*", "notes/*")),
    Caption(38,
        "The creation arrives, and Notes Service confirms it with an Ack. Only now does the "
        "Broker release the deletion. Notes Service adds ann and then removes her, in the right "
        "order.",
        start=35, messages="worker1~notes.Deliver@4 *.Deliver notes~broker.Ack", cells="notes/*"),
    Caption(39,
        "Events about one user travel one at a time, which keeps their order; other users' events "
        "may use the other worker. This rule is called partitioning by user.",
        messages="users~broker.Publish@2-13 *worker1*.Deliver@3-37 notes~broker.Ack@35"),
)  # fmt: skip
