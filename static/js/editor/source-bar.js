// The row above the source: a tab for each file, the list of all files, the list of changes and the
// search button.
import { button, el, fill, icon, setText, show } from "../ui/dom.js";
import { changesLabel } from "./changes.js";
import { shownName } from "./package-files.js";

/** @typedef {import("./changes.js").Change & {path: string}} FileChange */
/** @typedef {{path: string, selected: boolean, edited: boolean, hasMistake: boolean}} Tab */

const STEPS = new Map([["ArrowRight", 1], ["ArrowLeft", -1]]);
const HEADINGS = {
  rules: "Rules", other: "Other files of the protocol", shared: "Shared with other protocols", services: "Services that it uses",
};
/** More tabs do not fit into the row, so a list shows them all. */
const TABS_WITHOUT_LIST_MAX = 3;

/** @param {Tab} tab */
const markOf = ({ edited, hasMistake }) => (hasMistake
  ? el("span", { class: "source-mistake", role: "img", "aria-label": "has an error" }, "✕")
  : edited && el("span", { class: "source-edited", role: "img", "aria-label": "edited" }, "●"));

/** The page's `createDropDowns` opens the lists.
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
  const fileList = el("div", { id: "source-files", class: "drop-menu", hidden: true });
  const fileMenu = el("div", { class: "drop drop-end" },
    el("button", { type: "button", class: "source-tool", "data-menu": fileList.id, "aria-expanded": "false", "aria-label": "Files" },
      el("span", { class: "wide-only" }, "Files"), icon("down")),
    fileList);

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
  const tabButton = (tab) => button(
    { role: "tab", "aria-selected": String(tab.selected), tabindex: tab.selected ? 0 : -1, "data-key": tab.path },
    () => select(tab.path), shownName(tab.path), markOf(tab));

  /** @param {string} heading @param {Tab[]} tabs */
  const fileSection = (heading, tabs) => tabs.length > 0 && el("section", {},
    el("div", { class: "over" }, heading),
    ...tabs.map((tab) => button({ class: "drop-item", "aria-current": tab.selected && "true", "data-key": `listed ${tab.path}` },
      () => select(tab.path), shownName(tab.path), markOf(tab))));

  /** @param {FileChange} change */
  function changeRow(change) {
    const place = `${shownName(change.path)}, line ${change.line}`;
    return el("div", { class: "source-change" },
      button({ class: "drop-item" }, () => goTo(change.path, change.line), place, el("code", {}, change.excerpt)),
      button({ class: "drop-item", "aria-label": `Restore ${place}` }, () => restore(change), "Restore"));
  }

  return {
    element: el("div", { class: "source-bar" }, tabList, fileMenu, menu, button({ class: "source-tool" }, search, "Search")),
    /** @param {Record<keyof typeof HEADINGS, Tab[]>} groups @param {FileChange[]} changes */
    draw({ rules, other, shared, services }, changes) {
      const tabs = [...rules, ...other, ...shared, ...services];
      fill(tabList, ...tabs.map(tabButton));
      fill(fileList, fileSection(HEADINGS.rules, rules), fileSection(HEADINGS.other, other),
        fileSection(HEADINGS.shared, shared), fileSection(HEADINGS.services, services));
      show(fileMenu, tabs.length > TABS_WITHOUT_LIST_MAX);
      fill(list, ...changes.map(changeRow));
      setText(label, changesLabel(changes));
      show(menu, changes.length > 0);
      const selectedTab = tabList.querySelector("[aria-selected=true]");
      selectedTab?.scrollIntoView({ block: "nearest", inline: "nearest" });
    },
  };
}
