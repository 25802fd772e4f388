// What the account says at a playhead, with the sender's notes among its lines, and the stops that follow from it.
import { parseIntervention } from "../text/intervention-text.js";
import { tickOfKey } from "../text/link-notes.js";
import { indexAt } from "./account-changes.js";
import { countWhile } from "./binary-search.js";
import { annotatedBefore, annotatedSeqs, lastToldTick, situationAt } from "./latest-annotation.js";
import { isComplete } from "./trace.js";

/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../wire.js").AccountLine} AccountLine */
/** @typedef {import("../text/link-notes.js").Notes["notes"]} Notes */
/** `count` is the place of the playhead that shows the line: the end of its tick. `isOwn`: it has a change by the user.
 * @typedef {Omit<AccountLine, "sort"> & {sort: AccountLine["sort"] | "request" | "note", count: number, isOwn?: boolean}} Line */

/** @type {Pick<import("./account-changes.js").Account, "title" | "lines">} */
const NO_ACCOUNT = { title: "", lines: [] };
const BLANK = { number: 0, word: "", detail: "", changes: [], repair: null, find_harm: false };

/** The events that end a fault, or change it. */
const ENDINGS = new Set(["node-recovered", "node-resumed", "node-turned", "clock-changed", "network-healed"]);

/** With the lines of the whole tick. While only an earlier tick's account has come, it has what stays true of that one.
 * @param {Trace} trace @param {number} count @returns {typeof NO_ACCOUNT} */
export function accountAt(trace, count) {
  const { events, accounts, explaining, validTick } = trace;
  const tick = lastToldTick(events, count);
  const account = accounts[indexAt(accounts, tick)] ?? NO_ACCOUNT;
  if (!explaining || tick <= validTick || account.lines.length === 0) return account;
  const unknown = events.slice(countAfterTick(events, validTick), countAfterTick(events, tick));
  const endings = unknown.filter(({ kind }) => ENDINGS.has(kind));
  const lines = account.lines
    .filter(({ sort, is_over: isOver }) => sort !== "verdict" && (sort !== "problem" || isOver))
    // Each action leaves the account one tick behind for a moment, and the details must not flicker then.
    .map((line) => (isFault(line) && tick > validTick + 1 ? { ...line, detail: "" } : line))
    .flatMap((line) => (isFault(line) && mayHaveEnded(line, endings) ? onsetOf(line, trace) : line));
  return { title: "", lines };
}

/** @param {AccountLine} row @param {Trace["events"]} endings */
function mayHaveEnded({ changes }, endings) {
  return changes.slice(0, 1).some((change) => {
    const { kind, node } = parseIntervention(change);
    const isPartition = kind === "cut" || kind === "hold";
    return endings.some((one) => (one.kind === "network-healed" ? isPartition : one.node === node));
  });
}

/** The row says only how the fault began. @param {AccountLine} row @param {Trace} trace @returns {AccountLine[]} */
function onsetOf(row, { header }) {
  const sentence = header?.do.find(({ text }) => text === row.changes[0])?.sentence;
  return sentence ? [{ ...row, text: sentence, detail: "", repair: null }] : [];
}

/** @param {Pick<Line, "sort">} line */
export const isFault = ({ sort }) => sort === "fault";

/** What stands before a line's text. @param {Pick<Line, "word" | "text">} line */
export const leadOf = ({ word, text }) => word && `${word}${text ? ": " : "."}`;

/** A run opens before its closing event, so no line lies beyond that place. @param {Trace["events"]} events */
export const lastCount = (events) => events.length - Number(events.at(-1)?.kind === "run-ended");

/** @param {Trace["events"]} events @param {number} tick */
function countAfterTick(events, tick) {
  const count = countWhile(events, ({ at }) => at <= tick);
  return Math.min(count, lastCount(events));
}

/** @param {Trace["events"]} events @param {Omit<Line, "count">} line @returns {Line} */
function placed(events, line) {
  const seq = Math.min(line.seq, lastCount(events) - 1);
  return { ...line, seq, count: Math.max(countAfterTick(events, line.tick), seq + 1) };
}

/** The lines that the first `count` events have reached. A note that no fault has is a line at its tick.
 * A moved timer or a chosen coin has a line only with a note, or if it is the user's.
 * @param {Trace} trace @param {number} count @param {Notes} [notes] @param {(change: string) => boolean} [isOwn] */
export function linesAt(trace, count, notes = new Map(), isOwn = () => false) {
  const { events } = trace;
  const lines = accountAt(trace, count)
    .lines.map((line) =>
      placed(events, {
        ...line,
        key: isFault(line) || line.sort === "timing" ? line.key : "",
        ...(line.changes.some(isOwn) && { isOwn: true }),
      }),
    )
    .filter((line) => line.sort !== "timing" || line.isOwn || notes.has(line.key));
  for (const key of notes.keys()) {
    const tick = tickOfKey(key);
    const hasArrived = isComplete(trace) || tick < (events.at(-1)?.at ?? 0);
    if (!hasArrived || lines.some((line) => line.key === key)) continue;
    // A note may have been added in the middle of the playhead's tick.
    const seq = Math.max(events[count - 1]?.at === tick ? count : countAfterTick(events, tick), 1) - 1;
    const later = lines.findIndex((line) => line.tick > tick);
    const note = placed(events, { ...BLANK, key, sort: "note", text: `Tick ${tick}`, tick, seq });
    lines.splice(later < 0 ? lines.length : later, 0, note);
  }
  return lines.filter(({ seq }) => seq >= 0 && seq < count);
}

/** The requests, decisive steps and violations. @param {Trace["events"]} events @param {number} count */
function momentsBefore(events, count) {
  const seqs = annotatedSeqs(events, "moment").slice(0, annotatedBefore(events, "moment", count));
  return seqs.flatMap((seq) => {
    const { moment, at: tick, text } = events[seq];
    return moment ? [placed(events, { ...BLANK, ...moment, text: moment.text || text, tick, seq })] : [];
  });
}

/** The stops of Watch and of a tour, in the order of their events. A note's stop says what happened there.
 * @param {Trace} trace @param {number} count @param {Notes} notes @returns {Line[]} */
export function stopsAt(trace, count, notes) {
  const moments = momentsBefore(trace.events, count);
  const withSubject = (/** @type {Line} */ note) =>
    moments.find(({ key }) => key === note.key) ?? {
      ...note,
      detail: situationAt(trace.events, note.seq + 1)?.text ?? "",
    };
  const lines = linesAt(trace, count, notes)
    .filter(({ sort }) => sort !== "verdict")
    .map((line) => (line.sort === "note" ? withSubject(line) : line))
    // A problem leaves its sentence to the situation, which a stop does not show.
    .map((line) => ({ ...line, text: line.text || (situationAt(trace.events, line.count)?.text ?? "") }));
  const isNew = (/** @type {Line} */ one) => !lines.some(({ seq, sort }) => seq === one.seq && sort === one.sort);
  return [...(lines.some(isFault) ? [] : moments.filter(isNew)), ...lines].sort((a, b) => a.seq - b.seq);
}

/** What a row's × removes. One `heal` may end several faults. @param {Line} row @param {Line[]} lines */
export function changesOnlyOf({ key, changes }, lines) {
  const others = lines.flatMap((line) => (line.key === key ? [] : line.changes));
  return changes.filter((change) => !(parseIntervention(change).kind === "heal" && others.includes(change)));
}
