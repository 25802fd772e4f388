// "Start a class" on the stage. A teacher whose room is still open is first offered the way back.
import { countAtStart } from "./class-positions.js";
import { hostedRoomAddress, keepRunForHostedRoom } from "./hosted-room.js";
import { openRoom } from "./open-room.js";
import { presetTick } from "../player/opening-position.js";
import { joinUntil } from "../text/live-text.js";
import { button, el } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";

/** @param {import("../store.js").State} state @param {string} origin
 * @param {import("../ui/toast.js").Toast} toast */
export async function startClass({ scenario, until, trace, count, description }, origin, toast) {
  const start = trace.header?.live ? count : countAtStart(trace.events, count, presetTick(description, scenario));
  await startClassAt({ scenario: joinUntil({ scenario, until }), count: start }, origin, toast);
}

/** @param {{scenario: string, count: number}} run @param {string} origin
 * @param {import("../ui/toast.js").Toast} toast */
export const startClassAt = (run, origin, toast) => openOrReturn(() => openRoom(run, origin, toast), "", run);

/** @param {() => void} open opens a new room @param {string} [fragment] for the room that is open
 * @param {{scenario: string, count: number}} [run] may be shown in the room that is open */
export async function openOrReturn(open, fragment = "", run = undefined) {
  const address = await hostedRoomAddress();
  if (!address) return open();
  const href = address + fragment;
  const show = run && el("a", { class: "button button-main", href }, "Show this run to your class");
  if (run) show?.addEventListener("click", () => keepRunForHostedRoom(run));
  const dialog = openModal({ "aria-label": "Your room is open" },
    el("h2", {}, "Your room is open"),
    el("p", {}, "A new room has another code, so your students would have to join again."),
    show && el("p", {}, show),
    el("p", {}, el("a", { class: show ? "button" : "button button-main", href }, "Return to your room"), " ",
      button({ class: "button" }, () => { dialog.close(); open(); }, "New room"), " ",
      button({ class: "button" }, () => dialog.close(), "Cancel")));
  return undefined;
}
