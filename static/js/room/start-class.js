// "Start a class" on the stage. A teacher whose room is still open is first offered the way back.
import { countAtStart } from "./class-positions.js";
import { hostedRoom, keepRunForHostedRoom } from "./hosted-room.js";
import { openRoom } from "./open-room.js";
import { presetTick } from "../player/opening-position.js";
import { writeNotes } from "../text/link-notes.js";
import { joinUntil } from "../text/live-text.js";
import { button, el } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";

/** @param {import("../store.js").State} state @param {string} origin
 * @param {import("../ui/toast.js").Toast} toast */
export async function startClass(state, origin, toast) {
  const { scenario, until, trace, description, title, notes } = state;
  // An author stands at the step that was written last, but the class begins with the first.
  const steps = notes.size > 0 ? (await import("../watch/own-steps.js")).ownStepsOf(state) : [];
  const count = steps.some((step) => step.count === state.count) ? steps[0].count : state.count;
  const start = trace.header?.live ? count : countAtStart(trace.events, count, presetTick(description, scenario));
  const words = writeNotes({ title, notes });
  await startClassAt({ scenario: joinUntil({ scenario, until }), count: start, words }, origin, toast);
}

/** @param {import("./types.js").Run} run @param {string} origin
 * @param {import("../ui/toast.js").Toast} toast */
export const startClassAt = (run, origin, toast) =>
  openOrReturn(() => openRoom(run, origin, toast, run.game ? "&game" : ""), "", run);

/** @param {() => void} open opens a new room @param {string} [fragment] has a lesson for the room that is open
 * @param {import("./types.js").Run} [run] may be shown in the room that is open */
export async function openOrReturn(open, fragment = "", run = undefined) {
  const hosted = await hostedRoom();
  if (!hosted) return open();
  const { href, failure } = hosted;
  const title = failure ? "Your class may still be open" : "Your class is open";
  const label = !run ? "Open the tour in your class" : run.game ? "Play it in your class" : "Show this run to your class";
  const show = el("a", { class: "button button-main", href: href + fragment }, label);
  if (run) show.addEventListener("click", () => keepRunForHostedRoom(run));
  const dialog = openModal({ "aria-label": title },
    el("h2", {}, title),
    failure && el("p", {}, failure),
    el("p", {}, "A new class has another code, so your students would have to join again."),
    el("p", {}, show),
    el("p", {}, el("a", { class: "button", href }, "Return to your class"), " ",
      button({ class: "button" }, () => { dialog.close(); open(); }, "New class"), " ",
      button({ class: "button" }, () => dialog.close(), "Cancel")));
  return undefined;
}
