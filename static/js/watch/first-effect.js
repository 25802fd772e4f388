// Finds the events that a sender's note is about, and the first ones that follow from them.
import { isFault } from "../run/account.js";
import { settledBefore } from "../run/messages-and-faults.js";
import { isBackground } from "../run/quiet-messages.js";
import { parseIntervention } from "../text/intervention-text.js";

/** @typedef {import("../run/account.js").Line} Line */
/** @typedef {import("../types.js").Story} Story */
/** @typedef {import("../types.js").StoryMessage} Message */
/** @typedef {import("../types.js").WireEvent} WireEvent */
/**
 * @typedef {object} Run as far as Watch shows it
 * @property {Story} story
 * @property {number} end the playhead at its end
 * @property {readonly Line[]} lines its stops
 * @property {string} bugKey of the line of the deliberate bug, or ""
 * @property {number | null} bug the event at which the deliberate bug acts, if that is known
 */

/** If a fault first meets a heartbeat, a message that it meets within so many more ticks says more. */
const LOUDER_TICKS = 8;
/** One line of the account may have many alike faults. */
const CHANGES_MAX = 6;
const RESULTS = ["outcome", "problem", "violation"];

/** @param {Message} message */
export const isLoud = ({ look, by }) => !isBackground(look, by);

/** Lists the events that show a line and its first effect. @param {Line} line @param {Run} run @returns {number[]} */
export function eventsAbout(line, run) {
  const found = lineAndEffect(line, run);
  const last = Math.max(...found);
  const event = run.story.events[last];
  // A timeout says little without the message that it sends.
  const sends = event.kind === "timer-fired" && line.sort !== "note";
  return sends ? [...found, ...wayOf(firstSent(run, last, sentIn(event)), run)] : found;
}

/** @param {Line} line @param {Run} run @returns {number[]} */
function lineAndEffect(line, run) {
  const { events, byName } = run.story;
  if (line.sort === "request") return [line.seq, ...wayOf(firstSent(run, line.seq, sentIn(events[line.seq])), run)];
  // Before the first message has arrived, there would be nothing to see.
  const [opening] = run.story.messages;
  if (line.sort === "note" && (opening?.end ?? -1) > line.seq) return [line.seq, ...wayOf(opening, run)];
  if (!isFault(line) && line.sort !== "timing") return [line.seq];
  const isSetting = line.changes.length === 0;
  const changes = line.changes.slice(0, CHANGES_MAX).map(parseIntervention);
  const met = isSetting ? metBySetting(line, run) : changes.flatMap((one) => metBy(one, line, run));
  // A dropped message is the fault itself, and one heartbeat more or less shows nothing.
  const shows = (/** @type {number} */ seq) => {
    const message = byName.get(events[seq].message ?? "");
    return !message || (isLoud(message) && message.by !== "you");
  };
  const result = met.some(shows) ? undefined : resultOf(line, run);
  const effects = result ? [...met, result.seq] : met;
  // What holds from the start has no event of its own to draw.
  const hasNoEvent = isSetting || line.sort === "timing" || (line.tick === 0 && changes[0].kind === "traitor");
  return hasNoEvent && effects.length > 0 ? effects : [line.seq, ...effects];
}

/** @param {WireEvent} event @returns {(message: Message) => boolean} */
const sentIn =
  ({ node, at }) =>
  ({ from, sentAt }) =>
    from === node && sentAt === at;

/** What the account tells next, unless a later fault may have caused that. @param {Line} line @param {Run} run */
function resultOf(line, { lines }) {
  const isLaterFault = (/** @type {Line} */ one) => isFault(one) && one.tick > line.tick && line.changes.length > 0;
  const next = lines.find((one) => one.seq > line.seq && (RESULTS.includes(one.sort) || isLaterFault(one)));
  return next && !isFault(next) ? next : undefined;
}

/** @param {Line} line @param {Run} run */
function metBySetting(line, run) {
  if (line.key === run.bugKey) return run.bug === null ? [] : [run.bug];
  return wayOf(
    firstSent(run, 0, ({ by, copy }) => by === "loss" || by === "late" || copy),
    run,
  );
}

/** @param {import("../text/intervention-text.js").Intervention} change @param {Line} line @param {Run} run
 * @returns {number[]} */
function metBy(change, { seq, tick }, run) {
  const { kind, node, name, message, groups, oneway, messageKind } = change;
  // A line also has the repair of its fault, and a twin's later changes of sides.
  if (kind !== "fire" && kind !== "deliver" && (change.tick ?? 0) > tick) return [];
  const { events, byName } = run.story;
  const first = (/** @type {(message: Message) => boolean} */ fits) => wayOf(firstSent(run, seq, fits), run);
  const sideOf = (/** @type {string} */ id) => groups.findIndex((group) => group.includes(id));
  const crosses = (/** @type {Message} */ { from, to }) =>
    sideOf(from) >= 0 && sideOf(to) >= 0 && (oneway ? sideOf(from) < sideOf(to) : sideOf(from) !== sideOf(to));
  switch (kind) {
    case "drop":
    case "delay":
    case "deliver":
    case "say":
      return wayOf(byName.get(message), run);
    case "copy":
      return [...wayOf(byName.get(message), run), ...first(({ base, copy }) => copy && base === message)];
    case "crash":
    case "powerloss":
      return [...wayOf(byName.get(message), run), ...first(({ to, by }) => to === node && by === "crash")];
    case "pause":
      return first(({ to }) => to === node);
    case "cut":
      return first((one) => one.by === "partition" && crosses(one));
    case "hold":
    case "lag":
      return first((one) => crosses(one) && (!messageKind || one.kind === messageKind));
    case "traitor":
      return first(({ from, lie, fate }) => from === node && (lie || fate === "withheld"));
    case "twin":
      return firstEvent(run, seq, ({ withheld }) => Boolean(withheld?.length));
    case "fire":
    case "clock":
      return firstEvent(
        run,
        seq,
        (one) => one.kind === "timer-fired" && one.node === node && (!name || one.timer?.split(".")[1] === name),
      );
    case "wipe":
    case "recover":
      return events[seq].kind === "node-recovered" ? first(({ from, sent }) => from === node && sent > seq) : [];
    default:
      return [];
  }
}

/** @param {Run} run @param {number} from @param {(event: WireEvent) => boolean} fits */
function firstEvent({ story: { events }, end }, from, fits) {
  for (let seq = from; seq < end; seq += 1) if (fits(events[seq])) return [seq];
  return [];
}

/** Finds the first fitting message that has not ended before an event.
 * @param {Run} run @param {number} seq @param {(message: Message) => boolean} fits */
function firstSent({ story: { messages }, end }, seq, fits) {
  /** @type {Message | undefined} */
  let quiet;
  for (let place = settledBefore(messages, seq); messages[place]?.sent < end; place += 1) {
    const message = messages[place];
    if (quiet && message.sentAt > quiet.sentAt + LOUDER_TICKS) break;
    if ((message.end ?? Infinity) < seq || !fits(message)) continue;
    if (isLoud(message)) return message;
    quiet ??= message;
  }
  return quiet;
}

/** The send of a message, and its end if Watch gets there. @param {Message | undefined} message @param {Run} run */
const wayOf = (message, { end }) => (message ? [message.sent, message.end ?? end].filter((seq) => seq < end) : []);
