// What a screen reader hears while a run plays: changes, another tone of the situation and the outcome, but no routine events.
// While the run is paused, only changes are announced: the caption is then a live region itself; see narration.js.
import { plainText } from "./situation.js";
import { sameSettings } from "../player/live.js";
import { isAtEnd } from "../player/session.js";
import { explainedAt } from "../run/latest-annotation.js";
import { el } from "../ui/dom.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("../types.js").Header | null} Header */

/** Sentences that stay in the live region, so that a screen reader can finish one when the next comes. */
const SENTENCES_KEPT_MAX = 5;
/** More changes at once, as after “Remove all”, are only counted. */
const CHANGES_NAMED_MAX = 3;

/** Adds a live region after the caption.
 * @param {import("../store.js").Store} store @param {HTMLElement} caption */
export function createAnnouncements(store, caption) {
  const region = el("div", { id: "announcements", class: "visually-hidden", role: "log" });
  caption.parentElement?.after(region);
  let before = store.get();
  store.watch(["trace", "count"], (state) => {
    const changes = changeSentences(before.trace.header, state.trace.header);
    const sentences = state.playing ? [...changes, ...situationSentences(before, state)] : changes;
    before = state;
    region.append(...sentences.map((text) => el("p", {}, text)));
    while (region.childElementCount > SENTENCES_KEPT_MAX) region.firstElementChild?.remove();
  });
}

/** The faults and requests that were added to a run or removed; none if it is another run.
 * @param {Header} before @param {Header} after @returns {string[]} */
function changeSentences(before, after) {
  if (!before || !after || before.do === after.do || !sameSettings(before.text, after.text)) return [];
  const added = after.do.filter(({ text }) => !before.do.some((old) => old.text === text));
  const removed = before.do.filter(({ text }) => !after.do.some((kept) => kept.text === text));
  const [changes, prefix] = added.length > 0 ? [added, ""] : [removed, "Removed: "];
  if (changes.length > CHANGES_NAMED_MAX) return [`${prefix || "Added: "}${changes.length} faults and requests.`];
  return changes.map(({ sentence }) => `${prefix}${sentence}.`);
}

/** @param {State} state */
const shownSituation = ({ trace, count, hidesSituation, sees }) =>
  hidesSituation || sees ? undefined : explainedAt(trace, count);

/** The situation, if its word has changed between two states or the playhead has reached the end.
 * @param {State} before @param {State} after @returns {string[]} */
function situationSentences(before, after) {
  const [old, now] = [shownSituation(before), shownSituation(after)];
  if (!now) return [];
  const isSame = now.word === (old?.word ?? "");
  const ends = isAtEnd(after) && !(isAtEnd(before) && old?.text === now.text);
  if (!isSame || (ends && (!now.word || old?.text !== now.text))) return [plainText(now)];
  if (now.causes && !old?.causes && old?.text === now.text) return [now.causes]; // they came in a later frame
  // The problem was announced when it began, so only the end itself is new.
  return ends ? after.trace.events.slice(-1).map(({ text }) => text) : [];
}
