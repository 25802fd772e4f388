// The list on the page Teach of the results that have outlived their classes.
import { deleteKeptResults, fetchKeptTable, listKeptResults } from "./kept-results.js";
import { forSpreadsheet } from "../text/spreadsheet.js";
import { confirmThen } from "../ui/confirm-dialog.js";
import { button, byId, el, fill, setText, show } from "../ui/dom.js";
import { saveAs } from "../ui/save-file.js";

/** @typedef {import("./kept-results.js").KeptResults} KeptResults */

/** @type {import("../ui/confirm-dialog.js").Asking} */
const DELETING = {
  title: "Delete this class?",
  text: "The results of its questions and tasks are deleted for all its teachers and cannot be restored.",
  act: "Delete the class",
  stay: "Keep the results",
};

/** @param {number} seconds @param {"short"} [timeStyle] */
const dateText = (seconds, timeStyle) =>
  new Date(seconds * 1000).toLocaleString("en-GB", { dateStyle: "medium", timeStyle });

/** @param {KeptResults} results */
function row(results) {
  const { code, title, created, until, creator } = results;
  const name = `Class ${code.slice(0, 4)} ${code.slice(4)}`;
  const problem = el("p", { class: "error", "aria-live": "assertive" });
  let isBusy = false;

  /** @param {() => Promise<void>} action */
  async function attempt(action) {
    if (isBusy) return;
    isBusy = true;
    setText(problem, "");
    await action().catch(({ message }) => setText(problem, message));
    isBusy = false;
  }

  async function save() {
    const { file, text } = await fetchKeptTable(results);
    saveAs(file, forSpreadsheet(text), "text/csv");
  }

  async function remove() {
    await deleteKeptResults(results);
    fill(root, el("p", {}, `${name}: the results are deleted.`));
    root.focus();
  }

  const about = { "aria-describedby": `class-${code}` };
  const root = el(
    "li",
    { id: `results-${code}`, tabindex: -1 },
    el(
      "div",
      { class: "teach-result-about", id: `class-${code}` },
      el("b", {}, `${name}, ${dateText(created, "short")}`),
      el("p", { dir: "auto" }, title),
      el("p", { class: "small muted" }, `Kept until ${dateText(until)}`),
    ),
    button({ class: "button", ...about }, () => attempt(save), "Save all results (.csv)"),
    creator &&
      button(
        { class: "button", "aria-haspopup": "dialog", ...about },
        () => confirmThen(DELETING, () => attempt(remove)),
        "Delete the class…",
      ),
    problem,
  );
  return root;
}

/** Shows the list if there are results, and goes to the class that the fragment names. @param {string} fragment */
export async function showKeptResults(fragment) {
  const list = byId("results-list");
  try {
    fill(list, ...(await listKeptResults()).map(row));
  } catch (problem) {
    fill(
      list,
      el("li", { class: "error" }, `The results could not be listed. ${/** @type {Error} */ (problem).message}`),
    );
  }
  show(byId("results"), list.childElementCount > 0);
  [...list.querySelectorAll("li")].find(({ id }) => `#${id}` === fragment)?.focus();
}
