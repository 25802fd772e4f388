// Chooses the steps of “Turn into a tour”.
import { leadOf, stopsAt } from "../run/account.js";
import { captionsOf } from "../run/captions.js";
import { nameOf } from "../state-view/choose-views.js";

/** @typedef {import("../lesson/markdown.js").Step} Step */

/** The author's captions and the moments with a sender's note; without captions, all moments.
 * @param {import("../store.js").State} state @param {number} told the events that may be told @returns {Step[]} */
export function tourSteps(state, told) {
  const { trace, notes } = state;
  const moments = stopsAt(trace, told, notes).map((stop) => ({
    ...stop,
    text: leadOf(stop) + stop.text,
    note: notes.get(stop.key) ?? "",
  }));
  const captions = captionsOf(state).filter(({ count }) => count <= told);
  if (captions.length === 0) return moments;
  const steps = [...moments.filter(({ note }) => note), ...captions.map((one) => stepOfCaption(one, trace.events))];
  return steps.sort((a, b) => a.count - b.count);
}

/** The caption stands where a note would, because a heading has no room for it.
 * @param {import("../wire.js").CaptionStep} caption @param {import("../types.js").WireEvent[]} events @returns {Step} */
function stepOfCaption({ number, total, text, start, tick, count, view, events: drawn }, events) {
  const ticks = start === tick ? `Tick ${tick}` : `Ticks ${start} to ${tick}`;
  // A tour hides heartbeats, and a caption may rely on one.
  const hasQuiet = drawn.some((seq) => events[seq].arrow?.weight === "quiet");
  const keys = [view && `view=${nameOf({ id: view })}`, hasQuiet ? "quiet=show" : ""].filter(Boolean);
  return { text: number === total ? "The whole story" : ticks, tick, count, detail: "", note: text, keys };
}
