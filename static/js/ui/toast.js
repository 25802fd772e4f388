// Short notices that disappear by themselves. An error, or an answer that took long, stays until it is closed.
import { button, crossButton, el } from "./dom.js";

const STAY_MS = 5_000;
const STAY_WITH_ACTION_MS = 20_000;
const MOST = 3;

/** @param {HTMLElement} root */
export function createToasts(root) {
  /** @param {string} text @param {{hint?: string, bad?: boolean, stays?: boolean, code?: string, until?: AbortSignal,
   *   action?: {label: string, act: () => void}}} [more] */
  function toast(text, { hint = "", bad = false, stays = bad, code = "", until, action } = {}) {
    const close = crossButton("Dismiss", () => note.remove());
    const note = el("div", { class: bad ? "toast toast-bad" : "toast" },
      el("div", {}, el("p", {}, text), hint && el("p", { class: "small muted" }, hint),
        code && el("code", {}, code),
        action && button({ class: "button button-small" }, action.act, action.label)), close);
    while (root.childElementCount >= MOST) root.firstElementChild?.remove();
    root.append(note);
    if (!stays) setTimeout(() => note.remove(), action ? STAY_WITH_ACTION_MS : STAY_MS);
    until?.addEventListener("abort", () => note.remove());
  }
  return toast;
}

/** @typedef {ReturnType<typeof createToasts>} Toast */
