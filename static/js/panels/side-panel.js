// The panel beside the diagram, with its tabs. In a narrow window and in full screen it is a sheet
// over the diagram, which opens when it is needed.
import { byId, set, show } from "../ui/dom.js";

/** Pixels that a finger draws the handle down to close the sheet. */
const PULL = 40;
/** Pixels between the sheet and what it explains. */
const SPACE = 16;
const WHY = "tab-why";
/** These have a tab only while they are open. */
const TOOLS = ["tab-log", "tab-counterexample", "tab-statistics"];

/** @param {{drawn: (tab: string) => void, closed: () => void}} told which tab came to the front; that
 * the sheet was closed by hand */
export function createSidePanel({ drawn, closed }) {
  const root = byId("side-panel");
  const { body } = root.ownerDocument;
  const tabs = [...root.querySelectorAll("[role=tab]")].map(({ id }) => id);
  /** The tab and the sheet as the person left them. A selection lies over both until it is closed. */
  let chosen = WHY;
  let opened = false;
  let explaining = false;

  function draw() {
    // A tour's step stays above the selection.
    const front = explaining && chosen !== "tab-tour" ? WHY : chosen;
    const shown = tabs.filter((id) => id === chosen || !TOOLS.includes(id));
    show(byId("tabs"), shown.length > 1);
    for (const id of tabs) {
      const tab = byId(id);
      set(tab, { "aria-selected": String(id === front), tabindex: id === front ? null : -1 });
      show(tab, shown.includes(id));
      show(byId(tab.getAttribute("aria-controls") ?? ""), id === front || (explaining && id === WHY));
    }
    set(body, { "data-sheet": opened || explaining, "data-selection": explaining });
    set(root, { "data-front": front });
    drawn(front);
  }

  /** Brings a tab to the front, and opens the sheet. @param {string} tab */
  function open(tab) {
    [chosen, opened, explaining] = [tab, true, false];
    draw();
  }

  function close() {
    opened = explaining = false;
    draw();
    closed();
  }

  /** Shows the selection, or again what was there before it. @param {boolean} on */
  function explain(on) {
    explaining = on;
    draw();
  }

  /** @param {KeyboardEvent} event @param {string} id */
  function step(event, id) {
    if (event.key !== "ArrowRight" && event.key !== "ArrowLeft") return;
    event.preventDefault();
    const shown = tabs.filter((one) => byId(one).offsetParent !== null);
    const by = event.key === "ArrowRight" ? 1 : shown.length - 1;
    const next = shown[(shown.indexOf(id) + by) % shown.length];
    enter(next);
  }

  /** Opens a tab and gives it the focus. The only tab is not shown, so its panel gets it. @param {string} tab */
  function enter(tab) {
    open(tab);
    byId(byId("tabs").hidden ? "why-panel" : tab).focus();
  }

  /** Keeps the sheet off the selected thing: a sheet at the side goes to the other side, and the
   * diagram scrolls above a sheet at the bottom.
   * @param {Element | null} selected */
  function uncover(selected) {
    if (!selected) return;
    const place = selected.getBoundingClientRect();
    set(root, { "data-left": place.left > body.clientWidth - place.right });
    const sheet = root.getBoundingClientRect();
    const dockTop = body.dataset.views === "below" ? byId("view-dock").getBoundingClientRect().top : Infinity;
    const covered = place.bottom + SPACE - Math.min(sheet.top, dockTop);
    if (sheet.width < body.clientWidth || covered <= 0) return;
    selected.closest(".dg-scroll")?.scrollBy({ top: covered, behavior: "instant" });
  }

  for (const id of tabs) {
    byId(id).addEventListener("click", () => enter(id));
    byId(id).addEventListener("keydown", (event) => step(event, id));
  }
  for (const button of body.querySelectorAll("[data-tab]")) {
    button.addEventListener("click", () => enter(button.getAttribute("data-tab") ?? ""));
  }
  byId("sheet-close").addEventListener("click", close);
  pullDown(byId("sheet-handle"), close);
  return { open, close, explain, uncover };
}

/** @param {HTMLElement} handle @param {() => void} act */
function pullDown(handle, act) {
  let from = 0;
  handle.addEventListener("pointerdown", (event) => {
    from = event.clientY;
    handle.setPointerCapture(event.pointerId);
  });
  handle.addEventListener("pointerup", ({ clientY }) => clientY - from > PULL && act());
}
