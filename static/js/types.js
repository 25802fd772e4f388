/**
 * Types that many modules share. There is no code here.
 *
 * @typedef {{[field: string]: any}} Fields
 *
 * @typedef {import("./wire.js").WireEvent} WireEvent
 * @typedef {import("./wire.js").HeaderNode} HeaderNode
 * @typedef {import("./wire.js").Header} Header
 * @typedef {import("./wire.js").PropertyLine} PropertyLine
 * @typedef {{properties: PropertyLine[], [key: string]: any}} Report
 * @typedef {import("./wire.js").Description} Description
 *
 * @typedef {object} Trace
 * @property {number} revision
 * @property {Header|null} header its text is split as the store's `scenario` is
 * @property {WireEvent[]} events grows in place while appended to; a changed past is a new list
 * @property {WireEvent[]} former the list at the end of the revision before
 * @property {string} digest
 * @property {boolean} done
 * @property {boolean} [partial] it is done only as far as the playhead needs it
 * @property {Report|null} report
 * @property {Omit<import("./wire.js").AccountChange, "keep">[]} accounts by ascending tick, each with all its lines
 * @property {number} accountedTick the accounts of later ticks are still those of the revision before
 * @property {number} validTick the last tick whose account is there, also from the revision before
 * @property {boolean} explaining more of the account is still to come
 * @property {Trace} [whole] of which this is the part that a hold shows
 * @property {number} [faultTick] the tick at whose start a hold has halted, so that further faults can share it
 *
 * @typedef {import("./wire.js").FrameTrace} FrameTrace
 *
 * @typedef {"flying"|"delivered"|"dropped"|"withheld"} Fate
 * @typedef {object} StoryMessage
 * @property {string} name
 * @property {string} base the name without its copy number
 * @property {number} [settled] so many of the first messages had all ended when it was sent
 * @property {string} kind
 * @property {string} from
 * @property {string} to
 * @property {Fields} body
 * @property {Fields|null} honest
 * @property {number} sent seq
 * @property {number} sentAt
 * @property {number|null} end seq
 * @property {number|null} endAt
 * @property {Fate} fate
 * @property {string|null} by
 * @property {boolean} copy
 * @property {boolean} lie
 * @property {import("./wire.js").ArrowLook|null} look null in a game with secret traitors
 *
 * @typedef {object} Span
 * @property {string} node
 * @property {"down"|"paused"|"traitor"|"twins"} type
 * @property {number} fromSeq
 * @property {number} fromAt
 * @property {number|null} toSeq
 * @property {number|null} toAt
 * @property {string|null} strategy
 *
 * @typedef {object} Partition
 * @property {string[][]} groups
 * @property {boolean} oneway
 * @property {"cut"|"hold"} kind
 * @property {number} fromSeq
 * @property {number} fromAt
 * @property {number|null} toSeq
 * @property {number|null} toAt
 *
 * @typedef {{round: number, fromSeq: number, fromAt: number, toSeq: number|null,
 *   toAt: number|null}} Round
 * @typedef {{property: string, reason: string, seq: number, at: number}} Violation
 *
 * @typedef {object} Story
 * @property {WireEvent[]} events the list it was read from
 * @property {number} length how many of them have been read
 * @property {StoryMessage[]} messages in the order they were sent
 * @property {import("./run/event-index.js").EventIndex<StoryMessage>} byName
 * @property {Span[]} spans
 * @property {Partition[]} partitions
 * @property {Round[]} rounds
 * @property {Violation[]} violations
 * @property {import("./run/event-index.js").EventIndex<number>} causes an event's own name to its seq
 *
 * @typedef {{trace: Trace, story: Story}} Past a run that has completely arrived
 *
 * @typedef {{type: "message", name: string} | {type: "node", id: string}
 *   | {type: "event", seq: number} | {type: "property", name: string}
 *   | {type: "gap", side: string[]} | {type: "band", seq: number}} Selection
 *   a gap is a place to partition the network (`at`: not at the playhead but at this tick),
 *   a band a partition by the event at which it began
 */
export {};
