"""Event-driven services: the captions that explain its long scenarios step by step."""

from protocols.kernel import Caption

ORPHAN = (
    Caption(5,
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
        messages="*.Command *.Publish broker~worker1.Deliver worker1~notes.Deliver@4",
        cells="notes/*created*"),
    Caption(15,
        "The Client deletes ann. Her creation is not acknowledged yet, so Worker 1 counts as "
        "busy, and the Broker gives the deletion to Worker 2. Two events about the same user now "
        "travel on separate paths.",
        start=11, messages="*.Command *.Publish broker~worker2.Deliver@14", cells="broker/*"),
    Caption(17,
        "The deletion reaches Notes Service first. Notes Service has never heard of ann, so it "
        "has nothing to delete, and it keeps no record that she was deleted.",
        start=14, messages="*worker2* notes~broker.Ack", cells="notes/*"),
    Caption(35,
        "The delayed creation finally arrives, and Notes Service adds ann as a new user. Each "
        "event was applied exactly once, but in the wrong order, and no later event will remove "
        "her.",
        start=35, messages="worker1~notes.Deliver@4", cells="notes/*"),
    Caption(35,
        "Workers that share a queue gain speed but give up the order of events. The Broker should "
        "hold back ann's deletion until her creation is acknowledged.",
        messages="broker~worker?.Deliver@3-14 worker?~notes.Deliver@4-15"),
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
    Caption(16,
        "The second attempt fails too: the event itself causes the failure, which makes it a "
        "poison message. The next event, for user ann, reaches Notifier, but waits behind “null” "
        "in the queue for Notes Service.",
        start=11, messages="*.Deliver *.Nack *.Publish", cells=("broker/*", "notes/*ann")),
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
        messages="broker~notes.Deliver*@19-27 notes~broker.Nack*@20"),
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
        messages="broker~notes.Deliver*@19-27 notes~broker.Nack*@20"),
)  # fmt: skip
