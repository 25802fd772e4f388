/**
 * Computes the place of every mark in the diagram from the events of a run. It continues an
 * earlier layout of the same events at the same width: what has a place keeps it, so appended
 * events cost only what is new. Only a cell that is marked at an earlier event, or a fold that
 * begins or ends among placed events, needs a new layout.
 *
 * @typedef {import("../../types.js").Trace} Trace
 * @typedef {import("../../types.js").Story} Story
 * @typedef {import("../../types.js").StoryMessage} StoryMessage
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {import("./arrows.js").Way} Way
 * @typedef {import("./layout-types.js").Arrow} Arrow
 * @typedef {import("./layout-types.js").Thing} Thing
 * @typedef {import("./layout-types.js").Marks} Marks
 * @typedef {import("./layout-types.js").Settings} Settings
 */

import { addLabels, queueLabel } from "./arrow-labels.js";
import { piecesOf, readableWay, restOf, wayOf } from "./arrows.js";
import { placeCellCaptions } from "./captions.js";
import { box } from "./boxes.js";
import { laneEnd, reserveBandTexts } from "./rounds-and-faults.js";
import { bandOver, firstDifference, NO_FOLDS, partsOf } from "./folds.js";
import { createHeightIndex } from "./height-index.js";
import { addLine, MOST_LINES, occupy, REACH_PX } from "./label-placement.js";
import { lifelineMarks, placeNotes } from "./lifeline-marks.js";
import { placeLanes } from "./lifelines.js";
import { placePhaseNames } from "./phases.js";
import { placeSentences } from "./sentences.js";
import { BAND_PX, bottom, branchScale, emptyScale, extendScale, SETTLE } from "./time-scale.js";
import { labelWithheld } from "./withheld.js";
import { plateRoom } from "./field-labels.js";
import { chipTexts, shownChips } from "../../node-state/chips.js";
import { markedCells } from "../../run/marked-cells.js";
import { sentBefore, settledBefore } from "../../run/messages-and-faults.js";
import { phasesOf } from "../../run/phases.js";
import { isBackground } from "../../run/quiet-messages.js";
import { originOf } from "../../run/trace.js";
import { identity, realNodes } from "../../run/twins.js";
import { kindOf, parseIntervention } from "../../text/intervention-text.js";

export { nowAt } from "./time-scale.js";

/** A run of up to so many events is laid out once more when it is complete, so that its texts do not
 * depend on the frames in which it came. */
const SHORT_RUN = 2_000;
const FOLD_BUTTON_PX = 68;
/** The margin for the names of phases. */
const NAME_ROOM_PX = { usual: 168, closeUp: 120 };

/** Whole runs that may come back: a person flips between two. @type {WeakMap<WireEvent[], Marks>} */
const wholes = new WeakMap();

/** @param {string} text */
const guess = (text) => text.length * 7.1;

/**
 * @param {Trace} trace
 * @param {Story} story
 * @param {{width: number} & Partial<Settings>} view
 * @param {Marks} [previous]
 * @returns {Marks}
 */
export function layout(trace, story, view, previous) {
  const settings = { description: null, measure: guess, ruler: null, ...view };
  const { unfolded = new Set(), opening = null } = settings;
  const folds = settings.ruler || settings.printed || settings.behind || settings.only ? NO_FOLDS : partsOf(trace.events, unfolded, opening);
  const known = previous && [previous, wholes.get(trace.events)].find((one) =>
    one && sameGround(one, trace, settings) && firstDifference(one.scale.folds, folds.parts) >= one.scale.y.length);
  const live = Boolean(trace.header?.live);
  const ended = Boolean(settings.only) || trace.done && (!live || trace.events.at(-1)?.kind === "run-ended");
  const afresh = ended && !live && !known?.done && trace.events.length <= SHORT_RUN;
  const marks = known && !afresh ? { ...known, folds } : blank(trace, settings, folds, previous);
  marks.scale.folds = folds.parts;
  const fields = shownChips(settings.description, trace.header, settings.rawFields);
  extendScale(marks.scale, (event) => chipTexts(event, fields).length > 0);
  marks.done = trace.done;
  const delays = trace.header?.do?.filter(({ text }) => kindOf(text) === "delay") ?? [];
  marks.delayed = new Set(delays.map(({ text }) => parseIntervention(text).message));
  marks.height = bottom(marks.scale);
  reserveBandTexts(marks, story, marks.marked);
  // A room sends no events beyond its curtain, so even messages in flight get their labels now.
  const stopped = trace.events.length === view.curtain;
  // Equal marks of a tick share a label, so they wait until the whole tick has arrived.
  const whole = trace.done || stopped || settings.only ? trace.events.length : tickStart(trace.events, trace.events.length - 1);
  // Each round of a fold needs a new layout, which would be slow with all of a hidden future.
  const last = opening?.hidesRest && opening.round.to < opening.fold.to ? opening.round.to : Infinity;
  const start = marks.marked;
  reserveFoldButtons(marks);
  reserveFloor(marks);
  const added = addMarks(marks, story, fields, Math.min(whole, last));
  settle(marks, story, ended);
  addArrowsFromBands(marks, story, start, ended);
  addArrows(marks, story, last, ended);
  if (stopped && marks.marked > start) addLineAtCurtain(marks);
  marks.ground = withOpenArrows(marks);
  marks.sentences = placeSentences(marks);
  placePhaseNames(marks);
  placeCellCaptions(marks, added);
  // Where room is short, a message needs its label more than a timeout, which has its symbol.
  placeNotes(marks, added.filter(({ kind }) => kind !== "timer-fired"));
  for (const arrow of marks.open) {
    // A delayed message may arrive long after all that a live run knows.
    if (!arrow.label && (stopped || (trace.done && marks.delayed.has(arrow.message.name)))) queueLabel(marks, arrow);
  }
  addLabels(marks, trace.done || stopped || ended);
  labelWithheld(marks, added);
  placeNotes(marks, added.filter(({ kind }) => kind === "timer-fired"));
  if (previous && trace.done) wholes.set(trace.events, marks);
  return marks;
}

/** @param {Marks} marks @param {Trace} trace @param {Settings} settings */
const sameGround = (marks, trace, settings) =>
  marks.events === trace.events && marks.marked <= trace.events.length
  && (marks.settings.first ?? 0) <= (settings.first ?? 0)
  && marks.lateCells === markedCells(trace.events).late
  && marks.settings.width === settings.width
  && marks.settings.ruler === settings.ruler && marks.settings.steps === settings.steps
  && sameHeights(marks.settings, settings) && marks.settings.printed === settings.printed
  && marks.settings.curtain === settings.curtain && marks.lanes.ids.join() === idsOf(trace).join();

/** The first event of an event's tick. @param {WireEvent[]} events @param {number} seq */
function tickStart(events, seq) {
  let first = Math.max(seq, 0);
  while (first > 0 && events[first - 1]?.at === events[first]?.at) first -= 1;
  return first;
}

/** @param {Settings} one @param {Settings} other */
const sameHeights = (one, other) => one.description === other.description && one.rows === other.rows
  && one.rawFields === other.rawFields && one.hideQuiet === other.hideQuiet && one.spread === other.spread;

/** @param {Trace} trace */
const idsOf = (trace) => (trace.header?.nodes ?? []).map(({ id }) => id);

/** @param {Trace} trace @param {Settings} settings */
export function lanesOf(trace, { measure, width, narrowest, description, lifelines, lowHeads }) {
  const ids = lifelines ?? idsOf(trace);
  const nodes = realNodes(trace.header).filter(({ id }) => ids.includes(id));
  const word = Math.max(0, ...nodes.flatMap(({ title = "" }) => title.split(" ")).map(measure));
  // The room does not depend on the events, or a fault that starts a new phase would move the lifelines.
  // A close-up's run does not change.
  const closeUpRoom = lifelines && (phasesOf(trace.events).bands.length > 0 ? NAME_ROOM_PX.closeUp : 0);
  const nameRoom = description?.drawn ? 0 : closeUpRoom ?? NAME_ROOM_PX.usual;
  return placeLanes(ids, width, { narrowest, word, nameRoom, isLow: lowHeads, events: trace.events });
}

/** @param {Trace} trace @param {Settings} settings @param {import("./folds.js").Folds} folds
 * @param {Marks} [previous] @returns {Marks} */
function blank(trace, settings, folds, previous) {
  const lanes = lanesOf(trace, settings);
  /** @type {Marks["shelves"]} */
  const shelves = createHeightIndex();
  /** @type {import("./height-index.js").Shelves<Way>} */
  const ways = createHeightIndex(128);
  return {
    events: trace.events, lanes, scale: (previous && inheritedScale(previous, trace, settings, folds)) ?? {
      ...emptyScale(trace.events, settings.ruler),
      steps: settings.steps && !settings.ruler ? lanes.ids : null, rows: settings.rows ?? "ticks",
      hideQuiet: settings.hideQuiet ?? false, only: settings.only, spread: settings.spread ?? 1,
      plateRoom: settings.rawFields ? plateRoom(lanes) : 0,
    },
    height: 0, done: false, folds, lateCells: markedCells(trace.events).late,
    phaseNames: new Map(), cellWidths: new Map(), sentences: [], hiddenLabel: "", delayed: new Set(), written: new Map(),
    byKey: new Map(), shelves, open: new Set(), unlabelled: [], read: 0, settings,
    marked: tickStart(trace.events, settings.first ?? 0),
    live: Boolean(trace.header?.live), rounds: trace.header?.rounds ?? 0, nodes: trace.header?.nodes ?? [],
    ways, ground: { boxes: createHeightIndex(64), lanes, lines: ways.at, keepsLabels: settings.printed, isCloseUp: settings.only?.isCloseUp },
  };
}

/** In a live run, the events before a change keep their heights; without a change, all do.
 * @param {Marks} previous @param {Trace} trace @param {Settings} settings
 * @param {import("./folds.js").Folds} folds */
function inheritedScale(previous, { events, header }, settings, folds) {
  const origin = events === previous.events ? { events, keep: events.length } : originOf(events);
  if (origin?.events !== previous.events || !previous.live || !header?.live) return undefined;
  const byTicks = [previous.settings, settings].every(({ ruler, steps }) => !ruler && !steps);
  const { late } = markedCells(events);
  const sameCells = late === previous.lateCells && late < origin.keep;
  const keep = Math.min(origin.keep, firstDifference(previous.scale.folds, folds.parts));
  return byTicks && sameHeights(previous.settings, settings) && sameCells
    ? branchScale(previous.scale, events, keep) : undefined;
}

/** @param {Marks} marks @param {Thing} thing */
function add(marks, thing) {
  marks.byKey.set(thing.key, thing);
  marks.shelves.add(thing, thing.y0, thing.y1);
}

/** Keeps texts off the buttons that fold ticks again. @param {Marks} marks */
function reserveFoldButtons({ folds, settings, marked, ground, lanes, scale }) {
  for (const { from } of folds.all) {
    if (from < marked || !settings.unfolded?.has(from)) continue;
    occupy(ground, box(lanes.axis + FOLD_BUTTON_PX / 2, scale.y[from], FOLD_BUTTON_PX, BAND_PX));
  }
}

/** Keeps texts inside the window of a close-up. @param {Marks} marks */
function reserveFloor({ settings: { floor }, height, ground, lanes: { width } }) {
  if (floor !== undefined) occupy(ground, box(width / 2, Math.max(floor, height) + REACH_PX, width, 2 * REACH_PX));
}

/** Whether the node of an event is such a traitor by then. One with a named lie is not, because its steps are true.
 * @param {Story} story @param {number} seq @param {"traitor"|"twins"} kind */
const isTraitorAt = ({ spans, events }, seq, kind) =>
  spans.some(({ type, node, fromSeq }) => type === kind && node === identity(events[seq]?.node ?? "") && fromSeq <= seq
    && (kind === "twins" || events[fromSeq].fitting_lie === undefined));

/** @param {Marks} marks @param {Story} story @param {import("../../node-state/chips.js").Chips} fields
 * @param {number} count of the events that are to have their marks */
function addMarks(marks, story, fields, count) {
  const added = [];
  for (; marks.marked < count; marks.marked += 1) {
    const band = bandOver(marks.scale, marks.marked);
    if (band) {
      const { width } = marks.lanes;
      if (marks.marked === band.from) occupy(marks.ground, box(width / 2, marks.scale.y[band.from], width, BAND_PX));
      marks.marked = Math.min(band.to, count) - 1;
    } else if (marks.scale.only?.events.has(marks.marked) ?? true) added.push(...lifelineMarks(marks, marks.marked, fields));
  }
  for (const mark of added) {
    mark.traitor = (mark.kind === "cell" ? !mark.cell?.broken : mark.kind === "chip") && isTraitorAt(story, mark.seq, "traitor");
    mark.twin = isTraitorAt(story, mark.seq, "twins");
    add(marks, mark);
  }
  return added;
}

/** The messages that are sent outside of bands. @param {Marks} marks @param {Story} story
 * @param {number} last the event before which they are sent @param {boolean} done */
function addArrows(marks, story, last, done) {
  const first = tickStart(marks.events, marks.settings.first ?? 0);
  const { messages } = story;
  marks.read ||= settledBefore(messages, first);
  while (messages[marks.read]?.sent < last) {
    const message = messages[marks.read];
    const band = bandOver(marks.scale, message.sent);
    marks.read = band ? sentBefore(messages, band.to) : marks.read + 1;
    if (!band && (message.end ?? Infinity) >= first) addArrow(marks, story, message, done);
  }
}

/** The messages that come out of a band are found by their ends, so no event of a band is read.
 * @param {Marks} marks @param {Story} story @param {number} start the first new event @param {boolean} done */
function addArrowsFromBands(marks, story, start, done) {
  if (marks.scale.folds.length === 0) return;
  for (let seq = start; seq < marks.marked; seq += 1) {
    const band = bandOver(marks.scale, seq);
    const message = band ? undefined : story.byName.get(marks.events[seq].message ?? "");
    if (band) seq = band.to - 1;
    else if (message?.end === seq && bandOver(marks.scale, message.sent)) addArrow(marks, story, message, done);
  }
}

/** @param {Marks} marks @param {Story} story @param {StoryMessage} message @param {boolean} done */
function addArrow(marks, story, message, done) {
  if (marks.scale.only?.events.has(message.sent) === false) return;
  if (marks.scale.hideQuiet && isBackground(message.look, message.by)) {
    // Of a heartbeat and its acknowledgement, the shorter label names both.
    const label = message.look?.label ?? "";
    if (!marks.hiddenLabel || label.length < marks.hiddenLabel.length) marks.hiddenLabel = label;
    return;
  }
  const arrow = arrowOf(marks, story, message, done);
  if (arrow.weight === "quiet") marks.firstQuiet ??= story.messages.find(({ look }) => look?.weight === "quiet")?.name;
  marks.byKey.set(arrow.key, arrow);
  if (isOpen(marks, arrow, done)) marks.open.add(arrow);
  else finish(marks, arrow);
}

/** @param {Marks} marks @param {Story} story @param {StoryMessage} message @param {boolean} done
 * @returns {Arrow} */
function arrowOf(marks, story, message, done) {
  const shown = done ? untilPlayhead(marks, message) : { ...message, fate: arriving(message) };
  const way = wayOf(shown, marks.lanes, marks.scale, story.partitions, laneEnd(marks), marks.cellWidths);
  const { hue = null, weight: usual = "request" } = message.look ?? {};
  const weight = usual === "quiet" && marks.scale.only?.isCloseUp ? "reply" : usual;
  return {
    type: "arrow", key: `message ${message.name}`,
    seq: message.sent, end: message.end, message, way, label: null,
    hue: weight === "quiet" ? null : hue, weight,
    y0: way.y0, y1: way.rest?.y ?? way.y1,
  };
}

/** A short version has no place for what comes after the playhead. @param {Marks} marks @param {StoryMessage} message
 * @returns {StoryMessage} */
const untilPlayhead = ({ scale: { only } }, message) =>
  (only && (message.end ?? -1) >= only.count ? { ...message, end: null, fate: "flying" } : message);

/** While the trace still streams, a message without an end is drawn towards its receiver.
 * @param {StoryMessage} message */
const arriving = (message) => (message.fate === "flying" ? "delivered" : message.fate);

/** An arrow stops short of the cell at its end, so it waits for the marks of that tick.
 * @param {Marks} marks @param {Arrow} arrow @param {boolean} done */
const isOpen = ({ marked }, { end }, done) => !done && (end ?? Infinity) >= marked;

/** @param {Marks} marks @param {Arrow} arrow */
function finish(marks, arrow) {
  add(marks, arrow);
  for (const line of linesOf(arrow)) addLine(marks.ways, line);
  queueLabel(marks, arrow);
}

/** The picture rests here, so texts avoid the now-line. @param {Marks} marks */
function addLineAtCurtain(marks) {
  const y = (marks.scale.times.at(-1) ?? 0) + SETTLE;
  addLine(marks.ways, { x0: 0, y0: y, x1: marks.lanes.width, y1: y });
}

/** Texts also avoid the messages in flight. Their lines may still change, so the index does not keep them.
 * @param {Marks} marks @returns {Marks["ground"]} */
function withOpenArrows({ ground, ways, open }) {
  const lines = [...open].slice(-MOST_LINES).flatMap(linesOf);
  const top = Math.min(...lines.map(({ y0 }) => y0)) - REACH_PX;
  return { ...ground, lines: (y) => (y < top || ways.at(y).length >= MOST_LINES ? ways.at(y) : ways.at(y).concat(lines)) };
}

/** What texts avoid of an arrow. @param {Arrow} arrow */
function linesOf(arrow) {
  const { way, weight } = arrow;
  return weight === "quiet" ? [{ ...piecesOf(way)[0], faint: true }] : [readableWay(arrow), ...piecesOf(way).slice(1), ...restOf(way)];
}

/** Arrows that were open and have come to their end. @param {Marks} marks @param {Story} story
 * @param {boolean} done */
function settle(marks, story, done) {
  for (const arrow of marks.open) {
    const fresh = arrowOf(marks, story, arrow.message, done);
    Object.assign(arrow, { way: fresh.way, end: fresh.end, y1: fresh.y1 });
    if (isOpen(marks, arrow, done)) continue;
    marks.open.delete(arrow);
    finish(marks, arrow);
  }
}
