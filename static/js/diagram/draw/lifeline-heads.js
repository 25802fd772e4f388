/**
 * Draws the heads of the lifelines. They stay in sight while the diagram scrolls.
 *
 * @typedef {import("../layout/lifelines.js").Lanes} Lanes
 * @typedef {import("../../run/state.js").State} State
 * @typedef {import("../../types.js").HeaderNode} HeaderNode
 * @typedef {{id: string, title: string, initial: string, word: string, status: string,
 *   detail: string, lasts: string, waits: string, hue?: number|null, filled?: boolean,
 *   powerLost?: boolean, clock?: string, ownWord?: string, side?: string, briefDetail?: string, timed: boolean}} Head
 *   `detail` continues the `word`; `clock` tells of a fast or slow one. A copy of a twin has `ownWord`, its status
 *   in the protocol, and `side`, which says whom it talks to. `timed`: a timeout runs down. `briefDetail` stays where
 *   `detail` has no room
 * @typedef {import("../layout/head-texts.js").Fitted} Fitted
 * @typedef {import("../layout/head-texts.js").Room} Room
 */
import { FAULT_WORDS } from "../../text/fault-words.js";

import { isDrawn } from "../../ui/skip-unchanged.js";
import { fitStatus, fitTitles } from "../layout/head-texts.js";
import { PHONE_PX } from "../layout/lifelines.js";
import { waitsWord } from "../../node-state/waiting.js";
import { clockText } from "../../run/hardware-faults.js";
import { identity, isSecondCopy, realNodes } from "../../run/twins.js";
import { RUNS_TWICE, sideText } from "../../text/twins.js";
import { html, reconcile, setAttributes, textMeasure, write } from "../../ui/svg.js";

/** The widths of a head. Up to `narrow` it takes nearly the whole gap, and beyond that a share of the rest. */
const HEAD_PX = { apart: 3, narrow: 140, share: 0.75, most: 260, padding: 4 };
/** What each control needs of a head's width: as a word, with the picture of a switch, and in bold. */
const CONTROL_PX = { words: 48, switch: 60, roomy: 72 };
/** What a ring takes on both sides of the text, which stays above its lifeline. */
const RING_PX = { large: 29, small: 15 };
/** Where lifelines are closer, a head leaves out the detail of a status. */
const DETAIL_PX = 75;
/** See diagram-heads.css. */
const FONTS = { large: "650 13px", bold: "650 12px", plain: "400 12px", tight: "400 12px" };
/** Tight type may also reach up to the border. */
const TIGHT_PX = { perLetter: 0.7, padding: 2 };

/** @type {{[type: string]: (text: string) => number}} */
const measures = {};

/** @type {import("../layout/head-texts.js").Measure} */
function measure(text, type) {
  measures[type] ??= textMeasure(FONTS[type]);
  return measures[type](text) - (type === "tight" ? TIGHT_PX.perLetter * text.length + TIGHT_PX.padding : 0);
}

/** @param {Lanes} lanes */
function headWidth({ gap, heads }) {
  const { apart, narrow, share, most } = HEAD_PX;
  return heads === "staggered" ? 2 * (gap - apart) : Math.min(gap - apart, Math.round(narrow + (gap - narrow) * share), most);
}

/** @param {Element} element @param {string} id @param {Lanes} lanes */
export function placeOnHead(element, id, lanes) {
  const { style } = /** @type {HTMLElement} */ (element);
  style.left = `${(lanes.column.get(id) ?? 0) - headWidth(lanes) / 2}px`;
  style.width = `${headWidth(lanes)}px`;
}

/** Gives the heads their height, which no fault changes. Without room for controls, a head is one button.
 * @param {Element} root @param {Pick<import("../layout/layout-types.js").Marks, "lanes">} marks
 * @param {{low: boolean, always?: boolean, controls: number}} needs `low`: the window is low; `always`: there and on a
 *   phone too, heads have the controls that fit; `controls`: how many each has */
export function sizeHeads(root, { lanes }, { low, always, controls }) {
  const wanted = controls > 0 && (lanes.heads === "row" || controls === 1) && (always || !(low || innerWidth < PHONE_PX));
  const size = Object.entries(CONTROL_PX).findLast(([, px]) => px * controls <= headWidth(lanes))?.[0];
  setAttributes(root, { "data-heads": lanes.heads, "data-low": low, "data-controls": wanted && size });
}

/** The status of a node in words, never by colour alone.
 * @param {import("../../run/state.js").NodeState|undefined} node */
function statusOf(node) {
  const fault = (/** @type {string} */ word, detail = "") => ({ status: word, word, detail, lasts: "" });
  if (node?.powerLost && !node.up) return { ...fault("down", `since tick ${node.downSince}`), word: "no power", powerLost: true };
  if (node && !node.up) return fault("down", `since tick ${node.downSince}`);
  if (node && node.traitor !== null && node.fittingLie !== undefined && node.status && !node.talksTo) {
    const { name, detail } = node.paused ? { name: "paused", detail: "" } : node.status;
    const word = node.stoppedLying ? FAULT_WORDS.truthful.past : "traitor";
    return { ...fault("traitor", [name, detail].filter(Boolean).join(", ")), word, briefDetail: name };
  }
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
    timed: Boolean(state.nodes[id]?.timers.some(({ countdown }) => countdown)),
    ...copyOf(nodes, title, state.nodes[id]),
    ...statusOf(state.nodes[id]), waits: waitsWord(nodes, state.nodes[id]?.waits), ...clockOf(state.nodes[id]),
  }));
}

/** @param {Head} head */
const makeHead = (head) => html("button", {
  type: "button", class: "dg-node", "data-id": head.id,
}, [
  html("span", { class: "dg-title" }), " ", html("span", { class: "dg-status" }),
]);

/** The status that fits below a title, and the largest ring that takes no word from it.
 * @param {Head} head @param {Fitted} title @param {Room} whole @param {boolean} brief without its detail */
function fitBelow(head, title, whole, brief) {
  const detail = head.clock ?? (brief ? (head.briefDetail ?? "") : head.detail);
  const line = head.status === "down" ? head.word : statusLine({ ...head, detail });
  const shorter = head.briefDetail && statusLine({ ...head, detail: head.briefDetail });
  const texts = { line, shorter, word: head.word, strong: Boolean(head.lasts) };
  const room = { ...whole, lines: whole.lines - title.lines.length };
  const status = fitStatus(texts, room);
  const width = room.width - 2 * RING_PX.large;
  const beside = head.timed && !brief && title.width <= width && fitStatus(texts, { ...room, width });
  if (beside && beside.lines.join(" ") === status.lines.join(" ")) return { status: beside, ring: "large" };
  const besideSmall = Math.max(title.width, status.lines.length === room.lines ? status.width : 0);
  return { status, ring: besideSmall + 2 * RING_PX.small <= room.width ? "small" : "corner" };
}

/** @param {string} text */
const bareWords = (text) => text.replace(/[\s,·…]+/g, " ").trim();

/** @param {Element} element @param {Head} head @param {{title: Fitted, status: Fitted, ring: string}} fitted */
function shapeHead(element, head, { title, status, ring }) {
  for (const [index, { lines, type }] of [title, status].entries()) {
    write(element.children[index], lines.join(" \n"));
    setAttributes(element.children[index], { "data-type": type });
  }
  const line = statusLine(head);
  // Voice control finds a button by its visible words, so they come first and in their order.
  const spoken = head.clock && head.status !== "down" ? [head.word, head.clock, head.detail] : [line, head.clock];
  const isAbbreviated = title.lines.join() === head.initial && head.initial !== head.title;
  const name = isAbbreviated ? [head.initial, ...spoken, head.title] : [head.title, ...spoken];
  const visible = [...title.lines, ...status.lines].join(" ");
  // A narrow head may break or shorten a word.
  if (!bareWords(name.join(" ")).includes(bareWords(visible))) name.push(`shown as ${visible}`);
  setAttributes(element, {
    "data-status": head.status, "data-lasts": head.lasts || null, "data-ring": ring,
    "data-hue": head.hue, "data-clock": head.clock,
    "aria-label": name.filter(Boolean).join(", "),
    title: [`${head.title}: ${line}`, head.clock, head.waits].filter(Boolean).join(".\n"),
  });
}

/** While a twin is selected, each copy has a button below the head.
 * @param {Element} element @param {Head} head @param {Lanes} lanes @param {string|null} chosen */
function updateCopy(element, { id, title, initial, ownWord, side }, lanes, chosen) {
  const width = headWidth(lanes) / 2;
  const text = measure(title, "plain") + HEAD_PX.padding <= width ? title : initial;
  write(element, text);
  setAttributes(element, { "data-chosen": chosen === id, title: side, "aria-label": `${text}: ${ownWord}. ${side}` });
  const left = (lanes.column.get(id) ?? 0) - (isSecondCopy(id) ? 0 : width);
  Object.assign(/** @type {HTMLElement} */ (element).style, { left: `${left}px`, width: `${width}px` });
}

/** @param {import("./layers.js").Frame} frame
 * @param {Head[]} all also of second copies @param {Lanes} lanes @param {string|null} chosen */
export function drawHeads({ root, nodes, copies }, all, lanes, chosen) {
  const heads = all.filter(({ id }) => !isSecondCopy(id));
  const room = { width: headWidth(lanes) - HEAD_PX.padding, lines: root.hasAttribute("data-low") ? 2 : 3, measure };
  const allTitles = heads.map(({ title }) => title).join();
  /** @type {Fitted[] | undefined} */
  let titles;
  setAttributes(copies, { "data-open": all.some(({ id, side }) => side && id === chosen) });
  reconcile(copies, all.filter(({ side }) => side), ({ id }) => id,
    ({ id }) => html("button", { type: "button", class: "dg-copy", "data-id": id }),
    (element, head) => updateCopy(element, head, lanes, chosen));
  reconcile(nodes, heads, ({ id }) => id, makeHead, (element, head) => {
    setAttributes(element, { "data-chosen": chosen === head.id, "aria-current": chosen === head.id });
    if (isDrawn(element, lanes.column.get(head.id), lanes.gap, room.width, room.lines, allTitles, JSON.stringify(head))) return;
    titles ??= fitTitles(heads, room);
    const title = titles[heads.indexOf(head)];
    shapeHead(element, head, { title, ...fitBelow(head, title, room, lanes.gap < DETAIL_PX) });
    placeOnHead(element, head.id, lanes);
  });
}
