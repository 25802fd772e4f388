// Short notices that disappear by themselves. An error, or an answer that took long, stays until it is closed.
import { crossButton, el } from "./dom.js";

const STAY_MS = 5_000;
const MOST = 3;

/** @param {HTMLElement} root */
export function createToasts(root) {
  /** @param {string} text @param {{hint?: string, bad?: boolean, stays?: boolean, code?: string, until?: AbortSignal}} [more] */
  function toast(text, { hint = "", bad = false, stays = bad, code = "", until } = {}) {
    const close = crossButton("Dismiss", () => note.remove());
    const note = el("div", { class: bad ? "toast toast-bad" : "toast" },
      el("div", {}, el("p", {}, text), hint && el("p", { class: "small muted" }, hint),
        code && el("code", {}, code)), close);
    while (root.childElementCount >= MOST) root.firstElementChild?.remove();
    root.append(note);
    if (!stays) setTimeout(() => note.remove(), STAY_MS);
    until?.addEventListener("abort", () => note.remove());
  }
  return toast;
}

/** @typedef {ReturnType<typeof createToasts>} Toast */
