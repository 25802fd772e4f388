/**
 * The types of what the layout has placed: arrows, small marks, and all marks of a diagram. There is
 * no code here.
 *
 * @typedef {import("../../types.js").StoryMessage} StoryMessage
 * @typedef {import("../../types.js").Description} Description
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {import("./arrows.js").Way} Way
 * @typedef {import("./label-placement.js").Label} Label
 * @typedef {{type: "arrow", key: string, seq: number, end: number|null, message: StoryMessage,
 *   way: Way, hue: number|null, weight: import("../../wire.js").ArrowLook["weight"],
 *   label: Label|null, y0: number, y1: number, thin?: boolean, inBand?: boolean, inExchange?: boolean}} Arrow `thin`: one of many
 *   equal ones; `inBand`: the name of its phase replaces its label
 * @typedef {{type: "mark", key: string, seq: number, kind: string, x: number, y: number,
 *   text: string, w: number, title: string, empty: boolean, y0: number,
 *   y1: number, until?: number, tagSide?: number, cell?: import("../../run/marked-cells.js").MarkedCell,
 *   caption?: Caption, equal?: Mark[], traitor?: boolean, twin?: boolean, withheld?: Withheld}} Mark `equal`: all that share its caption;
 *   `traitor`: it shows the state of one that lies; `twin`: of a copy; `until`: the event
 *   at which a broken cell replaces it; `tagSide`: -1 if the “!” of a broken cell has room only on its left
 * @typedef {{look: import("../../wire.js").ArrowLook, stub: Way, rests: Way[], label?: Label}} Withheld the equal
 *   messages of a twin; `stub`: to their cross; `rests`: from there to their receivers
 * @typedef {{lines: string[], box: import("./boxes.js").Box}} Caption the words beside a mark
 * @typedef {{box: import("./boxes.js").Box, lines: {text: string, strong: boolean}[]}} PhaseName
 * @typedef {Arrow|Mark} Thing
 * @typedef {object} Marks
 * @property {WireEvent[]} events
 * @property {import("./lifelines.js").Lanes} lanes
 * @property {import("./scale-types.js").Scale} scale
 * @property {number} height
 * @property {boolean} live
 * @property {boolean} done whether the run was complete
 * @property {Map<string, Thing>} byKey
 * @property {import("./height-index.js").Shelves<Thing>} shelves
 * @property {Set<Arrow>} open arrows whose end is not known yet
 * @property {import("./height-index.js").Shelves<Way>} ways of the arrows whose end is known
 * @property {import("./label-placement.js").Ground} ground
 * @property {Map<string, number>} cellWidths by the x and y of each cell
 * @property {Map<number, PhaseName|null>} phaseNames by the first event of each band
 * @property {{kind: "sentence", seq: number, lines: string[], box: import("./boxes.js").Box}[]} sentences of a close-up
 * @property {string} hiddenLabel the shortest label of the quiet messages that are left out
 * @property {Set<string>} delayed the names of the messages that the user has delayed
 * @property {string} [firstQuiet] the name of the one quiet message that has a label
 * @property {Map<string, number>} written the latest height of each label and caption
 * @property {Arrow[]} unlabelled
 * @property {number} read messages of the story that have an arrow
 * @property {number} marked events that have their mark
 * @property {number} lateCells see MarkedCells
 * @property {import("./folds.js").Folds} folds
 * @property {Settings} settings
 * @property {number} rounds of messages, as the header says
 * @property {import("../../types.js").HeaderNode[]} nodes
 * @typedef {object} Settings
 * @property {number} width
 * @property {Description|null} description
 * @property {(text: string) => number} measure
 * @property {import("./scale-types.js").Ruler|null} ruler
 * @property {ReadonlySet<number>} [unfolded] stretches that are not folded, by their first event
 * @property {import("./folds.js").Opening | null} [opening]
 * @property {boolean} [behind] the map is in front. Its messages need their time to travel, so nothing is folded.
 * @property {number} [spread] the factor of the gaps between ticks
 * @property {boolean} [steps] whether the axis goes by causal step
 * @property {"ticks"|"events"} [rows] what has a line of its own
 * @property {boolean|null} [rawFields]
 * @property {boolean} [hideQuiet]
 * @property {import("./scale-types.js").Only} [only]
 * @property {string[]} [lifelines] the nodes that have one, if not all do
 * @property {boolean} [lowHeads] a close-up needs the room of their third line
 * @property {number} [floor] the height at which a close-up's window ends
 * @property {boolean} [recorded] nobody can change the run
 * @property {boolean} [printed] on paper nothing is folded, left out or labelled together
 * @property {number} [first] earlier events need a height, but no arrows or marks
 * @property {number | null} [curtain] the number of events that a room lets its class see
 * @property {number} [narrowest] distance of two lifelines
 */
export {};
