// A lesson's step on the projector. A question has a slide of its own, which covers this one.
import { isTaskOpen, resultsTable, stepLabel, stepText, taskProgress } from "./step-content.js";
import { el } from "../../ui/dom.js";

/** @param {import("../../wire.js").RoomPage} page @param {import("../types.js").Place} place
 * @param {HTMLElement | null} clock @param {string} narration
 * @returns {import("../projector/slide.js").Slide} */
export function stepSlide(page, place, clock, narration) {
  if (page.results) return { headline: "Results of the class", explanation: page.title, picture: resultsTable(page.results) };
  const rest = { side: stepText(page), showsView: Boolean(page.view), progress: taskProgress(page, place), clock };
  if (place.state?.found) return { headline: el("b", {}, "One of you found this"), explanation: page.title, ...rest };
  const request = isTaskOpen(page) && el("b", {}, page.task ? "Try it on your phone" : "Open the exercise on your device");
  return { headline: page.title, explanation: request || narration || stepLabel(page), ...rest };
}
