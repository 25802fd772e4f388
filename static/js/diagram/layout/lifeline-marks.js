/**
 * Places the small marks on the lifelines: state chips, timers, requests, and what happened to
 * the node.
 *
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Mark} Mark
 * @typedef {import("../../types.js").WireEvent} WireEvent
 */
import { FAULT_WORDS } from "../../text/fault-words.js";

import { box } from "./boxes.js";
import { placeCaption } from "./captions.js";
import { BELOW_PX, cellMarks } from "./cells.js";
import { factMarks } from "./facts.js";
import { isRepeated, occupy, SMALLER } from "./label-placement.js";
import { roomAt, xAt } from "./lifelines.js";
import { hasSymbol } from "./line-per-tick.js";
import { groupBy } from "./shared-labels.js";
import { withheldMarks } from "./withheld.js";
import { chipTexts, chipTitle } from "../../node-state/chips.js";
import { clockText, exactKind } from "../../run/hardware-faults.js";
import { isQuietTimer } from "../../run/quiet-messages.js";
import { shorten } from "../../text/format.js";
import { stopsLying } from "../../text/intervention-text.js";
import { timerTitle } from "../../text/titles.js";

/** @param {string} text of one line or two */
export const chipHeight = (text) => (text.includes("\n") ? 27 : 18);
const CHIP_PADDING_PX = 6;
const SYMBOL_PX = 14;
/** Equal notes of one tick keep this distance, or they read as one text. */
const APART_PX = 12;
/** More nodes with an equal note in one tick share it. */
const NOTED_NODES_MAX = 2;

/** What stands beside the lifeline, for the kinds that have a mark.
 * @type {{[kind: string]: (event: WireEvent, marks: Marks) => string}} */
const NOTES = {
  "node-crashed": () => FAULT_WORDS.crash.verb,
  "node-recovered": () => FAULT_WORDS.recover.verb,
  "power-lost": () => FAULT_WORDS.powerloss.verb,
  "disk-lost": () => "loses its disk",
  "disk-empty": () => "restarts empty",
  "clock-changed": ({ speed }) => clockText(speed) || "clock at real speed",
  "node-paused": () => FAULT_WORDS.pause.verb,
  "node-resumed": () => "resumes",
  "node-turned": turnNote,
  "timer-set": () => "",
  "timer-fired": (event, marks) => event.note ?? timerOf(event, marks),
  "request-made": ({ note = "" }) => note,
  "coin-tossed": ({ note = "" }) => note,
};

/** @param {WireEvent} event @param {Marks} marks */
const timerOf = ({ timer = "" }, { settings, nodes }) =>
  timerTitle(settings.description, nodes, timer);

/** @param {WireEvent} event @param {Marks} marks */
function turnNote({ node, at, strategy }, { events }) {
  if (at === 0) return "";
  const before = events.findLast((one) => one.kind === "node-turned" && one.node === node && one.at < at);
  return stopsLying(before?.strategy, strategy) ? FAULT_WORDS.truthful.verb : "starts lying";
}

/** @param {WireEvent} event @param {Marks} marks */
const titleOf = (event, marks) =>
  (event.kind === "timer-fired" && !event.note ? `The ${timerOf(event, marks)} fires` : event.text ?? "");

/**
 * @param {Marks} marks
 * @param {number} seq
 * @param {import("../../node-state/chips.js").Chips} fields
 * @returns {Mark[]}
 */
export function lifelineMarks(marks, seq, fields) {
  const event = marks.events[seq];
  const x = xAt(marks.lanes, event.node, seq);
  const y = marks.scale.y[seq];
  if (x === undefined) return [];
  const everyEvent = marks.scale.rows === "events" && !marks.scale.hideQuiet && event.note !== "";
  const noted = event.kind in NOTES && !event.sides && (everyEvent || (hasSymbol(event) && !isQuietTimer(marks.events, seq)));
  const made = [...(noted ? [noteMark(marks, seq, x, y)] : []), ...cellMarks(marks, seq, x, y)];
  const chip = chipTexts(event, fields);
  if (chip.length > 0 && made.every((mark) => mark.y === y)) made.push(chipMark(marks, seq, x, y, chip, chipTitle(event, fields)));
  return [...withheldMarks(marks, seq, x, y), ...made, ...factMarks(marks, seq)];
}

/** @param {Marks} marks @param {number} seq @param {number} x @param {number} y
 * @param {string[]} texts @param {string} title @returns {Mark} */
function chipMark(marks, seq, x, y, texts, title) {
  const measure = (/** @type {string} */ each) => marks.settings.measure(each) * SMALLER;
  const gap = roomAt(marks.lanes, marks.events[seq].node ?? "");
  const room = gap - 2 * CHIP_PADDING_PX - 2;
  const widthOf = (/** @type {string} */ each) => Math.max(...each.split("\n").map(measure));
  // A value says little without its name, so the name moves above it before it is left out. It is
  // set lighter there, and may use the padding.
  const [all, first, ...short] = texts;
  const [, name, value] = /^(no(?= )|[^:]+(?=:)):? (.+)/.exec(first) ?? [];
  const stacked = value && measure(value) <= room && measure(name) <= gap - 2 ? `${name}\n${value}` : undefined;
  const fits = (/** @type {string} */ each) => measure(each) <= room;
  const text = [all, first].find(fits) ?? stacked ?? short.find(fits) ?? shorten(texts[texts.length - 1], room, measure);
  const w = Math.min(widthOf(text), room) + 2 * CHIP_PADDING_PX;
  const middle = y + BELOW_PX;
  occupy(marks.ground, box(x, middle, w + 4, chipHeight(text) + 2));
  return {
    type: "mark", key: `chip ${seq}`, seq, kind: "chip", x, y: middle, text, w,
    title, y0: y, y1: middle + chipHeight(text) / 2, empty: /^no\s|^none$/.test(text),
  };
}

/** @param {Marks} marks @param {number} seq @param {number} x @param {number} y @returns {Mark} */
function noteMark(marks, seq, x, y) {
  const event = marks.events[seq];
  if (hasSymbol(event)) occupy(marks.ground, box(x, y, SYMBOL_PX, SYMBOL_PX));
  const beside = event.kind === "timer-set" ? x - 10 : x;
  return {
    type: "mark", key: `note ${seq}`, seq, kind: exactKind(event), x: beside, y, w: SYMBOL_PX,
    text: "", title: titleOf(event, marks), y0: y - 10, y1: y + 10, empty: false,
  };
}

/** Writes each note where it crosses the fewest arrows. Without room only its symbol shows. Many equal
 * notes of one tick are written once, except those of faults and random choices.
 * @param {Marks} marks @param {Mark[]} notes */
export function placeNotes(marks, notes) {
  const textOf = (/** @type {Mark} */ { kind, seq }) => NOTES[kind]?.(marks.events[seq], marks) ?? "";
  for (const equal of groupBy(notes.filter(textOf), (note) => `${marks.events[note.seq].at} ${textOf(note)}`).values()) {
    const [{ kind }] = equal;
    const text = textOf(equal[0]);
    const isTimer = kind === "timer-fired";
    const texts = isTimer && text.includes("timeout") ? [text, "timeout"] : [text];
    const once = (isTimer || kind === "request-made") && new Set(equal.map(({ x }) => x)).size > NOTED_NODES_MAX;
    const written = new Set();
    for (const note of equal) {
      if ((once && written.size > 0) || (written.has(note.x) && kind !== "coin-tossed")) continue;
      const mostCrossed = isTimer && !marks.ground.isCloseUp ? Number(!isRepeated(marks.written, text, note.y)) : Infinity;
      if (!placeCaption(marks, note, texts, mostCrossed)) continue;
      const place = note.caption?.box;
      if (place && !isTimer && !once && note !== equal.at(-1)) occupy(marks.ground, { ...place, w: place.w + 2 * APART_PX });
      written.add(note.x);
      marks.written.set(text, note.y);
    }
  }
}
