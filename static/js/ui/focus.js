// Moves the keyboard's focus to a part of the page, and keeps it on the page when its element goes away.

const PART = "[tabindex], section[aria-label], section[aria-labelledby]";
/** What can remove, hide or disable an element. */
const CHANGES = {
  subtree: true,
  childList: true,
  attributeFilter: ["hidden", "disabled", "open", "data-sheet", "data-presenting"],
};

/** @param {Element} element */
const isUsable = (element) =>
  element.getClientRects().length > 0 &&
  !element.matches(":disabled") &&
  getComputedStyle(element).visibility === "visible";

/** Focuses the first element that can take the focus, also one that is no control.
 * @param {HTMLElement[]} candidates @param {FocusOptions} [options] */
export function focusFirstUsable(candidates, options) {
  for (const element of candidates.filter(isUsable)) {
    if (element.tabIndex < 0 && !element.hasAttribute("tabindex")) {
      element.tabIndex = -1;
      element.addEventListener("blur", () => element.removeAttribute("tabindex"), { once: true });
    }
    element.focus(options);
    if (document.activeElement === element) return;
  }
}

/** @param {HTMLElement} element @returns {HTMLElement[]} the innermost first */
function partsAround(element) {
  const part = /** @type {HTMLElement | null | undefined} */ (element.parentElement?.closest(PART));
  return part ? [part, ...partsAround(part)] : [];
}

/** When the focused element is removed, hidden or disabled, the nearest part around it gets the focus.
 * @param {HTMLElement[]} fallbacks for an element whose parts have gone too */
export function keepFocusOnPage(fallbacks) {
  /** The focused element and its parts. Empty while the user works with a pointer. @type {HTMLElement[]} */
  let path = [];
  let frame = 0;
  const changes = new MutationObserver(checkSoon);

  function check() {
    frame = 0;
    const active = document.activeElement;
    const isLost = active === document.body || (active === path[0] && !isUsable(active));
    if (path.length > 0 && isLost && document.hasFocus()) {
      focusFirstUsable([...path, ...fallbacks], { preventScroll: true });
    }
  }

  /** The code that made the change may still move the focus to a better place. */
  function checkSoon() {
    if (frame === 0) frame = requestAnimationFrame(check);
  }

  function remember() {
    const active = /** @type {HTMLElement} */ (document.activeElement);
    if (!active.matches(":focus-visible")) return;
    path = [active, ...partsAround(active)];
    changes.observe(document.body, CHANGES);
  }

  function forget() {
    path = [];
    changes.disconnect();
  }

  /** Tab after the last control and the browser's search take the focus from an element that is still there. */
  function left() {
    const [element] = path;
    setTimeout(() => {
      if (element && element === path[0] && document.activeElement !== element && isUsable(element)) forget();
      else checkSoon();
    });
  }

  remember();
  document.addEventListener("focusin", remember);
  document.addEventListener("keydown", remember, true);
  document.addEventListener("focusout", left);
  document.addEventListener("pointerdown", forget, true);
}
