// Where lifelines and rows stand in the room that the page has. protocols/pictures/drawn/drawn_shapes.py
// does the same for exports. Lengths are in px before the zoom of Present.
import { lastRow } from "./sketch.js";
import { eventWords, widthFor, widthOf } from "./words.js";

/** @typedef {import("../wire.js").Figure} Figure */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {ReturnType<typeof gridOf>} Grid */
/** @typedef {{figure: Figure, grid: Grid, zoom: number, isEditable: boolean}} Shown */

export const ROW_PX = 44;
export const RADIUS_PX = 13;
const HEADS_PX = 52;
export const LABEL_GAP_PX = 22;
const TOP_PX = -10;
const CHARACTER_PX = 7;
const COMPACT_CHARACTER_PX = 6.2;
const NAME_CHARACTER_PX = 8.4;
/** of a head, with the button that removes its process */
const HEAD_PADDING_PX = 34;
const HEAD_PX = { usual: 140, compact: 68 };
/** An arrow's label keeps this distance from both lifelines. */
const ARROW_MARGIN_PX = 16;
const LANE_MIN_PX = 76;
const COMPACT_MARGIN_PX = 38;
/** Below the last event, to draw in. */
const SPARE_ROWS = 4;
const ZOOM_MIN = 0.75;
/** Present enlarges the diagram at most so far that this many rows fill the height. */
const PRESENTED_ROWS_MIN = 6;

/** @param {string} vector */
export const withoutSpaces = (vector) => vector.replaceAll(" ", "");

/** Also without clocks it leaves room for small ones, so that the lifelines stay when they appear.
 * @param {Figure} figure @param {(vector: string) => string} written */
function longestLabel({ processes, events }, written) {
  const smallest = { lamport: "0", vector: `(${processes.map(() => 0).join(", ")})` };
  return Math.max(...[smallest, ...events].map(({ lamport, vector }) => `${lamport} ${written(vector)}`.length));
}

/** A head has room for its name in two lines. @param {string} title */
const headWidth = (title) => Math.max(widthFor([title], 2), widthOf(title) / 2) * NAME_CHARACTER_PX + HEAD_PADDING_PX;

/** A lane in which the clocks and labels of two neighbours fit side by side. @param {Figure} figure */
function fullLane(figure) {
  const beside = Math.max(longestLabel(figure, String), widthFor(figure.events.map(eventWords), 2));
  const onArrows = widthFor(
    figure.messages.map(({ text }) => text),
    2,
  );
  return Math.max(
    2 * (beside * CHARACTER_PX + LABEL_GAP_PX),
    onArrows * CHARACTER_PX + 2 * ARROW_MARGIN_PX,
    headsLane(figure),
  );
}

/** In a compact grid, the room at the right of a lifeline for the clocks and for the labels of these events.
 * @param {Figure} figure @param {Figure["events"]} events */
function besideWidth(figure, events) {
  const labels = widthFor(events.map(eventWords), 4) * COMPACT_CHARACTER_PX + 2 * ARROW_MARGIN_PX;
  return Math.max(longestLabel(figure, withoutSpaces) * COMPACT_CHARACTER_PX + 20, labels);
}

/** @param {Figure} figure */
function narrowLane(figure) {
  const onArrows =
    widthFor(
      figure.messages.map(({ text }) => text),
      3,
    ) *
      COMPACT_CHARACTER_PX +
    2 * ARROW_MARGIN_PX;
  return Math.max(besideWidth(figure, figure.events), onArrows, headsLane(figure));
}

/** @param {Figure} figure */
const headsLane = ({ processes }) => Math.max(LANE_MIN_PX, ...processes.map((title) => headWidth(title) + 4));

/** In a compact grid, all clocks are smaller and stand at the right of their events.
 * @param {Figure} figure @param {{width: number, height: number}} room @param {boolean} isEditable */
export function gridOf(figure, room, isEditable) {
  const count = figure.processes.length;
  const isCompact = fullLane(figure) * count > room.width;
  const margin = Math.max(COMPACT_MARGIN_PX, headWidth(figure.processes[0]) / 2 + 4);
  const lastEvents = figure.events.filter(({ process }) => process === count - 1);
  const tail = Math.max(besideWidth(figure, lastEvents), headWidth(figure.processes[count - 1]) / 2 + 4);
  const lane = isCompact
    ? Math.max((room.width - margin - tail) / (count - 1), narrowLane(figure))
    : room.width / count;
  const left = isCompact ? margin : lane / 2;
  const rows = lastRow(figure) + (isEditable ? SPARE_ROWS : 1.5);
  const character = isCompact ? COMPACT_CHARACTER_PX : CHARACTER_PX;
  const arrowChars = Math.round((lane - 2 * ARROW_MARGIN_PX) / character);
  return {
    isCompact,
    lane,
    /** the characters in a line of a message's label, and of an event's */
    arrowChars,
    eventChars: (/** @type {number} */ process) =>
      Math.round(
        (isCompact ? (process === count - 1 ? tail : lane) - 2 * ARROW_MARGIN_PX : lane / 2 - LABEL_GAP_PX) / character,
      ),
    /** @param {string} title */
    headWidth: (title) => Math.min(Math.max(headWidth(title), isCompact ? HEAD_PX.compact : HEAD_PX.usual), lane - 4),
    width: Math.round(isCompact ? left + lane * (count - 1) + tail : lane * count),
    height: Math.max(rows * ROW_PX + TOP_PX, room.height - HEADS_PX),
    /** @param {import("./sketch.js").Place} place @returns {Point} */
    point: ({ process, row }) => ({ x: left + process * lane, y: TOP_PX + row * ROW_PX }),
    /** The nearest lifeline, and the fractional row. @param {Point} point */
    place: ({ x, y }) => ({
      process: Math.min(Math.max(Math.round((x - left) / lane), 0), count - 1),
      row: Math.min(Math.max((y - TOP_PX) / ROW_PX, 0), Math.max(rows, room.height / ROW_PX)),
    }),
  };
}

/** The zoom at which the whole diagram fits. @param {Figure} figure @param {{width: number, height: number}} room */
export function presentedZoom(figure, { width, height }) {
  const rows = Math.max(lastRow(figure) + 1.5, PRESENTED_ROWS_MIN);
  const fitting = Math.min(
    height / (HEADS_PX + rows * ROW_PX),
    width / (fullLane(figure) * figure.processes.length + 1),
  );
  return Math.max(fitting, ZOOM_MIN);
}
