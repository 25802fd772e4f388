// The row above the source: a tab for each file, the search button and the list of changes.
import { button, el, fill, icon, setText, show } from "../ui/dom.js";
import { changesLabel } from "./changes.js";

/** @typedef {import("./changes.js").Change & {path: string}} FileChange */
/** @typedef {{path: string, selected: boolean, edited: boolean, hasMistake: boolean}} Tab */

const STEPS = new Map([["ArrowRight", 1], ["ArrowLeft", -1]]);
const fileName = (/** @type {string} */ path) => path.slice(path.lastIndexOf("/") + 1);

/** The page's `createDropDowns` opens the list of changes.
 * @param {{select: (path: string) => void, search: () => void, goTo: (path: string, line: number) => void,
 *   restore: (change: FileChange) => void}} actions */
export function createSourceBar({ select, search, goTo, restore }) {
  const tabList = el("div", { class: "source-tabs", role: "tablist", "aria-label": "Files" });
  const label = el("span");
  const list = el("div", { id: "source-changes", class: "drop-menu", hidden: true });
  const menu = el("div", { class: "drop drop-end" },
    el("button", { type: "button", class: "source-tool", "data-menu": list.id, "aria-expanded": "false" },
      label, icon("down")),
    list);

  tabList.addEventListener("keydown", (event) => {
    const step = STEPS.get(event.key);
    if (!step) return;
    event.preventDefault();
    const tabs = [...tabList.querySelectorAll("button")];
    const next = tabs.at((tabs.findIndex((one) => one === event.target) + step) % tabs.length);
    next?.focus();
    next?.click();
  });

  /** @param {Tab} tab */
  const tabButton = ({ path, selected, edited, hasMistake }) => button(
    { role: "tab", "aria-selected": String(selected), tabindex: selected ? 0 : -1, "data-key": path },
    () => select(path),
    fileName(path),
    hasMistake ? el("span", { class: "source-mistake", role: "img", "aria-label": "has an error" }, "✕")
      : edited && el("span", { class: "source-edited", role: "img", "aria-label": "edited" }, "●"));

  /** @param {FileChange} change */
  function changeRow(change) {
    const place = `${fileName(change.path)}, line ${change.line}`;
    return el("div", { class: "source-change" },
      button({ class: "drop-item" }, () => goTo(change.path, change.line), place, el("code", {}, change.excerpt)),
      button({ class: "drop-item", "aria-label": `Restore ${place}` }, () => restore(change), "Restore"));
  }

  return {
    element: el("div", { class: "source-bar" }, tabList, menu, button({ class: "source-tool" }, search, "Search")),
    /** @param {Tab[]} tabs @param {FileChange[]} changes */
    draw(tabs, changes) {
      fill(tabList, ...tabs.map(tabButton));
      fill(list, ...changes.map(changeRow));
      setText(label, changesLabel(changes));
      show(menu, changes.length > 0);
      const selectedTab = tabList.querySelector("[aria-selected=true]");
      selectedTab?.scrollIntoView({ block: "nearest", inline: "nearest" });
    },
  };
}
