// What a diagram is told to show, and the view of a diagram that has not been told anything yet.
import { readStory } from "../../run/messages-and-faults.js";
import { emptyTrace } from "../../run/trace.js";

/**
 * @typedef {import("../../types.js").Selection} Selection
 * @typedef {import("../../types.js").Trace} Trace
 * @typedef {import("../../types.js").Story} Story
 * @typedef {import("../../types.js").Description} Description
 *
 * @typedef {object} View
 * @property {Trace} trace
 * @property {Story} story
 * @property {Description|null} description
 * @property {number} count
 * @property {number} fraction
 * @property {number} rate places per millisecond while playing
 * @property {Selection|null} selection
 * @property {Selection|null} cause the message or event that explains the selection
 * @property {string|null} hovered the message under the pointer, or the one that wrote the cell under it
 * @property {"ticks"|"events"} rows what has a line of its own
 * @property {boolean|null} rawFields whether arrows and lifelines show fields; null: only lifelines, if the protocol says so
 * @property {boolean} hideQuiet whether quiet messages are left out until the user asks for them
 * @property {boolean} spoilers whether the future shows, ghosted
 * @property {boolean} controls whether the viewer may change the run
 * @property {boolean} [continues] see run/permissions.js
 * @property {boolean} [recorded] nobody can change the run, so no caption asks for it
 * @property {string[]|null} faults the kinds of fault that have a control; null: all of the protocol's
 * @property {boolean} [hidesTwins] a task or a game does not allow them
 * @property {boolean} [hidesLies] the same for named lies
 * @property {boolean} countdowns whether timeouts have rings
 * @property {boolean} [stepped] the playhead came here by a step or a jump, and not by play
 * @property {boolean} [marksCurrent] false: no ring, because it would suggest an answer or accuse a player
 * @property {number|null} [curtain] a room sends only so many events, so labels do not wait for more
 * @property {ReadonlySet<number>} unfolded stretches that are not folded, by their first event
 * @property {import("./ghosts.js").PreviousRun|null} previousRun what the run before had otherwise
 * @property {{layoutGhosts: typeof import("./ghosts.js").layoutGhosts, drawGhosts: (...args: any[]) => void}} [ghostCode]
 *   shows `previousRun`; it loads after the first diagram
 * @property {import("../../run/account.js").Line[]} faultRows their numbers stand at the margin
 * @property {boolean} [hidesHonest] a class's question could ask what an honest node would have sent
 * @property {boolean} explains whether remarks may say where a bug acts and whom a node has counted
 * @property {import("../../wire.js").ShortVersion | null} short of the harm at the playhead
 * @property {boolean} offersShort whether it may replace a run whose story does not fit on the screen
 * @property {boolean} wantsShort whether it then does
 * @property {ReadonlySet<string> | null} [stepMessages] during a step, the map shows only these, also after they have arrived
 * @property {CloseUp | null} closeUp replaces the run, whatever the other settings are
 * @property {boolean} causality whether past and future of what is looked at are told apart
 * @property {import("../../run/clocks.js").ClockKind} clocks shown at the ends of arrows
 * @property {boolean} textbookClocks
 * @property {boolean} steps whether the axis goes by causal step
 * @property {import("./scale-types.js").Ruler|null} ruler shared with other pictures
 * @property {Spot|null} spot where the playhead is, if it is shared with them
 *
 * @typedef {object} CloseUp what a step of Watch draws
 * @property {import("./scale-types.js").Only[]} versions from the fullest to the barest; the first that fits is drawn
 * @property {number[]} others the sends of the messages that are only counted
 * @property {string[]} leftOut the names of messages that are drawn only faintly, while an author writes the step
 * @property {import("../../wire.js").ShortVersion} remarks the bug, the quorums and the sides to mark
 * @property {{seq: number, text: string}[]} sentences each stands below the tick of its event
 * @property {string[]} lifelines the nodes that have one
 * @property {{number: number, count: number}[]} steps their numbers stand at the margin, in place of the faults'
 * @property {boolean} isWhole it shows the whole story
 *
 * @typedef {object} StepMoment of a step that plays
 * @property {number} count how many events have happened
 * @property {number} next the next event that the step draws
 * @property {number} fraction of the way to it
 * @property {number[]} times of all events on the step's own axis
 *
 * @typedef {{place: number, tick: number}} Spot
 */

/** @returns {View} */
export function blankView() {
  const trace = emptyTrace();
  return {
    trace, story: readStory(trace), description: null, count: 0, fraction: 0, rate: 0,
    selection: null, spoilers: true, unfolded: new Set(), previousRun: null, causality: false,
    clocks: "none", textbookClocks: false, steps: false, ruler: null, spot: null, cause: null, hovered: null, rows: "ticks",
    controls: true, faults: null, countdowns: true, rawFields: null, hideQuiet: false, faultRows: [],
    explains: false, closeUp: null, short: null, offersShort: false, wantsShort: false,
  };
}
