// The page on which a teacher starts a class: with a tour, the traitor game or a free demonstration.
import { listenForImports } from "../import/drop-and-paste.js";
import { openChosenFile } from "../import/file-chooser.js";
import { tourMarkdown } from "../lesson/load.js";
import { keepTraitorCount, linkToHostedRoom } from "../room/hosted-room.js";
import { showKeptResults } from "../room/kept-results-list.js";
import { startClass } from "../room/lesson/start-class.js";
import { startClassAt } from "../room/start-class.js";
import { copyText } from "../ui/clipboard.js";
import { byId, inputById, setText } from "../ui/dom.js";
import { lacks } from "../ui/site.js";

/** @typedef {(option: HTMLOptionElement, say: import("../ui/toast.js").Toast) => Promise<void>} Start */

/** @type {Record<string, Start>} by the id of the form */
const STARTS = {
  "start-tour": async ({ value, dataset }, say) =>
    startClass(await tourMarkdown(value), dataset.scenario ?? "", location.origin, say),
  "start-game": ({ value, dataset }, say) => {
    keepTraitorCount(Number(dataset.traitors));
    return startClassAt({ scenario: value, count: 0, game: true }, location.origin, say);
  },
  "start-demonstration": ({ value }, say) => startClassAt({ scenario: value, count: 0 }, location.origin, say),
};

/** The forms whose class is being opened. A double click must not open two classes. */
const starting = new Set();

/** @param {HTMLFormElement} form */
async function start(form) {
  if (starting.has(form)) return;
  const error = /** @type {HTMLElement} */ (form.querySelector(".error"));
  const [option] = /** @type {HTMLSelectElement} */ (form.querySelector("select")).selectedOptions;
  setText(error, "");
  starting.add(form);
  try {
    await STARTS[form.id](option, (sentence, { hint = "" } = {}) => setText(error, `${sentence} ${hint}`));
  } catch (problem) {
    setText(error, /** @type {Error} */ (problem).message);
  }
  starting.delete(form);
}

async function copyCommand() {
  const copied = await copyText(byId("command").textContent ?? "");
  if (!copied) getSelection()?.selectAllChildren(byId("command"));
  setText(byId("copy-label"), copied ? "Copied" : "Selected");
}

listenForImports(document);
document.getElementById("copy-command")?.addEventListener("click", copyCommand);
for (const form of document.querySelectorAll("form")) {
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    void start(form);
  });
}
if (!lacks("server")) {
  openChosenFile(byId("open-own"), inputById("own-file"), location);
  void linkToHostedRoom(byId("open-class"));
  void showKeptResults(location.hash);
}
