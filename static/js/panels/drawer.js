// The drawer at the left of the diagram: scenarios and challenges, or the parameters.
import { byId, set, show } from "../ui/dom.js";

const PARTS = ["scenarios", "parameters"];

/** Every button with `data-drawer` opens that part; the one that is open closes it.
 * @param {() => void} opened told when the drawer opens */
export function createDrawer(opened) {
  const root = byId("setup");
  const { body } = root.ownerDocument;
  const buttons = /** @type {HTMLElement[]} */ ([...body.querySelectorAll("[data-drawer]")]);
  /** @type {HTMLElement | null} */
  let opener = null;

  /** @param {string | null} part */
  function open(part) {
    show(root, part !== null);
    set(body, { "data-open-drawer": part });
    for (const one of PARTS) show(byId(`drawer-${one}`), one === part);
    for (const button of buttons) {
      const on = String(button.dataset.drawer === part);
      set(button, root.contains(button) ? { "aria-pressed": on } : { "aria-expanded": on });
    }
    if (part === null) return;
    opened();
    // The drawer does not follow its button in the order of the Tab key.
    const current = part === "scenarios" && root.querySelector("#presets [aria-current]");
    /** @type {HTMLElement} */ (current || root.querySelector(`[data-drawer="${part}"]`)).focus();
    if (current) current.scrollIntoView({ block: "nearest" });
  }

  /** @param {boolean} [back] whether the focus returns to the button */
  function close(back = false) {
    if (root.hidden) return;
    open(null);
    if (back) opener?.focus();
  }

  for (const button of buttons) {
    button.addEventListener("click", () => {
      const shut = !root.contains(button) && button.getAttribute("aria-expanded") === "true";
      if (!root.contains(button)) opener = button;
      open(shut ? null : button.dataset.drawer ?? null);
    });
  }
  byId("setup-close").addEventListener("click", () => close(true));
  root.addEventListener("keydown", (event) => {
    if (event.key !== "Escape") return;
    event.stopPropagation();
    close(true);
  });
  body.addEventListener("pointerdown", ({ target }) => {
    const at = /** @type {Element} */ (target);
    if (root.hidden || root.contains(at) || at.closest("[data-drawer], .definition, dialog")) return;
    // A diagram that has made room would move away under the pointer.
    const left = at.closest("#diagram, #map")?.getBoundingClientRect().left ?? 0;
    if (Math.ceil(left) < Math.floor(root.getBoundingClientRect().right)) close();
  });
  return { close, isOpen: () => !root.hidden };
}
