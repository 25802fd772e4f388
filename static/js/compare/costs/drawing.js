// Draws one measured run so that it fills its box: phases on the left, then lifelines with the counted messages.
import { plural } from "../../text/format.js";
import { el } from "../../ui/dom.js";
import { svg } from "../../ui/svg.js";
import { rowOfDelay } from "./time-scale.js";

/** @typedef {import("./measured.js").Run} Run */
/** @typedef {import("./time-scale.js").Stop} Stop */
/** @typedef {{run: Run, stops: Stop[], outcome: string, later: {delay: number, text: string} | null}} Picture */
/** @typedef {ReturnType<typeof placesOf>} Places */

const AXIS_PX = 36;
const PHASES_PX = { least: 108, most: 150, share: 0.3 };
const EDGE_PX = 6;
const HEAD = { top: 8, height: 30, letter: 7.2 };
const TOP_PX = 54;
const FOOT_PX = 44;
const ROW_MOST_PX = 130;
const MARK_PX = 11;
/** A second message on the same way is drawn so much lower. */
const TWIN_PX = 5;
/** More arrows are drawn thinner. */
const DENSE_ARROWS = 40;
/** The colours of tokens.css, in the order in which kinds of message get them. */
const HUES = [1, 2, 0, 3, 5, 4];

/** @param {HTMLElement} box @param {Picture} picture
 * @returns {(row: number) => void} shows the run down to this row of the time scale */
export function drawRun(box, picture) {
  const { run, stops } = picture;
  const at = placesOf(picture, box.clientWidth, box.clientHeight);
  // Printing changes the layout, and leaves no time to draw again.
  box.style.setProperty("--drawn-width", `${box.clientWidth}px`);
  box.style.setProperty("--drawn-height", `${box.clientHeight}px`);
  const sheet = (/** @type {SVGElement[]} */ shapes) => svg("svg", { width: at.width, height: at.height }, shapes);
  const arrows = sheet(run.arrows.map((_, index) => arrow(run, index, at)));
  arrows.classList.toggle("pair-dense", run.arrows.length > DENSE_ARROWS);
  const marks = outcomeMarks(picture, at);
  box.replaceChildren(
    ...run.phases.map((phase) => phaseBand(phase, at)),
    sheet([...axis(stops, at), ...run.nodes.map((node) => lifeline(node, run, at)), ...laterLine(picture, at)]),
    arrows,
    sheet([marks]),
  );
  return (row) => {
    const y = row < at.rows ? at.yOfRow(row) : at.height;
    arrows.style.clipPath = `polygon(0 0, 100% 0, 100% ${y}px, 0 ${y}px)`;
    marks.toggleAttribute("hidden", row < rowOfDelay(stops, run.delays));
  };
}

/** @param {Picture} picture @param {number} width @param {number} height */
function placesOf({ run, stops }, width, height) {
  const rows = stops.at(-1)?.row ?? 1;
  const rowPx = Math.min((height - TOP_PX - FOOT_PX) / rows, ROW_MOST_PX);
  const phasesPx = Math.min(Math.max(width * PHASES_PX.share, PHASES_PX.least), PHASES_PX.most);
  const gap = (width - AXIS_PX - phasesPx - EDGE_PX) / run.nodes.length;
  const kinds = [...new Set(run.arrows.map(([, , , , kind]) => kind))];
  const yOfRow = (/** @type {number} */ row) => TOP_PX + row * rowPx;
  return {
    width,
    height,
    rows,
    gap,
    phasesPx,
    yOfRow,
    end: Math.max(run.delays, ...run.arrows.map(([, , , arrives]) => arrives)),
    x: (/** @type {string} */ id) => AXIS_PX + phasesPx + gap * (run.nodes.findIndex((node) => node.id === id) + 0.5),
    y: (/** @type {number} */ delay) => yOfRow(rowOfDelay(stops, delay)),
    hue: (/** @type {string} */ kind) => HUES[kinds.indexOf(kind) % HUES.length],
  };
}

/** @param {string} name @param {number} x @param {number} y @param {string} words */
const text = (name, x, y, words) => svg("text", { class: name, x, y, dy: "0.35em" }, [words]);

/** The counts have the colours of their arrows, so the diagram needs no legend.
 * @param {import("./measured.js").Phase} phase @param {Places} at */
function phaseBand({ name, from, to, counts }, at) {
  const [[kind, count]] = counts;
  const isOneKind = counts.length === 1;
  const parts = isOneKind
    ? [el("span", {}, plural(count, "message"))]
    : counts.map(([one, many]) => el("span", { "data-hue": at.hue(one) }, `${many}× ${one}`));
  const label = el("p", {}, el("b", { "data-hue": isOneKind && at.hue(kind) }, name), ...parts);
  const band = el("div", { class: "pair-phase" }, label);
  label.style.width = `${at.phasesPx + at.gap / 2 - MARK_PX}px`;
  Object.assign(band.style, { top: `${at.y(from)}px`, height: `${at.y(to) - at.y(from)}px`, left: `${AXIS_PX}px` });
  return band;
}

/** A zigzag stands for a shortened wait. @param {Stop[]} stops @param {Places} at */
function axis(stops, at) {
  const shapes = stops.flatMap(({ delay, row, wait }, index) => {
    const number = text("pair-delay", AXIS_PX - 8, at.yOfRow(row), String(delay));
    if (!wait) return [number];
    const y = at.yOfRow((row + stops[index - 1].row) / 2);
    const zigzag = "l4 -3 4 3".repeat(Math.floor((at.width - AXIS_PX - at.phasesPx - EDGE_PX) / 8));
    return [number, svg("path", { class: "pair-wait", d: `M${AXIS_PX + at.phasesPx} ${y + 1.5}${zigzag}` })];
  });
  return [text("pair-axis", 10, HEAD.top + HEAD.height / 2, "message delays"), ...shapes];
}

/** “Replica 3” becomes “R3”, and “Miner a” becomes “a”. @param {string} title */
const shortTitle = (title) => title.replace(/^(\S)\S* (\d+)$/, "$1$2").replace(/^.* /, "");

/** @param {Run["nodes"][number]} node @param {Run} run @param {Places} at */
function lifeline({ id, title }, run, at) {
  const x = at.x(id);
  const width = Math.min(at.gap - 3, 92);
  const fits = run.nodes.every((node) => node.title.length * HEAD.letter <= width);
  const isCrashed = id === run.crashed;
  return svg("g", { class: "pair-node", "data-crashed": isCrashed }, [
    svg("path", { d: `M${x} ${HEAD.top + HEAD.height}V${at.y(at.end) + MARK_PX}` }),
    svg("rect", { x: x - width / 2, y: HEAD.top, width, height: HEAD.height, rx: 7 }),
    text("", x, HEAD.top + HEAD.height / 2, fits ? title : shortTitle(title)),
    ...(isCrashed ? [text("pair-crashed", x, TOP_PX - 8, "crashed")] : []),
  ]);
}

/** A message to the crashed node ends in a cross. @param {Run} run @param {number} index @param {Places} at */
function arrow({ arrows, crashed, reached, delays }, index, at) {
  const [sender, receiver, sent, arrives, kind] = arrows[index];
  const twins = arrows.slice(0, index).filter((one) => one[0] === sender && one[1] === receiver && one[2] === sent);
  const [dx, dy] = [at.x(receiver) - at.x(sender), at.y(arrives) - at.y(sent)];
  const length = Math.hypot(dx, dy) - (arrives === delays && reached.includes(receiver) ? MARK_PX + 3 : 1);
  const degrees = (Math.atan2(dy, dx) * 180) / Math.PI;
  const transform = `translate(${at.x(sender)} ${at.y(sent) + twins.length * TWIN_PX}) rotate(${degrees})`;
  const tip = receiver === crashed ? `M${length - 4} -4l8 8m0 -8l-8 8` : `M${length - 1} 0l-7 -2.6v5.2z`;
  return svg("path", { class: "pair-arrow", "data-hue": at.hue(kind), transform, d: `M0 0H${length - 1}${tip}` });
}

/** @param {Picture} picture @param {Places} at */
function outcomeMarks({ run, outcome }, at) {
  const y = at.y(run.delays);
  const marks = run.reached.flatMap((id) => [
    svg("rect", { x: at.x(id) - MARK_PX, y: y - MARK_PX, width: 2 * MARK_PX, height: 2 * MARK_PX, rx: 6 }),
    svg("path", { d: `M${at.x(id) - 5} ${y}l3.5 4 6.5 -8` }),
  ]);
  return svg("g", { class: "pair-outcome" }, [...marks, text("", at.width - 12, at.y(at.end) + 25, outcome)]);
}

/** @param {Picture} picture @param {Places} at */
function laterLine({ later }, at) {
  if (!later || later.delay <= at.end) return [];
  const y = at.y(later.delay);
  return [
    svg("path", { class: "pair-later", d: `M${AXIS_PX} ${y}H${at.width - EDGE_PX}` }),
    text("pair-later-words", at.width - 12, y + 13, later.text),
  ];
}
