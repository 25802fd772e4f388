// The button with which the host saves the results of all questions as a CSV file.
import { isOpen, isPlayed } from "../state.js";
import { forSpreadsheet } from "../../text/spreadsheet.js";
import { confirmThen } from "../../ui/confirm-dialog.js";
import { button, el, setText } from "../../ui/dom.js";
import { saveAs } from "../../ui/save-file.js";

const NO_SERVER = "The server does not answer. The results are saved when the connection is back.";
const NO_CLASS = "This page has left the class, so it cannot save the results.";

/** @type {import("../../ui/confirm-dialog.js").Asking} */
const SAVING_EARLY = {
  title: "Save the results while a question is open?",
  text: "The file marks the right answer and has only the votes so far. Do not open it where the class can see it.",
  act: "Save the results", stay: "Not yet",
};

/** @param {Pick<import("../types.js").PollParts, "place" | "socket">} parts */
export function createSaveResults({ place, socket }) {
  let asked = "";
  const problem = el("p", { class: "error", "aria-live": "assertive" });
  const root = el("div", {}, el("p", { class: "small muted" },
    button({ class: "button button-small", "data-key": "results" }, save, "Save all results (.csv)"),
    " Every question and task of this class with its counts. No names."), problem);

  /** The vote of a game has no answer before its reveal. */
  function save() {
    if (isOpen(place.state) && !isPlayed(place.state)) confirmThen(SAVING_EARLY, ask);
    else ask();
  }

  function ask() {
    asked = socket.command({ results: true });
    told();
  }

  /** Saves the file that this button has asked for, once, or says why it has not come. */
  function told() {
    const { results } = place.told;
    if (results?.id === asked) {
      asked = "";
      saveAs(results.file, forSpreadsheet(results.text), "text/csv");
    }
    const reason = place.over ? NO_CLASS : place.link === "open" ? "" : NO_SERVER;
    setText(problem, asked && reason);
  }

  return { root, told };
}
