// What a screen reader hears while a run plays: changes, violations and the result, but no routine events.
// While the run is paused, the caption is a live region and speaks for itself; see narration.js.
import { sameSettings } from "../player/live.js";
import { isAtEnd } from "../player/session.js";
import { el } from "../ui/dom.js";

/** @typedef {import("../store.js").State} State */
/** @typedef {import("../types.js").Header | null} Header */

/** Sentences that stay in the live region, so that a screen reader can finish one when the next comes. */
const SENTENCES_KEPT_MAX = 5;
/** More changes at once, as after “Remove all”, are only counted. */
const CHANGES_NAMED_MAX = 3;

/** Adds a live region after the caption.
 * @param {import("../store.js").Store} store @param {HTMLElement} caption
 * @param {(state: State) => string | undefined} captionOf what the caption of a paused run says */
export function createAnnouncements(store, caption, captionOf) {
  const region = el("div", { id: "announcements", class: "visually-hidden", role: "log" });
  caption.after(region);
  let before = store.get();
  store.watch(["trace", "count"], (state) => {
    const changes = changeSentences(before.trace.header, state.trace.header);
    // Some changes, such as a delay, leave the caption of a paused run as it is.
    const unspoken = changes.length > 0 && captionOf(before) === captionOf(state) ? changes : [];
    const sentences = state.playing ? [...changes, ...verdictSentences(before, state)] : unspoken;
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
const violationsPassed = ({ story, count }) => story.violations.filter(({ seq }) => seq < count);

/** The violations that the playhead has passed between two states, and the result if it has reached the end.
 * @param {State} before @param {State} after @returns {string[]} */
function verdictSentences(before, after) {
  const known = violationsPassed(before);
  const passed = violationsPassed(after);
  const sentences = passed
    .filter(({ property, at }) => !known.some((old) => old.property === property && old.at === at))
    .map(({ reason }) => `Broken: ${reason}`);
  const result = after.trace.report?.result;
  const wasAtThisEnd = isAtEnd(before) && before.trace.report?.result?.text === result?.text;
  if (!isAtEnd(after) || wasAtThisEnd) return sentences;
  if (result?.text && !passed.some(({ reason }) => reason === result.text)) {
    return [...sentences, `${result.broken ? "Broken: " : ""}${result.text}`];
  }
  // The result is empty or was announced as a violation, so only the end itself is new.
  const last = after.trace.events.at(-1);
  return last?.kind === "run-ended" && last.text ? [...sentences, last.text] : sentences;
}
