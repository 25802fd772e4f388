// A student's button "I'm lost". The host sees only how many students have pressed it.
import { byId, set, show } from "../ui/dom.js";

/** As long as the server counts a press (`room_limits.lost_seconds`). */
const LOST_MS = 60_000;

/** @param {Pick<import("./types.js").Parts, "stage" | "place" | "socket">} parts */
export function createLostButton({ stage, place, socket }) {
  const button = byId("room-lost");
  /** @type {ReturnType<typeof setTimeout> | undefined} runs while the button is pressed */
  let timer;

  /** @param {boolean} pressed */
  function press(pressed) {
    clearTimeout(timer);
    timer = pressed ? setTimeout(() => press(false), LOST_MS) : undefined;
    set(button, { "aria-pressed": String(pressed) });
  }

  button.addEventListener("click", () => {
    const lost = timer === undefined;
    press(lost);
    socket.command({ lost });
    if (lost) stage.toast("Your teacher sees how many students are lost, but no names.");
  });

  function draw() {
    const connected = place.me !== null && place.link === "open" && !place.over;
    if (!connected) press(false); // the server forgets it with the connection
    set(button, { disabled: !connected }); // hiding it would move the page below
    show(button, place.me !== null && !place.over && !place.state?.lobby);
  }
  return { draw };
}
