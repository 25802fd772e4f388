/**
 * Marks single events: a ring around the event at the playhead and around the selected one, and the
 * numbered disc at the cause of the selection.
 *
 * @typedef {import("../layout/layout-types.js").Marks} Marks
 * @typedef {import("../layout/view.js").View} View
 * @typedef {{x: number, y: number}} Point
 */

import { xAt } from "../layout/lifelines.js";
import { box } from "../layout/boxes.js";
import { isFree } from "../layout/label-placement.js";
import { reconcile, setAttributes, svg } from "../../ui/svg.js";

const RING_PX = 11;
const DISC_PX = 10;
/** The corners of a square as wide as the disc are empty. */
const DISC_BOX_PX = 16;
/** The shares of an arrow at which its disc may stand, the best first. */
const ALONG = [0.3, 0.2, 0.4, 0.6, 0.7, 0.12, 0.8];

/** The event that the user has stepped to; -1 during and after play, when the run is over, and where none is marked.
 * @param {View} view */
export function currentEvent({ trace: { events }, count, rate, spot, stepped, marksCurrent }) {
  const over = events[count]?.kind === "run-ended" && events[count - 1]?.at === events[count].at;
  return rate > 0 || !stepped || spot || over || marksCurrent === false ? -1 : count - 1;
}

/** A ring around a timer that has no mark would be empty. @param {Marks} marks @param {number} seq */
const hasRing = ({ events, byKey }, seq) => Boolean(events[seq]?.node)
  && (events[seq].kind !== "timer-fired" || ["note", "cell", "chip"].some((kind) => byKey.has(`${kind} ${seq}`)));

/** @param {import("./layers.js").Frame} frame @param {Marks} marks @param {View} view */
export function drawHighlights({ layers }, marks, view) {
  const eventOf = (/** @type {View["cause"]} */ one) =>
    (one?.type === "event" && (view.spoilers || one.seq < view.count) ? pointOf(marks, one.seq) : null);
  const cause = eventOf(view.cause);
  const places = cause ? [1, -1].map((side) => ({ x: cause.x + side * (RING_PX + DISC_PX), y: cause.y }))
    : alongCause(marks, view);
  const disc = places.find(({ x, y }) => isFree(marks.ground, box(x, y, DISC_BOX_PX, DISC_BOX_PX))) ?? places[0];
  const current = currentEvent(view);
  const points = {
    current: hasRing(marks, current) ? pointOf(marks, current) : null,
    selected: eventOf(view.selection), cause, disc,
  };
  const shown = Object.entries(points).flatMap(([role, point]) => (point ? [{ role, ...point }] : []));
  reconcile(layers.highlights, shown, ({ role }) => role, make,
    (element, { x, y }) => setAttributes(element, { transform: `translate(${x} ${y})` }));
}

/** A drop happens at its cross, and an event without a node beside the axis.
 * @param {Marks} marks @param {number} seq @returns {Point|null} */
function pointOf({ events, lanes, scale, byKey }, seq) {
  if (scale.y[seq] === undefined) return null;
  const { kind, node, message } = events[seq];
  const arrow = kind === "message-dropped" ? byKey.get(`message ${message}`) : undefined;
  if (arrow?.type === "arrow") return { x: arrow.way.x1, y: arrow.way.y1 };
  return { x: xAt(lanes, node, seq) ?? lanes.axis + RING_PX + 1, y: scale.y[seq] };
}

/** @param {Marks} marks @param {View} view @returns {Point[]} */
function alongCause({ byKey }, { cause, spoilers, count }) {
  const arrow = cause?.type === "message" ? byKey.get(`message ${cause.name}`) : undefined;
  if (arrow?.type !== "arrow" || !(spoilers || arrow.seq < count)) return [];
  const { x0, y0, x1, y1 } = arrow.way;
  return [0, DISC_PX, -DISC_PX].flatMap((aside) =>
    ALONG.map((share) => ({ x: x0 + share * (x1 - x0), y: y0 + share * (y1 - y0) + aside })));
}

/** @param {{role: string}} highlight */
const make = ({ role }) => (role === "disc"
  ? svg("g", { class: "dg-cause" }, [svg("circle", { r: DISC_PX }), svg("text", { dy: "0.35em" }, ["1"])])
  : svg("circle", { class: "dg-ring", "data-role": role, r: RING_PX }));
