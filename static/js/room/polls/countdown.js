// The countdown of a vote, a discussion or a task. It closes nothing: the host decides when to go on.
import { el, set, setText } from "../../ui/dom.js";

const TICK_MS = 250;
const CHOICES_S = [30, 60, 120, 300, 600];

/** Such as “1:05”. @param {number} ms */
export function clockText(ms) {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
}

/** @param {Pick<import("../types.js").Parts, "place" | "socket">} parts */
export function createCountdown({ place, socket }) {
  const face = el("span", { class: "class-clock", role: "timer", "aria-label": "Time left" });
  const control = /** @type {HTMLSelectElement} */ (el("select", { class: "field", "aria-label": "Countdown", "data-key": "countdown" },
    el("option", { value: "", hidden: true }, "Countdown"),
    ...CHOICES_S.map((seconds) => el("option", { value: seconds }, clockText(seconds * 1000))),
    el("option", { value: 0 }, "Off")));
  control.addEventListener("change", () => {
    socket.command({ countdown: Number(control.value) });
    control.value = "";
  });
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** The ticking clock; null without a countdown. */
  function clock() {
    clearTimeout(timer);
    if (!place.state?.deadline) return null;
    const left = place.state.deadline - socket.now();
    setText(face, clockText(left));
    set(face, { "data-over": left <= 0 });
    if (left > 0) timer = setTimeout(clock, TICK_MS);
    return face;
  }

  return { clock, control };
}
