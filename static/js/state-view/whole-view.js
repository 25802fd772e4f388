// The dialog that “…” opens: a state view with nothing folded away.
import { button, el } from "../ui/dom.js";
import { openModal } from "../ui/modal.js";
import { safeSvg } from "../ui/safe-svg.js";

/** Python writes fewer, but a visitor's code may send any picture. */
const CELLS_MAX = 40_000;

/** For screen readers. @param {string} description rows of tab-separated values, and notes, which have no tab */
function inWords(description) {
  if (description.split(/[\t\n]/, CELLS_MAX).length === CELLS_MAX) {
    throw new Error(`Its table must have fewer than ${CELLS_MAX} cells.`);
  }
  const lines = description.split("\n").map((line) => line.split("\t"));
  const rows = lines.filter((line) => line.length > 1).map(tableRow);
  const notes = lines.filter((line) => line.length === 1).map(([note]) => el("p", {}, note));
  return el("div", { class: "visually-hidden" }, el("table", { hidden: rows.length === 0 }, ...rows), ...notes);
}

/** @param {string[]} texts @param {number} row */
function tableRow(texts, row) {
  const scope = row === 0 ? "col" : "row";
  return el("tr", {}, ...texts.map((text, column) => (row && column ? el("td", {}, text) : el("th", { scope }, text))));
}

/** @param {string} question @param {(theme: string) => Promise<string>} load gives the text of an SVG file */
export async function openWholeView(question, load) {
  const body = el("div", { role: "group", "aria-label": "The whole view", tabindex: 0 }, "Drawing the whole view…");
  const dialog = openModal(
    { class: "dialog whole-view", "aria-label": question },
    body,
    button({ class: "button" }, () => dialog.close(), "Close"),
  );
  try {
    const picture = safeSvg(await load(getComputedStyle(dialog).colorScheme === "dark" ? "dark" : "light"));
    picture.setAttribute("aria-hidden", "true");
    body.replaceChildren(inWords(picture.querySelector("desc")?.textContent ?? ""), picture);
  } catch (error) {
    body.replaceChildren(
      el("p", { role: "alert" }, `The whole view cannot be shown. ${/** @type {Error} */ (error).message}`),
    );
  }
}
