/**
 * The types of the time scale, which both ways to place events share. There is no code here.
 *
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {{y: number, ticks: number}} Break
 * @typedef {{y: number, at: number, quiet: number, from: number}} TickMark a number on the axis;
 *   `quiet` ticks without events lie between the height `from` and the number
 * @typedef {{node: string|null, at: number, y: number, to: Set<string>, spoke: number}} Fan
 *   spoke: when another fan started just before it
 * @typedef {object} Ruler what several pictures are measured by, so that a tick has one place
 * @property {number[]} ticks at which anything happens in any of them
 * @property {number[]} starts where each of these ticks starts
 * @property {number[]} ends where all that happens at it has happened
 * @property {Map<number, number>} start the same as ticks and starts
 * @property {TickMark[]} marks
 * @property {number} height
 * @typedef {object} Only what a short version or a close-up draws
 * @property {ReadonlySet<number>} events
 * @property {number | null} bug the step that needs room for the tag of a bug
 * @property {number} count the playhead
 * @property {boolean} [isCloseUp]
 * @property {{seq: number, lines: string[]}[]} [sentences] they need room below the ticks of their events
 * @typedef {object} Scale
 * @property {import("./folds.js").Part[]} folds
 * @property {number} [plateRoom] by how much arrows fall further to carry their fields, also those of heartbeats
 * @property {number} spread the factor of the gaps between ticks
 * @property {{all: number, busy: number}} gaps their sums without that factor. All can shrink, but only
 *   those grow in which labelled messages leave.
 * @property {Ruler|null} ruler
 * @property {string[]|null} steps the nodes, where the axis goes by causal step
 * @property {WireEvent[]} events
 * @property {"ticks"|"events"} rows what has a line of its own
 * @property {number[]} y the place of each event; within a tick, a later one may stand higher
 * @property {number[]} times the place of the playhead after each event; it never decreases
 * @property {Line} line
 * @property {import("../../run/event-index.js").EventIndex<number>} sends the event that sent each message
 * @property {boolean} hideQuiet whether quiet messages and their timers take no room
 * @property {Only} [only] of a short version; all other events take no room
 * @property {number[]} omissions the heights at which a short version leaves out ticks
 * @property {{seq: number, lines: string[], y: number}[]} sentences those of `only`, with the middle of their room
 * @property {Break[]} breaks
 * @property {{y: number, seq: number, text: string}[]} headings of the instances of the algorithm
 * @property {TickMark[]} ticks
 * @property {Map<string, number>} free per node: from where its lifeline has room
 * @property {number} everyone from where all lifelines have room
 * @property {Fan} fan the sends just made together
 * @property {number} round
 * @property {number} busy marks of this tick so far
 * @property {Checkpoint[]} checkpoints
 * @typedef {object} Checkpoint the scale after `count` events
 * @property {number} count
 * @property {{breaks: number, ticks: number}} sizes of what only grows
 * @property {Pick<Scale, "line"|"free"|"everyone"|"fan"|"round"|"busy"|"gaps">} rest
 * @typedef {object} Line the tick that is being placed
 * @property {number} y
 * @property {number|null} at null before the first tick
 * @property {Map<string, Step>} steps each node's latest step
 * @property {string} phase of the latest message that had one
 * @property {number} nameHeight the room for the name of a phase that begins here
 * @property {Map<string, number>} sent the height at which each message of the tick leaves
 * @property {number} chips
 * @property {boolean|null} quiet whether all its messages are quiet; null without messages
 * @typedef {object} Step a place on a lifeline
 * @property {number} y
 * @property {Set<string>} to the receivers of the messages that leave from there
 * @property {{label: string, from: Set<string>, marked: boolean}} [arrivals] the equal messages that meet there
 */
export {};
