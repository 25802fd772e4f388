// The keyboard shortcuts of the compare page, where a step is one tick.
import { bind, speedAfter } from "../panels/shortcuts.js";
import { inputById } from "../ui/dom.js";

/** @typedef {ReturnType<typeof import("./shared-playhead.js").createSharedPlayhead>} Joint */
/** @typedef {import("../panels/shortcuts.js").Binding} Binding */

/**
 * @param {Joint} joint
 * @param {{undo: () => void, redo: () => void, help: () => void, release: () => void,
 *   flip: () => void}} reach
 * @returns {Binding[]}
 */
export function sharedShortcuts(joint, { undo, redo, help, release, flip }) {
  const faster = (/** @type {number} */ by) => {
    const speed = inputById("speed");
    speed.value = String(speedAfter(Number(speed.value), by));
    joint.speed(Number(speed.value));
  };
  const part = (/** @type {string} */ digit) => Math.round((Number(digit) / 10) * joint.length);
  return [
    bind("Space k", "Space K", "play or pause", joint.toggle),
    bind("ArrowLeft , PageUp", "← , PgUp", "one tick back", () => joint.step(-1)),
    bind("ArrowRight . PageDown", "→ . PgDn", "one tick forward", () => joint.step(1)),
    bind("Shift+ArrowLeft", "Shift+←", "ten ticks back", () => joint.step(-10)),
    bind("Shift+ArrowRight", "Shift+→", "ten ticks forward", () => joint.step(10)),
    bind("Home", "Home", "to the start", () => joint.seek(0)),
    bind("End", "End", "to the end", () => joint.seek(Infinity)),
    bind("0 1 2 3 4 5 6 7 8 9", "0 … 9", "jump to 0–90 %", ({ key }) => joint.seek(part(key))),
    bind("<", "<", "slower", () => faster(-1)),
    bind(">", ">", "faster", () => faster(1)),
    bind("b", "B", "show the other run (in a narrow window)", flip),
    bind("Ctrl+z", "Ctrl+Z", "undo", undo),
    bind("Ctrl+Shift+z Ctrl+y", "Ctrl+Shift+Z", "redo", redo),
    bind("?", "?", "this help", help),
    bind("Escape", "Esc", "close the menu or the panel", release),
  ];
}
