/**
 * Draws the heads of the lifelines, and in each gap between two of them the button that
 * partitions the network there. They stay in sight while the diagram scrolls.
 *
 * @typedef {import("../layout/lifelines.js").Lanes} Lanes
 * @typedef {import("../../run/state.js").State} State
 * @typedef {import("../../types.js").HeaderNode} HeaderNode
 * @typedef {{id: string, title: string, initial: string, word: string, status: string,
 *   detail: string, lasts: string, waits: string, hue?: number|null, filled?: boolean,
 *   powerLost?: boolean, clock?: string, ownWord?: string, side?: string}} Head
 *   `detail` continues the `word`; `clock` tells of a fast or slow one. A copy of a twin has `ownWord`, its status
 *   in the protocol, and `side`, which says whom it talks to
 */
import { FAULT_WORDS } from "../../text/fault-words.js";

import { isDrawn } from "./skip-unchanged.js";
import { gapAfter, PHONE_PX } from "../layout/lifelines.js";
import { waitsWord } from "../../node-state/waiting.js";
import { clockText } from "../../run/hardware-faults.js";
import { identity, isSecondCopy, realNodes } from "../../run/twins.js";
import { RUNS_TWICE, sideText } from "../../text/twins.js";
import { html, reconcile, setAttributes, write } from "../../ui/svg.js";

/** Between two heads; compact ones have the gap button below them. */
const MARGIN = { wide: 24, compact: 3 };
/** Where lifelines are closer, the detail of a status has a line of its own. */
const STACKED_PX = 130;
const USUAL_PX = 202;
/** Where lifelines are far apart, a head takes this share of their distance. */
const SHARE = 0.8;
/** The width of a title in a narrow head, against that of a label. */
const TIGHT = 0.82;
const GAP_WIDTH = 24;
const COPY_PADDING_PX = 4;
/** What a ring and a control take of the title's line. */
const CONTROL_PX = 96;
/** What the menu beside Crash adds to that, and the width of a head that has room for both. */
const MENU_PX = 12;
const BUTTON_AND_MENU_PX = 88;
/** A ring and a traitor switch both reach into the status line, which then needs a head of this width. */
const RING_AND_SWITCH_PX = 230;
/** A head of this width has room for a ring with its number to the left of the button below the status. */
const RING_AND_BUTTON_PX = 110;
/** Where lifelines are closer, a low window shows the control of the selected head only. */
const CROWDED_PX = 96;

/** @param {Lanes} lanes */
const headWidth = ({ gap, heads }) => Math.min(gap - MARGIN[heads], Math.max(USUAL_PX, Math.round(gap * SHARE)));

/** @param {Element} element @param {string} id @param {Lanes} lanes */
export function placeOnHead(element, id, lanes) {
  const { style } = /** @type {HTMLElement} */ (element);
  style.left = `${(lanes.x.get(id) ?? 0) - headWidth(lanes) / 2}px`;
  style.setProperty("--head-width", `${headWidth(lanes)}px`); // a wall takes a part of it
  style.setProperty("--twin-gap", `${lanes.twinGap}px`);
  element.toggleAttribute("data-narrow", headWidth(lanes) < BUTTON_AND_MENU_PX);
}

/** Where the heads have room for their controls, and for which rings.
 * @param {Pick<import("../layout/layout-types.js").Marks, "lanes" | "nodes" | "settings">} marks
 * @param {{low: boolean, always: boolean, ringAndSwitch: boolean, hasControls: boolean}} needs `low`: the window is low;
 *   `always`: even narrow heads show their controls */
export function roomInHeads({ lanes, nodes, settings }, { low, always, ringAndSwitch, hasControls }) {
  const rings = low || lanes.gap < STACKED_PX ? "small" : "large";
  const crowded = low || settings.width < PHONE_PX || lanes.gap < CROWDED_PX;
  if (crowded && !always) return { rings, controls: "selected" };
  const control = CONTROL_PX + (settings.description?.default_strategy ? 0 : MENU_PX);
  const fits = realNodes({ nodes }).every(({ title }) => settings.measure(title) + control <= headWidth(lanes))
    && (!ringAndSwitch || headWidth(lanes) >= RING_AND_SWITCH_PX);
  if (fits && lanes.heads === "wide") return { rings, controls: "beside" };
  const besideButton = hasControls && !low && !ringAndSwitch && headWidth(lanes) >= RING_AND_BUTTON_PX;
  return { rings: besideButton ? "large" : rings, controls: "below" };
}

/** The status of a node in words, never by colour alone.
 * @param {import("../../run/state.js").NodeState|undefined} node */
function statusOf(node) {
  const fault = (/** @type {string} */ word, detail = "") => ({ status: word, word, detail, lasts: "" });
  if (node?.powerLost && !node.up) return { ...fault("down", `since tick ${node.downSince}`), word: "no power", powerLost: true };
  if (node && !node.up) return fault("down", `since tick ${node.downSince}`);
  if (node?.stoppedLying) return { ...fault("traitor", "still faulty"), word: FAULT_WORDS.truthful.past };
  if (node && node.traitor !== null) return fault("traitor", node.talksTo && RUNS_TWICE);
  if (node?.paused) return fault("paused");
  const { name = "up", detail = "", lasts = "", hue, filled } = node?.status ?? {};
  return { status: "up", word: name, detail, lasts, hue, filled: filled || lasts === "holding" };
}

/** @param {import("../../run/state.js").NodeState|undefined} node */
function clockOf(node) {
  const clock = clockText(node?.clockSpeed);
  return clock ? { clock } : {};
}

/** @param {HeaderNode[]} nodes @param {string} title @param {import("../../run/state.js").NodeState|undefined} node */
function copyOf(nodes, title, node) {
  if (!node?.talksTo) return {};
  const partners = nodes.filter(({ id }) => node.talksTo?.includes(id)).map((one) => one.title);
  return { ownWord: statusOf({ ...node, traitor: null }).word, side: sideText(title, partners) };
}

/** “leader, term 2”, “down since tick 2”. @param {Head} head */
const statusLine = ({ status, word, detail }) =>
  [word, detail].filter(Boolean).join(status === "down" ? " " : status === "traitor" ? ": " : ", ");

const SHORT = 2;

/** A short id stands in the disc as it is; of a word its first letter, and where others begin alike
 * the first one that tells it from them. @param {HeaderNode[]} nodes @returns {Map<string, string>} */
export function initialsOf(nodes) {
  const names = nodes.map(({ id, title }) => (id.length <= SHORT ? id : title || id));
  return new Map(nodes.map(({ id }, index) => {
    const name = names[index];
    if (id.length <= SHORT) return [id, id];
    const like = names.filter((other, at) => at !== index && other[0] === name[0]);
    if (like.length === 0) return [id, name[0]];
    const apart = [...name].findIndex((letter, at) => at > 0 && like.every((one) => one[at] !== letter));
    return [id, name[0] + (name[apart] ?? name[1] ?? "")];
  }));
}

/** @param {HeaderNode[]} nodes @param {State} state @returns {Head[]} */
export function headsOf(nodes, state) {
  const initials = initialsOf(realNodes({ nodes }));
  return nodes.map(({ id, title }) => ({
    id, title: title || id, initial: initials.get(id) ?? `${initials.get(identity(id))}′`,
    ...copyOf(nodes, title, state.nodes[id]),
    ...statusOf(state.nodes[id]), waits: waitsWord(nodes, state.nodes[id]?.waits), ...clockOf(state.nodes[id]),
  }));
}

/** @param {Head} head */
const makeHead = (head) => html("button", {
  type: "button", class: "dg-node", "data-id": head.id,
}, [
  html("span", { class: "dg-title" }), html("span", { class: "dg-status" }, [html("span"), html("span")]),
]);

/** @param {Element} element @param {Head} head @param {Lanes} lanes @param {string|null} chosen
 * @param {(text: string) => number} measure */
function updateHead(element, head, lanes, chosen, measure) {
  if (isDrawn(element, lanes, chosen === head.id, ...Object.values(head))) return;
  const [title, status] = element.children;
  const width = headWidth(lanes) + (head.side ? lanes.twinGap : 0);
  write(title, head.title);
  const line = statusLine(head);
  const stacked = head.status === "down" ? head.word : head.side ? line : `${head.word}\n${head.detail}`.trim();
  // The detail is an element of its own, so that a wide head can leave it out instead of cutting it.
  write(status.children[0], head.word);
  write(status.children[1], (lanes.gap < STACKED_PX ? stacked : line).slice(head.word.length));
  setAttributes(element, {
    "data-status": head.status, "data-lasts": head.lasts || null, "data-chosen": chosen === head.id,
    "data-hue": head.hue, "data-clock": head.clock, "data-twin": Boolean(head.side),
    "data-wraps": head.title.includes(" ") && measure(head.title) * TIGHT > width,
    "aria-label": `${head.title}, node ${head.id}, ${line}${head.clock ? `, ${head.clock}` : ""}`,
    title: [`${head.title}: ${line}`, head.clock, head.waits].filter(Boolean).join("\n"),
  });
  placeOnHead(element, head.id, lanes);
}

/** @param {Element} element @param {number} left @param {number} width */
function across(element, left, width) {
  const { style } = /** @type {HTMLElement} */ (element);
  style.left = `${left}px`;
  style.width = `${width}px`;
}

/** Below the head of a twin, each copy has a button with its name. Both meet between the lifelines.
 * @param {Element} element @param {Head} head @param {Lanes} lanes @param {string|null} chosen
 * @param {(text: string) => number} measure */
function updateCopy(element, { id, title, initial, ownWord, side }, lanes, chosen, measure) {
  const room = (lanes.gap + lanes.twinGap - GAP_WIDTH) / 2;
  const texts = ownWord === "up" ? [title] : [`${title}: ${ownWord}`, title];
  const text = texts.find((one) => measure(one) <= room) ?? initial;
  const width = Math.max(measure(text) + COPY_PADDING_PX, Math.min(lanes.twinGap, room));
  const middle = (lanes.x.get(identity(id)) ?? 0) + lanes.twinGap / 2;
  write(element, text);
  setAttributes(element, { "data-chosen": chosen === id, title: side, "aria-label": `${text}. ${side}` });
  across(element, isSecondCopy(id) ? middle + 1 : middle - 1 - width, width);
}

/** @typedef {{left: string, right: string}} Gap */

/** @param {Gap} gap */
const makeGap = ({ left, right }) => html("button", {
  type: "button", class: "dg-part", "data-grip": "gap", "data-left": left, "data-right": right,
  "aria-label": `Partition the network between ${left} and ${right}`,
  title: `Partition the network between ${left} and ${right}`,
});

/** @param {Element} element @param {Gap} gap @param {Lanes} lanes */
const updateGap = (element, gap, lanes) => across(element, gapAfter(lanes, gap.left) - GAP_WIDTH / 2, GAP_WIDTH);

/**
 * @param {{nodes: Element, copies: Element, gaps: Element}} rows
 * @param {Head[]} all also of second copies @param {Lanes} lanes @param {string|null} chosen
 * @param {(text: string) => number} measure
 */
export function drawHeads(rows, all, lanes, chosen, measure) {
  const heads = all.filter(({ id }) => !isSecondCopy(id));
  reconcile(rows.copies, all.filter(({ side }) => side), ({ id }) => id,
    ({ id }) => html("button", { type: "button", class: "dg-copy", "data-id": id }),
    (element, head) => updateCopy(element, head, lanes, chosen, measure));
  reconcile(rows.nodes, heads, ({ id }) => id, makeHead,
    (element, head) => updateHead(element, head, lanes, chosen, measure));
  if (isDrawn(rows.gaps, lanes)) return;
  const gaps = heads.slice(1).map(({ id }, index) => ({ left: heads[index].id, right: id }));
  reconcile(rows.gaps, gaps, ({ left, right }) => `${left} ${right}`, makeGap,
    (element, gap) => updateGap(element, gap, lanes));
}
