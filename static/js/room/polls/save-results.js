// The button with which the host saves the results of all questions as a CSV file.
import { forSpreadsheet } from "../../text/spreadsheet.js";
import { button, el } from "../../ui/dom.js";
import { saveAs } from "../../ui/save-file.js";

/** @param {Pick<import("../types.js").PollParts, "place" | "socket">} parts */
export function createSaveResults({ place, socket }) {
  let asked = "";
  const root = el("p", { class: "small muted" },
    button({ class: "button button-small", "data-key": "results" },
      () => (asked = socket.command({ results: true })), "Save all results (.csv)"),
    " Every question and task of this class with its counts. No names.");

  /** Saves the file that this button has asked for, once. */
  function told() {
    const { results } = place.told;
    if (!results || results.id !== asked) return;
    asked = "";
    saveAs(results.file, forSpreadsheet(results.text), "text/csv");
  }

  return { root, told };
}
