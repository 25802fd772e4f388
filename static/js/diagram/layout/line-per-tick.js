/**
 * Places events with one line per tick. Each node starts a tick on that line. Its further steps of
 * the same tick stand below each other, but equal arrivals meet at one height. A message leaves from
 * the step that sent it.
 *
 * A place depends only on earlier events, so a growing run keeps its places. Only `spread` depends on
 * the window.
 *
 * @typedef {import("./scale-types.js").Scale} Scale
 * @typedef {import("./scale-types.js").Line} Line
 * @typedef {import("../../types.js").WireEvent} WireEvent
 * @typedef {{chip: boolean, cell: boolean}} Extras what stands at an event besides its arrow or symbol
 */

/** The line of the first tick. */
export const TOP = 28;
const ARRIVAL_PX = 12;
/** Between two messages to one receiver that may need no labels. */
const UNLABELLED_PX = 4;
const SYMBOL_PX = 18;
const CELL_PX = 22;
const CHIP_PX = 38;
/** The room for the name and the detail of a phase, and the characters that a line of each holds. */
const PHASE = { aroundPx: 22, linePx: 16, nameChars: 18, detailChars: 24 };
const ROUND_TITLE_PX = 28;
/** A line of a close-up's sentence, and the room below the last. */
const SENTENCE_PX = { line: 15, below: 10 };
/** An arrow falls far enough to carry a label; the more arrows and chips a line has, the further. */
export const FALL_PX = { least: 36, perArrow: 7, perChip: 6, most: 132 };
/** The more plates with fields a line has, the further too. */
const PLATES_PX = { perArrow: 12, mostArrows: 8 };
const GAP_PX = { oneTick: 32, perQuietTick: 6, most: 72 };
/** The share of that gap which follows a line of quiet messages. It leaves room for the tick's number. */
const QUIET_SHARE = 18 / GAP_PX.oneTick;

/** In a short version: between two ticks, below messages in flight, and around the line that stands for omitted ones. */
const SHORT_PX = { line: 18, inFlight: 48, aboveOmission: 4, belowOmission: 13 };

const ARRIVALS = new Set(["message-delivered", "message-dropped"]);
const SYMBOLS = new Set(["timer-fired", "request-made", "coin-tossed", "message-withheld",
  "node-crashed", "node-recovered", "node-paused", "node-resumed", "clock-changed"]);

/** Pixels above and below what is drawn across all lifelines.
 * @type {{[kind: string]: {above: number, below: number}}} */
const ACROSS = {
  "network-cut": { above: 0, below: 38 },
  "network-held": { above: 0, below: 38 },
  "network-healed": { above: 0, below: 12 },
  "property-violated": { above: 26, below: 14 },
  "run-ended": { above: 12, below: 0 },
};

/** The room for the words that say whom the copies of a twin talk to. */
export const SIDES_PX = { above: 12, below: 36 };

/** @param {number} y @param {number|null} [at] @param {string} [phase] @returns {Line} */
export const lineAt = (y, at = null, phase = "") =>
  ({ y, at, phase, nameHeight: 0, steps: new Map(), sent: new Map(), chips: 0, quiet: null });

/** The distance to the next tick with events. @param {number} ticks */
export const tickGap = (ticks) =>
  Math.min(GAP_PX.oneTick + GAP_PX.perQuietTick * (ticks - 1), GAP_PX.most);

/** From where on all lifelines have room. @param {Scale} scale */
const freeForAll = ({ everyone, free }) => Math.max(everyone, ...free.values());

/** @param {Scale} scale @param {number} seq @param {Extras} extras @returns {number} its height */
export function placeOnTickLine(scale, seq, extras) {
  const event = scale.events[seq];
  if (event.at !== scale.line.at) scale.line = lineAt(nextLine(scale, seq), event.at, scale.line.phase);
  if (event.message) scale.line.quiet = isQuiet(scale, event.message) && (scale.line.quiet ?? true);
  if (event.sides) return placeAcross(scale, SIDES_PX);
  if (event.kind in ACROSS) return placeAcross(scale, ACROSS[event.kind]);
  if (event.kind === "round-started" && event.round !== scale.round) {
    scale.round = event.round ?? 0;
    placeAcross(scale, { above: ROUND_TITLE_PX, below: 0 });
  }
  if (event.kind === "message-sent") return placeSend(scale, event);
  if (event.kind === "message-duplicated") return placeSend(scale, event);
  if (extras.chip || extras.cell || ARRIVALS.has(event.kind) || hasSymbol(event) || withholds(event)) return placeStep(scale, event, extras);
  return latestStep(scale, event.node ?? "").y;
}

/** A heartbeat that a close-up draws, or that carries its fields, takes as much room as a reply.
 * @param {Scale} scale @param {string} [message] @returns {WireEvent["arrow"]} */
export function lookOf({ events, sends, only, plateRoom }, message = "") {
  const seq = sends.get(message) ?? -1;
  const look = events[seq]?.arrow;
  return look && (only?.isCloseUp || plateRoom) && look.weight === "quiet" ? { ...look, weight: "reply" } : look;
}

/** @param {Scale} scale @param {string} [message] */
const isQuiet = (scale, message) => lookOf(scale, message)?.weight === "quiet";

/** Down to where the arrows of the latest line need room for their labels. @param {Scale} scale */
export const labelsFoot = (scale) =>
  [...scale.line.sent].reduce((low, [name, y]) => (isQuiet(scale, name) ? low : Math.max(low, y + FALL_PX.least)), 0);

/** A node that lies from the start has only its dashed lifeline. @param {WireEvent} event */
export const hasSymbol = ({ kind, at, note }) => (SYMBOLS.has(kind) && note !== "") || (kind === "node-turned" && at > 0);

/** @param {Scale} scale @param {number} seq of the tick's first event */
function nextLine(scale, seq) {
  const { events, times, line, ruler, steps } = scale;
  const shared = ruler?.start.get(events[seq].at) ?? 0;
  if (line.at === null) return Math.max(TOP, shared);
  if (scale.only) return nextShortLine(scale, seq);
  const gap = Math.round(tickGap(steps ? 1 : Math.max(events[seq].at - events[seq - 1].at, 1)) * (line.quiet ? QUIET_SHARE : 1));
  const labelled = [...line.sent].filter(([name]) => !isQuiet(scale, name));
  const crowding = FALL_PX.perArrow * labelled.length + FALL_PX.perChip * line.chips;
  const plates = scale.plateRoom ? scale.plateRoom + PLATES_PX.perArrow * Math.min(labelled.length, PLATES_PX.mostArrows) : 0;
  const fall = Math.min(FALL_PX.least + crowding, FALL_PX.most) + plates;
  const lastSend = labelled.reduce((low, [, y]) => Math.max(low, y), -Infinity);
  const least = Math.max(shared, Math.max(lastSend, line.y) + line.nameHeight, freeForAll(scale) + ARRIVAL_PX / 2);
  const usual = Math.max(least, times[seq - 1] + gap, lastSend + fall);
  const elastic = usual - times[seq - 1];
  const isBusy = labelled.length > 0;
  scale.gaps.all += elastic;
  if (isBusy) scale.gaps.busy += elastic;
  const spread = isBusy ? scale.spread : Math.min(scale.spread, 1);
  return Math.max(least, usual + Math.floor(elastic * (spread - 1)));
}

/** In a short version, only arrows move two ticks apart. @param {Scale} scale @param {number} seq */
function nextShortLine(scale, seq) {
  const { events, line, gaps, spread } = scale;
  if (line.sent.size === 0 && events[seq].at > (line.at ?? 0) + 1) return lineAfterOmission(scale, seq);
  const lastSend = Math.max(...line.sent.values());
  if (line.sent.size > 0) gaps.busy += FALL_PX.least;
  const fall = Math.round(FALL_PX.least * spread);
  return Math.max(line.y + SHORT_PX.line, freeForAll(scale), lastSend + fall);
}

/** Gives the height down to which a close-up's last tick needs the lifelines: for its labels, a new partition, and the
 * messages that leave in it. @param {Scale} scale */
export function closeUpFoot(scale) {
  const sent = scale.line.sent.size > 0 ? Math.max(...scale.line.sent.values()) + SHORT_PX.inFlight : 0;
  return Math.max(freeForAll(scale), sent);
}

/** Makes room for the sentences of a close-up whose ticks end before an event. @param {Scale} scale @param {number} next */
export function reserveSentences(scale, next) {
  const { events, only, line } = scale;
  if (!only || next > only.count || (next < only.count && events[next].at === events[next - 1]?.at)) return;
  for (const sentence of only.sentences ?? []) {
    if (events[sentence.seq].at !== events[next - 1]?.at) continue;
    const top = Math.max(line.y + ARRIVAL_PX, freeForAll(scale));
    const height = sentence.lines.length * SENTENCE_PX.line;
    scale.sentences.push({ ...sentence, y: top + height / 2 });
    scale.everyone = top + height + SENTENCE_PX.below;
  }
}

/** Gives the least height of the line that stands for omitted ticks. @param {Scale} scale */
export const omissionHeight = (scale) => Math.max(scale.line.y + SHORT_PX.line / 2, freeForAll(scale) - ARRIVAL_PX / 2);

/** Notes that a short version leaves out the ticks before an event, and gives the height of its line.
 * @param {Scale} scale @param {number} seq */
export function lineAfterOmission(scale, seq) {
  const y = Math.max(scale.times[seq - 1] + SHORT_PX.aboveOmission, omissionHeight(scale));
  scale.omissions.push(y);
  return y + SHORT_PX.belowOmission;
}

/** @param {Scale} scale @param {{above: number, below: number}} room */
function placeAcross(scale, { above, below }) {
  const y = Math.max(scale.line.y, freeForAll(scale) + above);
  scale.everyone = y + below;
  return y;
}

/** @param {Scale} scale @param {string} node @returns {import("./scale-types.js").Step} */
function latestStep({ line, everyone }, node) {
  const step = line.steps.get(node);
  return step && step.y >= everyone ? step : { y: Math.max(line.y, everyone), to: new Set() };
}

/** Two messages to one receiver leave apart, or their arrows would coincide. Quiet ones take no room.
 * @param {Scale} scale @param {WireEvent} event */
function placeSend(scale, { node, from, to = "", message = "" }) {
  const arrow = lookOf(scale, message);
  if (arrow?.phase) makeRoomForName(scale.line, arrow.phase);
  const sender = from ?? node ?? "";
  const latest = latestStep(scale, sender);
  const quiet = arrow?.weight === "quiet";
  const apart = arrow?.phase?.replaces_label ? UNLABELLED_PX : ARRIVAL_PX;
  const step = latest.to.has(to) && !quiet ? { y: latest.y + apart, to: new Set() } : latest;
  step.to.add(to);
  scale.line.steps.set(sender, step);
  scale.line.sent.set(message, step.y);
  scale.free.set(sender, Math.max(scale.free.get(sender) ?? 0, step.y + (quiet ? 0 : ARRIVAL_PX)));
  return step.y;
}

/** Whether a twin withholds a message that gets a label. @param {WireEvent} event */
export const withholds = ({ withheld }) => withheld?.some(({ arrow }) => arrow.weight !== "quiet");

/** @param {Line} line @param {import("../../wire.js").Phase} phase */
function makeRoomForName(line, { name, detail }) {
  if (name === line.phase) return;
  const lines = Math.ceil(name.length / PHASE.nameChars) + Math.ceil(detail.length / PHASE.detailChars);
  Object.assign(line, { phase: name, nameHeight: PHASE.aroundPx + lines * PHASE.linePx });
}

/** @param {Scale} scale @param {WireEvent} event @param {Extras} extras */
function placeStep(scale, event, { chip, cell }) {
  const { line, free, everyone } = scale;
  const [node, from, marked] = [event.node ?? "", event.from ?? "", chip || cell];
  const look = ARRIVALS.has(event.kind) ? lookOf(scale, event.message) : undefined;
  // Messages whose phase says enough count as equal, whatever their labels and senders.
  const phase = look?.phase?.replaces_label ? look.phase.name : undefined;
  const label = phase ?? look?.label;
  const size = hasSymbol(event) ? SYMBOL_PX : cell ? CELL_PX : ARRIVAL_PX;
  const highest = Math.max(line.y, everyone, (line.sent.get(event.message ?? "") ?? -Infinity) + SYMBOL_PX);
  let step = line.steps.get(node);
  const met = step && step.y >= highest ? step.arrivals : undefined;
  if (step && met && met.label === label && (phase || !met.from.has(from)) && !(met.marked && marked)) {
    met.from.add(from);
    met.marked ||= marked;
  } else {
    step = { y: Math.max(highest, (free.get(node) ?? 0) + (size - ARRIVAL_PX) / 2), to: new Set() };
    if (label !== undefined) step.arrivals = { label, from: new Set([from]), marked };
    line.steps.set(node, step);
  }
  line.chips += Number(chip);
  const below = chip || (cell && hasSymbol(event)) ? CHIP_PX : size === ARRIVAL_PX && isQuiet(scale, event.message) ? 0 : size;
  free.set(node, Math.max(free.get(node) ?? 0, step.y + below));
  return step.y;
}
