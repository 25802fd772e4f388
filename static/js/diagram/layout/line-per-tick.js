/**
 * Places events with one line per tick. Each node starts a tick on that line. Its further steps of
 * the same tick stand below each other, and a message leaves from the step that sent it.
 *
 * A place depends only on earlier events and not on the window. So a growing run keeps its places,
 * and a run takes equally long to play on every screen of a class.
 *
 * @typedef {import("./scale-types.js").Scale} Scale
 * @typedef {import("./scale-types.js").Line} Line
 * @typedef {import("../../types.js").WireEvent} WireEvent
 */

/** The line of the first tick. */
export const TOP = 28;
const ARRIVAL_PX = 12;
const SYMBOL_PX = 18;
const CHIP_PX = 38;
const ROUND_TITLE_PX = 28;
/** An arrow falls far enough to carry a label; the more arrows and chips a line has, the further. */
const FALL_PX = { least: 36, perArrow: 7, perChip: 6, most: 132 };
const GAP_PX = { oneTick: 32, perQuietTick: 6, most: 72 };
/** The share of that gap which follows a line of quiet messages. It leaves room for the tick's number. */
const QUIET_SHARE = 18 / GAP_PX.oneTick;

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

/** @param {number} y @returns {Line} */
export const lineAt = (y) => ({ y, steps: new Map(), sent: new Map(), chips: 0, quiet: null });

/** The distance to the next tick with events. @param {number} ticks */
export const tickGap = (ticks) =>
  Math.min(GAP_PX.oneTick + GAP_PX.perQuietTick * (ticks - 1), GAP_PX.most);

/** From where on all lifelines have room. @param {Scale} scale */
const freeForAll = ({ everyone, free }) => Math.max(everyone, ...free.values());

/** @param {Scale} scale @param {number} seq @param {boolean} chip @returns {number} its height */
export function placeOnTickLine(scale, seq, chip) {
  const event = scale.events[seq];
  if (event.at !== scale.events[seq - 1]?.at) scale.line = lineAt(nextLine(scale, seq));
  noteQuiet(scale, seq);
  if (event.message) scale.line.quiet = scale.quiet.has(event.message) && (scale.line.quiet ?? true);
  if (event.kind in ACROSS) return placeAcross(scale, ACROSS[event.kind]);
  if (event.kind === "round-started" && event.round !== scale.round) {
    scale.round = event.round ?? 0;
    placeAcross(scale, { above: ROUND_TITLE_PX, below: 0 });
  }
  if (event.kind === "message-sent") return placeSend(scale, event);
  if (event.kind === "message-duplicated") return placeSend(scale, event);
  if (chip || ARRIVALS.has(event.kind) || hasSymbol(event)) return placeStep(scale, event, chip);
  return latestStep(scale, event.node ?? "").y;
}

/** @param {Scale} scale @param {number} seq */
export function noteQuiet({ events, quiet }, seq) {
  const { arrow, message = "" } = events[seq];
  if (arrow?.weight === "quiet") quiet.set(message, seq);
}

/** A node that lies from the start has only its dashed lifeline. @param {WireEvent} event */
export const hasSymbol = ({ kind, at }) => SYMBOLS.has(kind) || (kind === "node-turned" && at > 0);

/** @param {Scale} scale @param {number} seq of the tick's first event */
function nextLine(scale, seq) {
  const { events, times, line, ruler, steps, quiet } = scale;
  const shared = ruler?.start.get(events[seq].at) ?? 0;
  if (seq === 0) return Math.max(TOP, shared);
  const gap = Math.round(tickGap(steps ? 1 : events[seq].at - events[seq - 1].at) * (line.quiet ? QUIET_SHARE : 1));
  const labelled = [...line.sent].filter(([name]) => !quiet.has(name));
  const crowding = FALL_PX.perArrow * labelled.length + FALL_PX.perChip * line.chips;
  const fall = Math.min(FALL_PX.least + crowding, FALL_PX.most);
  const lastSend = labelled.reduce((low, [, y]) => Math.max(low, y), -Infinity);
  return Math.max(shared, times[seq - 1] + gap, lastSend + fall, freeForAll(scale) + ARRIVAL_PX / 2);
}

/** @param {Scale} scale @param {{above: number, below: number}} room */
function placeAcross(scale, { above, below }) {
  const y = Math.max(scale.line.y, freeForAll(scale) + above);
  scale.everyone = y + below;
  return y;
}

/** @param {Scale} scale @param {string} node */
function latestStep({ line, everyone }, node) {
  const step = line.steps.get(node);
  return step && step.y >= everyone ? step : { y: Math.max(line.y, everyone), to: new Set() };
}

/** Two messages to one receiver leave apart, or their arrows would coincide.
 * @param {Scale} scale @param {WireEvent} event */
function placeSend(scale, { node, from, to = "", message = "" }) {
  const sender = from ?? node ?? "";
  const latest = latestStep(scale, sender);
  const step = latest.to.has(to) ? { y: latest.y + ARRIVAL_PX, to: new Set() } : latest;
  step.to.add(to);
  scale.line.steps.set(sender, step);
  scale.line.sent.set(message, step.y);
  scale.free.set(sender, Math.max(scale.free.get(sender) ?? 0, step.y + ARRIVAL_PX));
  return step.y;
}

/** @param {Scale} scale @param {WireEvent} event @param {boolean} chip */
function placeStep({ line, free, everyone, quiet }, event, chip) {
  const node = event.node ?? "";
  const size = hasSymbol(event) ? SYMBOL_PX : ARRIVAL_PX;
  const sentInThisTick = line.sent.get(event.message ?? "") ?? -Infinity;
  const ownRoom = (free.get(node) ?? 0) + (size - ARRIVAL_PX) / 2;
  const y = Math.max(line.y, everyone, ownRoom, sentInThisTick + SYMBOL_PX);
  line.steps.set(node, { y, to: new Set() });
  line.chips += Number(chip);
  const below = quiet.has(event.message ?? "") && !hasSymbol(event) ? 0 : size;
  free.set(node, y + (chip ? CHIP_PX : below));
  return y;
}
