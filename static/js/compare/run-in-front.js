// Chooses which of the two runs is shown where the window is too narrow for both.
import { byId, set } from "../ui/dom.js";

/** @returns {() => void} shows the other run */
export function createRunSwitch() {
  const root = byId("run-switch");
  const { body } = root.ownerDocument;
  const buttons = root.querySelectorAll("button");

  /** @param {string | undefined} side */
  function show(side) {
    body.dataset.front = side;
    for (const button of buttons) set(button, { "aria-pressed": String(button.dataset.show === side) });
  }

  for (const button of buttons) button.addEventListener("click", () => show(button.dataset.show));
  return () => show(body.dataset.front === "right" ? "left" : "right");
}
