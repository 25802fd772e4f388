// The countdown of a vote, a discussion or a task. It closes nothing: the host decides when to go on.
import { el, set, setText } from "../../ui/dom.js";

const TICK_MS = 250;
const CHOICES_S = [30, 60, 120, 300, 600];

/** Such as “1:05”. @param {number} ms */
function clockText(ms) {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** Returns a function that shows the time left in `face` until it is 0:00, and nothing without a deadline.
 * @param {HTMLElement} face @param {() => number} now the server's time in ms, like the deadline */
export function createClock(face, now) {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  /** @param {number | null | undefined} deadline */
  return function countDownTo(deadline) {
    clearTimeout(timer);
    const left = deadline ? deadline - now() : 0;
    setText(face, deadline ? clockText(left) : "");
    set(face, { "data-over": Boolean(deadline) && left <= 0 });
    if (left > 0) timer = setTimeout(() => countDownTo(deadline), TICK_MS);
  };
}

/** @param {Pick<import("../types.js").Parts, "place" | "socket">} parts */
export function createCountdown({ place, socket }) {
  const face = el("span", { class: "class-clock", role: "timer", "aria-label": "Time left" });
  const control = el("select", { class: "field", "aria-label": "Countdown", "data-key": "countdown" },
    el("option", { value: "", hidden: true }, "Countdown"),
    ...CHOICES_S.map((seconds) => el("option", { value: seconds }, clockText(seconds * 1000))),
    el("option", { value: 0 }, "Off"));
  control.addEventListener("change", () => {
    socket.command({ countdown: Number(control.value) });
    control.value = "";
  });
  const countDownTo = createClock(face, () => socket.now());

  /** The ticking clock; null without a countdown. */
  function clock() {
    countDownTo(place.state?.deadline);
    return place.state?.deadline ? face : null;
  }

  return { clock, control };
}
