// Chooses the steps of “Turn into a tour”.
import { leadOf, stopsAt } from "../run/account.js";
import { captionsOf } from "../run/captions.js";
import { nameOf } from "../state-view/choose-views.js";
import { writeNotes } from "../text/link-notes.js";
import { ownStepsOf } from "../watch/own-steps.js";

/** @typedef {import("../lesson/markdown.js").Step} Step */

/** The steps of “Explain step by step” that have a text or a note; if the run has none, all moments.
 * @param {import("../store.js").State} state @param {number} told the events that may be told, except by notes
 * @returns {Step[]} */
export function tourSteps(state, told) {
  const { trace, notes } = state;
  const explained = notes.size > 0 ? ownStepsOf(state) : captionsOf(state);
  const steps = explained.filter(({ key, text, count }) => key || (text && count <= told));
  if (steps.length > 0) return steps.map((one) => (one.key ? stepOfNote(one) : stepOfCaption(one, trace.events)));
  return stopsAt(trace, told, notes).map((stop) => ({ ...stop, text: leadOf(stop) + stop.text, note: "" }));
}

/** @param {import("../wire.js").CaptionStep} step */
const headingOf = ({ whole, start, tick }) =>
  whole ? "The whole story" : start === tick ? `Tick ${tick}` : `Ticks ${start} to ${tick}`;

/** The server makes the picture again from what the note declares. It would refuse one that does not fit the run.
 * @param {import("../wire.js").CaptionStep} step @returns {Step} */
function stepOfNote(step) {
  const { key, text, tick, count, declared, misfit } = step;
  const keys = misfit ? [] : [writeNotes({ title: "", notes: new Map([[key, { ...declared, text: "" }]]) })];
  return { text: headingOf(step), tick, count: misfit ? count : null, detail: "", note: text, keys };
}

/** The caption stands where a note would, because a heading has no room for it.
 * @param {import("../wire.js").CaptionStep} caption @param {import("../types.js").WireEvent[]} events @returns {Step} */
function stepOfCaption(caption, events) {
  const { text, tick, count, view, events: drawn } = caption;
  // A tour hides heartbeats, and a caption may rely on one.
  const hasQuiet = drawn.some((seq) => events[seq].arrow?.weight === "quiet");
  const keys = [view && `view=${nameOf({ id: view })}`, hasQuiet ? "quiet=show" : ""].filter(Boolean);
  return { text: headingOf(caption), tick, count, detail: "", note: text, keys };
}
