// Finds the short version of the harm at the playhead. Python chooses its events: see ShortVersion in wire.js.
import { indexAt } from "./account-changes.js";
import { lastToldTick, situationAt } from "./latest-annotation.js";

/** @typedef {import("../wire.js").ShortVersion} ShortVersion */

/** Finds it, once it has come. @param {import("../types.js").Trace} trace @param {number} count
 * @returns {ShortVersion | null} */
export function shortVersionAt(trace, count) {
  const { word, broken = [], kind = [] } = situationAt(trace.events, count) ?? {};
  const short = accountWithShort(trace, count)?.short;
  return short?.harm.join() === [word, ...(broken.length > 0 ? broken.slice(0, 1) : kind)].join() ? short : null;
}

/** The tick for which the page must ask, if Python has left that short version out.
 * @param {import("../types.js").Trace} trace @param {number} count */
export function omittedShortAt(trace, count) {
  // While the account is still coming, its latest harm is an earlier one.
  if (trace.accountedTick < lastToldTick(trace.events, count)) return null;
  const account = accountWithShort(trace, count);
  return account?.omits_short ? account.tick : null;
}

/** @param {import("../types.js").Trace} trace @param {number} count */
function accountWithShort({ events, accounts }, count) {
  const word = situationAt(events, count)?.word;
  if (word !== "Broken" && word !== "Lost" && word !== "Inconsistent") return null;
  for (let place = indexAt(accounts, lastToldTick(events, count)); place >= 0; place -= 1) {
    const { short, omits_short } = accounts[place];
    if (omits_short || (short && short.seq < count)) return accounts[place];
  }
  return null;
}

/** Tells whether the page has all its events. A newcomer in a class may lack some.
 * @param {ShortVersion} short @param {import("../types.js").WireEvent[]} events */
export const canBeDrawn = (short, events) =>
  short.events.length > 0 && short.events.every((seq) => events[seq] && events[seq].kind !== "skipped");

/** Lists the events to draw. A message that was still in flight at the harm has its end too, if that has happened.
 * @param {Pick<ShortVersion, "events">} short @param {import("../types.js").Story} story @param {number} count */
export function shownEvents(short, { events, byName }, count) {
  const shown = new Set(short.events);
  for (const seq of short.events) {
    const end = events[seq].arrow ? byName.get(events[seq].message ?? "")?.end : null;
    if (typeof end === "number" && end < count) shown.add(end);
  }
  return shown;
}

/** Finds the first event that a reader must see: a cause, or a side of the conflict. @param {ShortVersion} short */
export const firstNeededEvent = ({ seq, causes, sides }) => Math.min(seq, ...sides, ...causes.map(([, acts]) => acts));
