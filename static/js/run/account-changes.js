// Holds the account of a run for every tick, as Python sends it: see AccountChange in wire.js.
import { countWhile } from "./binary-search.js";

/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {Trace["accounts"][number]} Account */

/** The account of the run before stays for the ticks that both runs share until it comes again, so nothing flickers.
 * The ticks before the part of a first frame do not come again.
 * @param {Trace} trace @param {import("../types.js").FrameTrace} frame @param {Trace["events"]} events after the frame
 * @returns {Pick<Trace, "accounts" | "accountedTick" | "validTick">} */
export function nextAccounts(trace, { header, keep, account: part, done, explaining, short }, events) {
  let { accounts, accountedTick, validTick } = trace;
  if (header) {
    const changedTick = Math.min(trace.events[keep]?.at ?? Infinity, events[keep]?.at ?? Infinity);
    [accounts, accountedTick] = [upTo(accounts, changedTick - 1), Math.min(accountedTick, (part?.first ?? 0) - 1)];
    validTick = Math.min(validTick, changedTick - 1);
  }
  if (part) {
    const next = [...upTo(accounts, Math.min(part.first - 1, accountedTick))];
    for (const { keep: kept, lines, ...rest } of part.changes) {
      next.push({ ...rest, lines: (next.at(-1)?.lines.slice(0, kept) ?? []).concat(lines) });
    }
    const replaced = indexAt(accounts, part.last) + 1;
    if (part.changes.length > 0 || next.length < replaced) accounts = next.concat(accounts.slice(replaced));
    accountedTick = Math.max(accountedTick, part.last);
    validTick = Math.max(validTick, part.last);
  }
  if (short)
    accounts = accounts.map((one) => (one.tick === short.tick ? { ...one, omits_short: false, ...short } : one));
  return { accounts: done && !explaining ? upTo(accounts, accountedTick) : accounts, accountedTick, validTick };
}

/** The same list if nothing is left out. @param {Account[]} accounts @param {number} tick */
function upTo(accounts, tick) {
  const length = indexAt(accounts, tick) + 1;
  return length === accounts.length ? accounts : accounts.slice(0, length);
}

/** The place of the account that holds at a tick, or -1. @param {Account[]} accounts @param {number} tick */
export const indexAt = (accounts, tick) => countWhile(accounts, (one) => one.tick <= tick) - 1;
