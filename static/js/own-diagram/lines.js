// The SVG of a drawn diagram: the cut, the lifelines, the messages, the clocks and the labels.
import { svg } from "../ui/svg.js";
import { LABEL_GAP_PX, RADIUS_PX, ROW_PX, withoutSpaces } from "./grid.js";
import { eventWords, wrapped } from "./words.js";

/** @typedef {import("../wire.js").Figure} Figure */
/** @typedef {import("./grid.js").Grid} Grid */
/** @typedef {import("./grid.js").Point} Point */

/** A message that is never received ends so far before its receiver. */
const UNRECEIVED_GAP_PX = 32;
const LINE_PX = 14;
const HEAD = "M0 0L-10 4L-10 -4Z";
const CROSS = "M-5 -5L5 5M-5 5L5 -5";

/** @param {Point[]} points */
const pathThrough = (points) => `M${points.map(({ x, y }) => `${x} ${y}`).join("L")}`;

/** @param {Figure} figure @param {Grid} grid */
export function drawLines(figure, grid) {
  const lifelines = figure.processes.map((_, process) => {
    const { x } = grid.point({ process, row: 0 });
    return svg("path", { class: "od-lifeline", d: `M${x} 0V${grid.height}` });
  });
  return [
    ...lifelines,
    ...figure.events.filter(({ kind }) => kind === "crash").map((crash) => drawDowntime(figure, crash, grid)),
    ...figure.messages.map((message) => drawMessage(figure, message, grid)),
    ...figure.events.map((_, index) => drawClocks(figure, index, grid)),
  ];
}

/** A step names its ticks, which are the rows. @param {Figure} figure @param {Grid} grid */
export const drawTicks = ({ events }, grid) =>
  [...new Set(events.map(({ row }) => row))].map((row) =>
    svg("text", { class: "od-tick", x: 4, y: grid.point({ process: 0, row }).y }, [String(row)]),
  );

/** A lifeline is dotted from a crash to the next event of its process, which is the restart.
 * @param {Figure} figure @param {import("../wire.js").FigureEvent} crash @param {Grid} grid */
function drawDowntime({ events }, crash, grid) {
  const later = events.filter(({ process, row }) => process === crash.process && row > crash.row);
  const { x, y } = grid.point(crash);
  const d = `M${x} ${y}V${Math.min(grid.height, ...later.map((one) => grid.point(one).y))}`;
  return svg("g", { "data-of": crash.key }, [
    svg("path", { class: "od-down-gap", d }),
    svg("path", { class: "od-down", d }),
  ]);
}

/** @param {number[]} rows at which the cut crosses the lifelines; none without a cut @param {Grid} grid */
export function drawCut(rows, grid) {
  const points = rows.map((row, process) => grid.point({ process, row }));
  if (points.length === 0) return [];
  const [{ y }, last] = [points[0], points[points.length - 1]];
  const line = pathThrough([{ x: 0, y }, ...points, { x: grid.width, y: last.y }]);
  const word = (/** @type {string} */ text, /** @type {number} */ offset) =>
    svg("text", { class: "od-cut-word", x: 8, y: y + offset }, [text]);
  return [
    svg("path", { class: "od-after-cut", d: `${line}V${grid.height}H0Z` }),
    svg("path", { class: "od-cut", d: line }),
    ...(grid.isCompact ? [] : [word("before", -9), word("after", 10)]),
  ];
}

const degrees = (/** @type {number} */ angle) => (angle * 180) / Math.PI;

/** @param {Point} from @param {Point} to the middle of an event
 * @param {number} [bend] how far the arrow's middle lies below the straight line */
export function drawArrow(from, to, bend = 0, isReceived = true) {
  const control = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 + 2 * bend };
  const angle = Math.atan2(to.y - control.y, to.x - control.x);
  const before = (/** @type {number} */ gap) => `${to.x - gap * Math.cos(angle)} ${to.y - gap * Math.sin(angle)}`;
  const end = before(isReceived ? RADIUS_PX + 10 : UNRECEIVED_GAP_PX);
  return [
    svg("path", { d: `M${from.x} ${from.y}Q${control.x} ${control.y} ${end}` }),
    isReceived
      ? svg("path", {
          class: "od-tip",
          d: HEAD,
          transform: `translate(${before(RADIUS_PX + 3)}) rotate(${degrees(angle)})`,
        })
      : svg("path", { d: CROSS, transform: `translate(${end})` }),
  ];
}

/** @param {Figure} figure @param {import("../wire.js").FigureMessage} message @param {Grid} grid */
function drawMessage({ events }, { key, text, send, receiver, receipt, end_row, bend, crossing, label }, grid) {
  const [from, to] = [grid.point(events[send]), grid.point({ process: receiver, row: end_row })];
  // The label stands in the first lane that the message crosses, where no lifeline is in the way.
  const share = 0.5 / Math.abs(receiver - events[send].process);
  const [across, down, sag] = [to.x - from.x, to.y - from.y, 4 * bend * ROW_PX];
  const middle = `${from.x + share * across} ${from.y + share * (down + sag * (1 - share))}`;
  const transform = `translate(${middle}) rotate(${degrees(Math.atan((down + sag * (1 - 2 * share)) / across))})`;
  const lines = grid.isCompact || !label ? [] : label.split(", ");
  const own = wrapped(text, grid.arrowChars);
  // The sender's label begins above the arrow, and the words about the cut follow it.
  const above = Math.max(own.length - Number(own.length > 1 && lines.length === 0), 1);
  const heightOf = (/** @type {number} */ index) => (index - above) * LINE_PX + (index < above ? 4 : 11);
  const arrow = drawArrow(from, to, bend * ROW_PX, receipt !== null);
  return svg("g", { class: "od-message", "data-crossing": crossing, "data-of": key }, [
    svg("path", { class: "od-reach", d: arrow[0].getAttribute("d") }),
    ...arrow,
    ...[...own, ...lines].map((line, index) =>
      svg("text", { class: index < own.length ? "od-label" : null, y: heightOf(index), transform }, [line]),
    ),
  ]);
}

/** The clocks and the label stand where the event's arrow leaves room. @param {Figure} figure @param {number} index @param {Grid} grid */
function drawClocks({ events, messages }, index, grid) {
  const { key, lamport, vector, process, kind } = events[index];
  const message = messages.find(({ send, receipt }) => send === index || receipt === index);
  const other = message && (kind === "send" ? message.receiver : events[message.send].process);
  const isArrowRight = other !== undefined && other > process;
  const isLeft = !grid.isCompact && (other === undefined ? process === 0 : isArrowRight);
  const gap = grid.isCompact ? RADIUS_PX + 3 : LABEL_GAP_PX;
  const lines = wrapped(eventWords(events[index]), grid.eventChars(process));
  const first = lamport || vector ? 1 : 0;
  const half = (Math.max(first + lines.length - 1, 0) * LINE_PX) / 2;
  const shift = (grid.isCompact && isArrowRight ? (kind === "send" ? -1 : 1) * (9 + half) : 0) - half;
  const { x, y } = grid.point(events[index]);
  const place = { x: isLeft ? x - gap : x + gap, y: y + shift, "text-anchor": isLeft ? "end" : "start" };
  const clocks = [svg("tspan", {}, [lamport]), ` ${grid.isCompact ? withoutSpaces(vector) : vector}`];
  return svg("g", { "data-of": key }, [
    svg("text", { class: "od-clocks", ...place }, clocks),
    ...lines.map((line, row) =>
      svg("text", { class: "od-label", ...place, y: place.y + (first + row) * LINE_PX }, [line]),
    ),
  ]);
}
