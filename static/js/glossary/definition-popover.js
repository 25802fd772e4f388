// The popover with the definition of a marked term. Pointing at the term, Enter, Space or a
// tap opens it; Escape or going elsewhere closes it.
import { el, set } from "../ui/dom.js";

/** @typedef {import("../terms.js").Term} Term */

const GAP = 6;
/** A mouse that only crosses a word opens nothing, and one on its way to the link closes nothing. */
const OPEN_MS = 150;
const CLOSE_MS = 300;

/** @param {Document} page @param {(word: Element) => Term | undefined} termOf a marked word
 * @param {(word: Element | null) => void} keep what must not be redrawn while it is read */
export function createPopover(page, termOf, keep) {
  const text = el("span");
  const link = el("a", { target: "_blank", rel: "noopener", "data-needs": "pages" }, "Glossary");
  // It can take the focus, or a tap on it would focus the panel behind it and so close it.
  // A screen reader reads it when it gets the focus, so a live region around it must not read it too.
  const note = el("span", { class: "definition", id: "definition", tabindex: -1, "aria-live": "off" }, text, " ", link);
  /** The word whose definition is open. @type {HTMLElement | null} */
  let word = null;
  /** Whether a tap or the keyboard opened it: the mouse then neither closes nor replaces it. */
  let firm = false;
  /** The word under the mouse, which is also under it while it is on the definition. @type {Element | null} */
  let under = null;
  /** The term whose definition was closed by hand; it stays closed until one turns to something else.
   * @type {Term | undefined} */
  let refused;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  let [x, y] = [-1, -1];

  const wordAt = (/** @type {EventTarget | null} */ target) => /** @type {HTMLElement | null} */ (
    target instanceof Element ? target.closest(".term") : null);
  const within = (/** @type {EventTarget | null} */ target) => note.contains(/** @type {Node} */ (target));

  /** @param {HTMLElement} chosen @param {boolean} byHand */
  function open(chosen, byHand) {
    clearTimeout(timer);
    const term = termOf(chosen);
    if (!term || !chosen.isConnected) return;
    if (word !== chosen) {
      takeAway();
      word = chosen;
      keep(word);
      text.textContent = term.sentence;
      set(link, { href: `/glossary/#${term.anchor}`, "aria-label": `Glossary: ${word.textContent}` });
      set(word, { "aria-expanded": "true" });
      if (note.showPopover) {
        word.after(note); // the next stop of the Tab key, and inside the dialog if the word is in one
        set(note, { popover: "manual" });
        note.showPopover();
      } else (word.closest("dialog") ?? page.body).append(note); // the side panel would clip it
      place(note, word);
    }
    refused = undefined;
    firm = byHand;
    if (byHand) note.focus({ preventScroll: true });
  }

  function takeAway() {
    if (!word) return;
    if (within(page.activeElement)) word.focus();
    note.remove();
    set(word, { "aria-expanded": "false" });
    word = null;
  }

  function close() {
    clearTimeout(timer);
    takeAway();
    firm = false;
    keep(null);
  }

  function refuse() {
    refused = word ? termOf(word) : undefined;
    close();
  }

  /** Only a mouse that moves counts: one that rests opens nothing when a panel is redrawn under it.
   * @param {PointerEvent} event */
  function move({ pointerType, clientX, clientY, target }) {
    if (pointerType === "touch" || (clientX === x && clientY === y)) return;
    [x, y] = [clientX, clientY];
    const now = within(target) ? word : wordAt(target);
    if (now === under) return;
    under = now;
    if (!now) refused = undefined;
    if (firm) return;
    clearTimeout(timer);
    if (now && now !== word && termOf(now) !== refused) {
      if (!word) keep(now);
      timer = setTimeout(() => open(now, false), OPEN_MS);
    } else if (now !== word) timer = setTimeout(close, CLOSE_MS);
  }

  /** @param {HTMLElement} chosen */
  const turn = (chosen) => (word === chosen && firm ? refuse() : open(chosen, true));

  /** @param {KeyboardEvent} event */
  function press(event) {
    const chosen = event.target === note ? word : wordAt(event.target);
    if (event.key === "Escape" && word) refuse();
    else if (chosen && (event.key === "Enter" || event.key === " ")) turn(chosen);
    else return;
    event.preventDefault(); // the dialog stays open, and the run does not begin to play
    event.stopPropagation();
  }

  /** @param {FocusEvent} event */
  function focus({ target }) {
    const chosen = wordAt(target);
    if (within(target) || (chosen && chosen === word)) return;
    if (!chosen) refused = undefined;
    if (firm) close();
  }

  page.addEventListener("pointermove", move, { passive: true });
  page.documentElement.addEventListener("pointerleave", () => (firm ? undefined : close()));
  page.addEventListener("pointerdown", ({ target }) => {
    if (word && !within(target) && wordAt(target) !== word) close();
  }, true);
  page.addEventListener("click", (event) => {
    const chosen = wordAt(event.target);
    if (chosen) turn(chosen);
    if (chosen || within(event.target)) event.stopPropagation(); // what lies beneath is not meant
  }, true);
  page.addEventListener("keydown", press, true);
  page.addEventListener("focusin", focus);
  page.addEventListener("scroll", ({ target }) => {
    if (word && /** @type {Node} */ (target).contains(word)) place(note, word);
  }, { capture: true, passive: true });
}

/** Below the word, or above it where there is no room; never on it, never outside the window.
 * @param {HTMLElement} note @param {HTMLElement} word */
function place(note, word) {
  const { clientWidth: wide, clientHeight: high } = word.ownerDocument.documentElement;
  const { left, top, bottom } = word.getBoundingClientRect();
  const { offsetWidth, offsetHeight } = note;
  const above = top - GAP - offsetHeight;
  const fits = bottom + GAP + offsetHeight <= high - GAP || above < GAP;
  const from = Math.max(GAP, Math.min(left, wide - offsetWidth - GAP));
  note.style.setProperty("--left", `${Math.round(from)}px`);
  note.style.setProperty("--top", `${Math.round(fits ? bottom + GAP : above)}px`);
}
