/**
 * Finds what lasts for a while: rounds, partitions, crashed, paused or lying nodes, violated
 * properties, and gaps in the time axis. There are few, so every lookup reads all of them.
 *
 * @typedef {import("../../types.js").Story} Story
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {{key: string, kind: string, y0: number, y1: number, text: string, seq: number,
 *   xs: number[], walls?: import("./walls.js").Wall[], sides?: import("./walls.js").Side[], links?: number[][],
 *   words?: Box, forks?: boolean}} Band forks: one lifeline becomes two;
 *   xs: the lifelines that it concerns; links: the x of both ends of each
 *   link of a partial partition;
 *   words: where its text stands
 * @typedef {import("./boxes.js").Box} Box
 */

import { piecesOf, wayOf } from "./arrows.js";
import { box, crosses, meet } from "./boxes.js";
import { isFolded } from "./folds.js";
import { addLine, occupy, SMALLER } from "./label-placement.js";
import { lifelinesOf, xAt } from "./lifelines.js";
import { sideCaptions } from "./twins.js";
import { linkEnds, sidesOf, wallsOf, wallTexts } from "./walls.js";
import { countWhile } from "../../run/binary-search.js";
import { conflictingEvents } from "../../run/conflicting-events.js";
import { sentBefore, settledBefore } from "../../run/messages-and-faults.js";
import { bandAt, phasesOf } from "../../run/phases.js";
import { shorten } from "../../text/format.js";
import { violationTitle } from "../../text/titles.js";

const TEXT_HEIGHT_PX = 14;
/** How much wider a heading is than the same text as a label. */
const HEADING_SCALE = 1.25;
/** Between the time axis and the title of a round or a partition. */
const INDENT_PX = 16;
/** `clear`: between a plate and the lifeline beside it; `raised`: above its line. */
const PLATE_PX = { height: 22, padding: 10, clear: 14, raised: 17 };
/** The label of a partition stands so far above its first event, clear of the first cross. */
const WALL_LABEL_RAISED_PX = 9;
/** What a violation takes of the height: its line, and its ring on a lifeline. */
const VIOLATION_PX = { line: 8, ring: 14 };

/** @param {Marks} marks @param {string} text */
const widthOf = ({ settings }, text) => settings.measure(text) * SMALLER;

/** The right edge of what is in sight before the user scrolls sideways. @param {Marks} marks */
const rightEdge = ({ lanes, settings }) => Math.min(lanes.width, settings.width);

/** The first of the texts that fits the page, else the last one cut short.
 * @param {Marks} marks @param {string[]} texts @param {number} y */
function caption(marks, texts, y) {
  const measure = (/** @type {string} */ text) => widthOf(marks, text);
  const left = marks.lanes.axis + INDENT_PX;
  const room = rightEdge(marks) - left;
  const text = texts.find((one) => measure(one) <= room) ?? shorten(texts[texts.length - 1], room, measure);
  const w = measure(text);
  return { text, words: box(left + w / 2, y, w, TEXT_HEIGHT_PX) };
}

/** How far down the lifelines go: to the end of the run, once it has a place. The events grow
 * before their layout does. @param {Marks} marks */
export const laneEnd = ({ events, scale, height }) =>
  (events[events.length - 1]?.kind === "run-ended" ? scale.y[events.length - 1] ?? height : height);

/** @param {Marks} marks @param {number|null} seq */
const placeOf = (marks, seq) =>
  (seq === null ? laneEnd(marks) : marks.scale.y[seq] ?? marks.height);

/** After the last round of messages nodes only decide.
 * @param {number} round @param {number} last */
const roundWord = (round, last) =>
  (last > 0 && round > last ? `After round ${last}` : `Round ${round}`);

/** The band of a phase or of a fold replaces that of a round. @param {Marks} marks @param {Story} story */
const unnamedRounds = ({ events, scale }, story) =>
  story.rounds.filter(({ fromAt, fromSeq }) => 
    !bandAt(phasesOf(events).bands, fromAt) && !isFolded(scale, fromSeq) && (scale.only?.events.has(fromSeq) ?? true));

/** @param {Marks} marks @param {Story} story @returns {Band[]} */
const rounds = (marks, story) => unnamedRounds(marks, story).map(({ round, fromSeq, toSeq }) => ({
  key: `round ${fromSeq}`, kind: "round", seq: fromSeq, xs: [],
  ...caption(marks, [roundWord(round, marks.rounds)], placeOf(marks, fromSeq) - 19),
  y0: placeOf(marks, fromSeq) - 28,
  y1: toSeq === null ? laneEnd(marks) : placeOf(marks, toSeq) - (marks.scale.only?.events.has(toSeq) === false ? -10 : 31),
}));

/** Gives the arrows that are under way at an event. @param {Marks} marks @param {Story} story @param {number} seq */
const passingAt = (marks, story, seq) =>
  story.messages.slice(settledBefore(story.messages, seq), sentBefore(story.messages, seq))
    .filter(({ sent, end }) => end !== null && end > seq && (marks.scale.only?.events.has(sent) ?? true))
    .flatMap((message) => piecesOf(wayOf(message, marks.lanes, marks.scale, story.partitions, placeOf(marks, seq))));

/** The label at the top of a wall, or on the arc of a link. It gives way to the labels before it.
 * @param {Marks} marks @param {string[]} texts @param {number} x @param {number} y @param {Box[]} taken */
function wallLabel(marks, texts, x, y, taken) {
  const { text, words: line } = caption(marks, texts, y);
  const { w, h } = line;
  const right = x < rightEdge(marks) ? rightEdge(marks) : marks.lanes.width;
  const middle = Math.max(Math.min(x, right - w / 2 - 1), marks.lanes.axis + w / 2 + 1);
  const words = box(middle, Math.max(y - WALL_LABEL_RAISED_PX, h / 2 + 1), w, h);
  while (taken.some((other) => meet(other, words))) words.y += h + 2;
  return { text, words };
}

/** Places the label of cut links above their arcs where it covers no arrow. Without such a place, the arcs must do.
 * @param {Marks} marks @param {Story} story @param {number} seq @param {string[]} texts @param {number[][]} links
 * @param {Box[]} taken */
function linksLabel(marks, story, seq, texts, links, taken) {
  const passing = passingAt(marks, story, seq);
  const xs = [...links.map(([from, to]) => (from + to) / 2), ...links.flat()];
  return texts.flatMap((text) => xs.map((x) => wallLabel(marks, [text], x, placeOf(marks, seq), taken)))
    .find(({ text, words }) => texts.includes(text) && !passing.some((way) => crosses(way, words)));
}

/** A short version leaves out the partitions in which none of its events happens. @param {Marks} marks @param {Story} story */
export const shownPartitions = ({ scale: { only } }, { partitions: all }) => (only
  ? all.filter(({ fromSeq, toSeq }) => [...only.events].some((seq) => fromSeq <= seq && seq < (toSeq ?? Infinity))) : all);

/** Each has its tint under the lifelines, its walls over them, and its label on top.
 * @param {Marks} marks @param {Story} story @returns {Band[]} */
function partitions(marks, story) {
  const { lanes, nodes } = marks;
  const title = (/** @type {string} */ id) => nodes.find((node) => node.id === id)?.title ?? id;
  const taken = [...twinSides(marks, story), ...healings(marks, story)].flatMap(({ words }) => words ?? []);
  return shownPartitions(marks, story).flatMap((one) => {
    const [walls, links] = [wallsOf(lanes, one), linkEnds(lanes, one)];
    const band = { seq: one.fromSeq, xs: [], text: "", y0: placeOf(marks, one.fromSeq), y1: placeOf(marks, one.toSeq) };
    // A changed run may have another partition at the same event.
    const key = `${one.kind} ${one.fromSeq} ${one.groups.join("/")} ${one.oneway}`;
    const x = links.length > 0 ? (links[0][0] + links[0][1]) / 2 : walls[0]?.x ?? 0;
    // A close-up without room for its beginning has no room for its label either.
    const isBare = marks.scale.only?.isCloseUp && !marks.scale.only.events.has(one.fromSeq);
    const texts = wallTexts(lanes, one, title);
    // In a run that grows, the arrows are not known yet when the label takes its place.
    const label = isBare ? undefined : marks.scale.only && links.length > 0
      ? linksLabel(marks, story, one.fromSeq, texts, links, taken) : wallLabel(marks, texts, x, band.y0, taken);
    if (label) taken.push(label.words);
    return [
      { ...band, key, kind: "cut", sides: sidesOf(lanes, one), ...label },
      { ...band, key: `walls ${key}`, kind: "walls", walls, links: isBare ? [] : links },
    ];
  });
}

/** The title of a long partition is out of sight at its end. @param {Marks} marks @param {Story} story @returns {Band[]} */
const healings = (marks, story) => [...new Set(story.partitions.flatMap(({ toSeq }) => toSeq ?? []))]
  .filter((seq) => marks.events[seq]?.kind === "network-healed" && (marks.scale.only?.events.has(seq) ?? true)).flatMap((seq) => {
    const y = placeOf(marks, seq);
    const isShort = !marks.scale.only?.isCloseUp && story.partitions.some(({ fromSeq, toSeq }) =>
      toSeq === seq && y - placeOf(marks, fromSeq) < 3 * TEXT_HEIGHT_PX);
    const isReplaced = story.partitions.some(({ fromSeq, fromAt }) => fromSeq > seq && fromAt === marks.events[seq].at);
    const words = caption(marks, ["The partition heals"], y - 9);
    return isShort || isReplaced ? [] : { key: `healed ${seq}`, kind: "cut-title", seq, xs: [], ...words, y0: y, y1: y };
  });

/** A span moves aside with the lifeline of a node that becomes a twin. @param {Marks} marks @param {Story["spans"][number]} span */
function atSplit({ lanes, events }, span) {
  const seq = lanes.splitOf(span.node);
  const lasts = span.fromSeq < seq && seq < (span.toSeq ?? Infinity);
  return lasts ? [{ ...span, toSeq: seq }, { ...span, fromSeq: seq, fromAt: events[seq].at }] : [span];
}

/** @param {Marks} marks @param {Story} story @returns {Band[]} */
const spans = (marks, story) => story.spans.filter(({ fromSeq }) => fromSeq < (marks.scale.only?.count ?? Infinity)).flatMap((span) => atSplit(marks, span)).map(({ node, type, fromSeq, fromAt, toSeq }) => ({
  key: `${type} ${node} ${fromSeq}`, kind: type, text: "", seq: fromSeq,
  xs: type === "twins" ? lifelinesOf(marks.lanes, node) : [xAt(marks.lanes, node, fromSeq) ?? 0],
  forks: fromSeq === marks.lanes.splitOf(node),
  y0: (type === "traitor" || type === "twins") && fromAt === 0 ? 0 : placeOf(marks, fromSeq), y1: placeOf(marks, toSeq),
}));

/** @param {Marks} marks @param {Story} story @returns {Band[]} */
function twinSides(marks, story) {
  const all = story.spans.filter(({ type }) => type === "twins");
  const { only } = marks.scale;
  // A close-up has no place for the sides before and after its ticks.
  const firstTick = only ? story.events[Math.min(...only.events)].at : -1;
  const shown = all.filter(({ fromSeq, toAt }) => fromSeq < (only?.count ?? Infinity) && (toAt ?? Infinity) > firstTick);
  return shown.flatMap(({ fromAt, fromSeq: seq }) => {
    const begun = all.filter((one) => one.fromAt <= fromAt);
    const twins = new Map(begun.map(({ node, fromSeq }) => [node, story.events[fromSeq].sides ?? []]));
    return sideCaptions(marks, seq, twins).map(({ text, words }, side) =>
      ({ key: `side ${side} ${seq}`, kind: "twin-side", seq, xs: [], text, words, y0: words.y, y1: words.y }));
  });
}

/** @param {Marks} marks @param {Story} story @param {number} from @param {number} to @returns {Band[]} */
const violations = (marks, story, from, to) => story.violations.flatMap(({ property, seq }) => {
  const y = placeOf(marks, seq);
  if (y < from || y > to || marks.scale.only?.events.has(seq) === false) return [];
  const text = violationTitle(marks.settings.description, property);
  const involved = [...conflictingEvents(story, seq), ...(story.events[seq].marks ?? []).map((cell) => cell.seq)];
  const xs = [...new Set(involved.flatMap((at) => xAt(marks.lanes, story.events[at]?.node, seq) ?? []))].sort((a, b) => a - b);
  const words = plateOf(marks, xs, y, widthOf(marks, text) + 2 * PLATE_PX.padding, passingAt(marks, story, seq));
  return { key: `violation ${seq}`, kind: "violation", text, seq, xs, words, y0: y, y1: y };
});

/** A plate stands in sight and covers none of the nodes concerned: between two of them, else beside
 * them, else above their line. @param {Marks} marks @param {number[]} xs @param {number} y
 * @param {number} w @param {import("./arrows.js").Way[]} passing the arrows that it avoids if it can */
function plateOf(marks, xs, y, w, passing) {
  const [left, right] = [marks.lanes.axis, rightEdge(marks)];
  const reach = w / 2 + PLATE_PX.clear;
  const away = Math.max(reach + 1, marks.lanes.gap / 2);
  const middle = (left + right) / 2;
  const free = [...xs.map((one) => one + away), ...xs.map((one) => one - away), middle].filter((one) =>
    one - w / 2 >= left && one + w / 2 <= right && xs.every((node) => Math.abs(node - one) >= reach));
  const x = free.find((one) => !passing.some((way) => crosses(way, box(one, y, w, PLATE_PX.height)))) ?? free[0];
  return box(x ?? middle, x === undefined ? y - PLATE_PX.raised : y, w, PLATE_PX.height);
}

/** @type {{[reason: string]: string}} */
const ENDINGS = { quiescence: "no message is in flight", horizon: "this is the last tick to simulate",
  goal: "the protocol has reached its goal" };

/** Where none of these is, the protocol waits for somebody to want something. */
const BUSY = new Set(["message-sent", "request-made", "timer-fired", "node-crashed"]);

/** @param {Marks} marks @param {Story} story @returns {Band[]} */
function ending(marks, story) {
  const seq = marks.events.length - 1;
  const event = marks.events[seq];
  if (event?.kind !== "run-ended" || marks.scale.only) return [];
  const reason = event.reason ?? "";
  const idle = !marks.events.some(({ kind }) => BUSY.has(kind));
  const ends = `The run ends at tick ${event.at}`;
  const isHeld = reason === "quiescence" && story.messages.some(({ end }) => end === null);
  const why = isHeld ? "the last messages never arrive" : ENDINGS[reason] ?? "a limit has cut it short";
  const failed = reason === "goal" && marks.events.some(({ kind }) => kind === "property-violated");
  const full = failed ? `${ends}. It has violated a property.` : `${ends}: ${why}.`;
  const mayAct = !marks.settings.recorded;
  const texts = marks.live && reason === "quiescence" ? [`Nothing more happens${mayAct ? " until you act" : ""}.`]
    : idle && mayAct ? ["Select a node to make a request."] : [full, `${ends}.`];
  const y = marks.scale.y[seq];
  return [{ key: "end", kind: "end", seq, xs: [], ...caption(marks, texts, y + 22), y0: y, y1: y }];
}

/** @param {Marks} marks @returns {Band[]} */
const breaks = (marks) => marks.scale.breaks.map(({ y, ticks }) => ({
  key: `break ${y}`, kind: "break", seq: 0, xs: [], ...caption(marks, [`${ticks} ticks later`], y),
  y0: y - 13, y1: y + 13,
}));

/** @param {Marks} marks @returns {Band[]} */
const omissions = ({ scale }) =>
  scale.omissions.map((y) => ({ key: `omission ${y}`, kind: "omission", text: "", seq: 0, xs: [], y0: y, y1: y }));

/** @param {Marks} marks @param {number} from @param {number} to @returns {Band[]} */
const headings = (marks, from, to) => marks.scale.headings.filter(({ y }) => from <= y && y <= to).map(({ y, seq, text }) => {
  const w = marks.settings.measure(text) * HEADING_SCALE;
  const words = box(marks.lanes.axis + INDENT_PX + w / 2, y, w, PLATE_PX.height);
  return { key: `heading ${seq}`, kind: "heading", text, seq, xs: [], words, y0: y, y1: y };
});

/** Gives the boxes of a violation's line and rings. @param {Marks} marks @param {number[]} xs @param {number} plate its x
 * @param {number} y */
function violationBoxes({ lanes }, xs, plate, y) {
  const ends = xs.length > 0 ? [...xs, plate] : [lanes.axis, lanes.width];
  const [left, right] = [Math.min(...ends), Math.max(...ends)];
  const { line, ring } = VIOLATION_PX;
  return [box((left + right) / 2, y, right - left, line), ...xs.map((x) => box(x, y, ring, ring))];
}

/** Keeps labels off the walls, the violations and the texts of the bands from an event on.
 * @param {Marks} marks @param {Story} story @param {number} fromSeq */
export function reserveBandTexts(marks, story, fromSeq) {
  const { ground, scale } = marks;
  const from = scale.times[fromSeq - 1] ?? 0;
  for (const { kind, words, seq, xs, y0, y1, walls = [] } of bandsIn(marks, story, from, Infinity)) {
    if (words && (seq >= fromSeq || y0 > from)) {
      for (const one of [words, ...(kind === "violation" ? violationBoxes(marks, xs, words.x, y0) : [])]) occupy(ground, one);
    }
    if (y1 > from) for (const { x } of walls) addLine(marks.ways, { x0: x, y0: Math.max(y0, from), x1: x, y1 });
  }
}

/**
 * The bands that touch a stretch of the page, the widest-reaching first.
 * @param {Marks} marks @param {Story} story @param {number} from @param {number} to
 */
export const bandsIn = (marks, story, from, to) =>
  [rounds, partitions, healings, spans, twinSides, violations, breaks, omissions, ending]
    .flatMap((read) => read(marks, story, from - 40, to + 40))
    .concat(headings(marks, from - 40, to + 40))
    .filter(({ y0, y1 }) => y1 >= from - 40 && y0 <= to + 40);

/** The numbers of the axis that stand in a stretch of the page.
 * @param {Marks} marks @param {number} from @param {number} to */
export const ticksIn = ({ scale: { ticks } }, from, to) =>
  ticks.slice(countWhile(ticks, ({ y }) => y < from), countWhile(ticks, (tick) => tick.from <= to));
