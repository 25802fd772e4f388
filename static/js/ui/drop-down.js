// Buttons with a list that opens beside them. One list is open at a time. A choice, Escape and a
// click elsewhere close it.
import { focused, set, show } from "./dom.js";

const STEPS = new Map([["ArrowDown", 1], ["ArrowUp", -1]]);

/** Every button with `data-menu` opens the element of that id; so does one with `data-opens`, which
 * stands in another list. An item with `data-stays` leaves its list open.
 * @param {HTMLElement} body */
export function createDropDowns(body) {
  /** @type {HTMLElement | null} */
  let open = null;
  /** A list without a button of its own shares that of the list beside it. */
  const buttonOf = (/** @type {HTMLElement} */ menu) =>
    /** @type {HTMLElement} */ (menu.parentElement?.querySelector("[data-menu]"));

  /** @param {boolean} [back] whether the focus returns to the button */
  function close(back = false) {
    if (!open) return;
    const button = buttonOf(open);
    show(open, false);
    set(button, { "aria-expanded": "false" });
    open = null;
    if (back) button.focus();
  }

  /** @param {string} id @param {boolean} byButton and not by an item of another list */
  function toggle(id, byButton) {
    const menu = /** @type {HTMLElement} */ (body.ownerDocument.getElementById(id));
    const again = open !== null && (menu === open || (byButton && buttonOf(menu) === buttonOf(open)));
    close();
    if (again) return;
    open = menu;
    show(menu, true);
    set(buttonOf(menu), { "aria-expanded": "true" });
    if (buttonOf(menu).offsetParent === null || buttonOf(menu).dataset.menu !== id) step(menu, 1);
  }

  /** @param {Element | null} target */
  function chosen(target) {
    const button = target?.closest("[data-menu], [data-opens]");
    const own = button?.getAttribute("data-menu");
    if (button) return toggle(own ?? button.getAttribute("data-opens") ?? "", Boolean(own));
    if (!open?.contains(target)) close();
    else if (target?.closest("a, button:not([data-stays])")) close(true);
    return undefined;
  }

  /** @param {KeyboardEvent} event */
  function key(event) {
    if (!open) return;
    const by = STEPS.get(event.key);
    if (event.key === "Escape") close(true);
    else if (by !== undefined) step(open, by);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  // Before the item's own listener: a dialog that it opens then gives the focus back to the button.
  body.addEventListener("click", ({ target }) => chosen(/** @type {Element} */ (target)), true);
  body.addEventListener("focusin", ({ target }) =>
    open?.parentElement?.contains(/** @type {Node} */ (target)) || close());
  body.addEventListener("keydown", key, true);
  return { close, isOpen: () => open !== null };
}

/** @param {HTMLElement} menu @param {number} by */
function step(menu, by) {
  const items = /** @type {HTMLElement[]} */ ([...menu.querySelectorAll("a, button:enabled, select")])
    .filter((one) => one.offsetParent !== null);
  const here = items.findIndex((one) => one === focused());
  items[(Math.max(here, by < 0 ? 0 : -1) + by + items.length) % items.length]?.focus();
}
