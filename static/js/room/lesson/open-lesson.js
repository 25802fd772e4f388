// How a host opens a lesson in a room: from the address, by dropping or pasting it, or in a dialog.
import { withdrawFirst } from "../withdraw-first.js";
import { decodeSource } from "../../editor/source-link.js";
import { looksLikeLesson, markdownIn } from "../../lesson/link.js";
import { post, problemsOf, readLesson, tourMarkdown } from "../../lesson/load.js";
import { showInDialog } from "../../ui/dialog-message.js";
import { button, byId, el } from "../../ui/dom.js";
import { closeButton, openModal, showProblem } from "../../ui/modal.js";

/** @typedef {{name: string, title: string, steps: number}} ListedTour a step counts as one minute */

/** @returns {{title: string, tours: ListedTour[]}[]} */
const tracks = () => JSON.parse(byId("tracks").textContent ?? "[]");

/** @param {HTMLElement[]} buttons */
const choices = (buttons) => el("ul", { class: "lesson-choices" }, ...buttons.map((one) => el("li", {}, one)));

/** @param {import("../types.js").Parts} parts @param {string} fragment of the opened address */
export function createLessonOpener({ stage, place, socket }, fragment) {
  let inAddress = /[#&]teach=(\w+)/.exec(fragment)?.[1];
  /** @type {HTMLDialogElement | undefined} */
  let dialog;

  /** @param {string | Blob | Promise<string>} file */
  async function upload(file) {
    if (dialog?.open) showInDialog(dialog, "Opening the tour…", { bad: false });
    else if (!inAddress) stage.toast("Opening the tour…");
    try {
      const content = await file;
      const { warnings } = await readLesson(content);
      if (warnings.length > 0 && !await confirmWarnings(warnings)) return;
      const { key } = await post(`/room/${place.code}/lesson`, content, { "Parley-Seat": place.me?.token ?? "" });
      dialog?.close();
      // The lesson that is open already keeps its place.
      if (key === place.state?.lesson?.key) return;
      const hideOwnSteps = place.state?.own_steps ? [{ own_steps: "" }] : [];
      withdrawFirst({ place, socket }, [...hideOwnSteps, { lesson: key }], "open the tour");
    } catch (error) {
      showProblem("This tour cannot be opened", ...problemsOf(error).map(withLine));
    } finally {
      if (dialog) showInDialog(dialog, "");
    }
  }

  /** @param {Event} event @param {DataTransfer | null} data */
  function receive(event, data) {
    const inField = /** @type {Element} */ (event.target).closest?.("textarea, input[type=text], input[type=search]");
    const lesson = data && !inField && !place.over && lessonIn(data);
    if (!lesson) return;
    event.preventDefault(); // else the page would leave the room and open the lesson as a tour
    void upload(lesson);
  }
  const page = byId("stage").ownerDocument;
  page.addEventListener("drop", (event) => receive(event, event.dataTransfer), true);
  page.addEventListener("paste", (event) => receive(event, event.clipboardData), true);

  /** @param {string[]} titles of the open lesson's steps; none if no lesson is open */
  function openDialog(titles) {
    const chooser = el("input", { type: "file", accept: ".md,.markdown,.txt", "aria-label": "Tour file" });
    chooser.addEventListener("change", async () => {
      if (chooser.files?.[0]) await upload(chooser.files[0]);
      chooser.value = ""; // or the corrected file could not be chosen again
    });
    dialog = openModal({ "aria-label": "Tour", class: "dialog lesson-dialog", "data-once": true },
      el("div", { class: "dialog-head" }, el("h2", {}, "Tour"),
        closeButton("button-quiet")),
      titles.length > 0 && el("section", {}, el("h3", {}, "Go to a step"),
        choices(titles.map((title, index) =>
          commandButton(`${index + 1}. ${title}`, { step: index + 1 }, `go to step ${index + 1}`, "lesson-choice"))),
        el("p", { class: "room-buttons" }, commandButton("Results", { step: titles.length + 1 }, "show the results"),
          commandButton("Close the tour", { lesson: "" }, "close the tour"))),
      el("div", { class: "lesson-tracks" }, ...tracks().map(({ title, tours }) =>
        el("section", {}, el("h3", {}, title), choices(tours.map(tourButton))))),
      el("section", {}, el("h3", {}, "Your own tour"),
        el("p", { class: "muted" }, "Choose its Markdown file, or drop or paste the file or its link on this page."), chooser));
  }

  /** @param {ListedTour} tour */
  const tourButton = ({ name, title, steps }) => button({ class: "lesson-choice" }, () => upload(tourMarkdown(name)),
    el("span", {}, title), el("small", {}, `${steps} min`));

  /** @param {string} label @param {import("../../connection/reconnecting-socket.js").What} command
   * @param {string} action as `withdrawFirst` takes it */
  const commandButton = (label, command, action, look = "button button-small") => button({ class: look }, () => {
    dialog?.close();
    withdrawFirst({ place, socket }, [command], action);
  }, label);

  /** Does nothing until the host has a seat, and nothing a second time. */
  function openFromAddress() {
    if (!inAddress || !place.me) return;
    void upload(decodeSource(inAddress, "tour"));
    inAddress = undefined;
  }

  return { openDialog, openFromAddress };
}

/** @param {import("../../wire.js").LessonError} problem */
const withLine = ({ line, sentence }) => (line ? `Line ${line}: ${sentence}` : sentence);

/** Whether the host opens the lesson in spite of its warnings.
 * @param {import("../../wire.js").LessonError[]} warnings @returns {Promise<boolean>} */
const confirmWarnings = (warnings) => new Promise((resolve) => {
  const title = "Check this tour before the class sees it";
  const dialog = openModal({ role: "alertdialog", "aria-label": title },
    el("h2", {}, title), ...warnings.map((warning) => el("p", {}, withLine(warning))),
    el("p", { class: "room-buttons" }, button({ class: "button button-main" }, () => dialog.close(), "Cancel"),
      button({ class: "button" }, () => dialog.close("open"), "Open it anyway")));
  dialog.addEventListener("close", () => resolve(dialog.returnValue === "open"));
});

/** @param {DataTransfer} data */
function lessonIn(data) {
  const [file] = data.files;
  if (file) return /\.(md|markdown|txt)$/i.test(file.name) ? file : null;
  const text = data.getData("text/plain");
  return looksLikeLesson(text) ? text : text.includes("#lesson=") ? markdownIn(text) : null;
}
