// A field for a lesson's Markdown, with buttons to check, try, download and share the lesson.
import { ownLessonPath } from "../lesson/link.js";
import { problemsOf, readLesson, solveTask } from "../lesson/load.js";
import { fileName } from "../lesson/markdown.js";
import { plural } from "../text/format.js";
import { copyText } from "../ui/clipboard.js";
import { button, el, fill, show } from "../ui/dom.js";
import { createDraftList, fileOffer } from "../ui/draft-list.js";
import { linkCopied, reachWarning } from "../ui/link-reach.js";
import { MAY_BE_DELETED } from "../ui/persistent-storage.js";
import { publicLink } from "../ui/public-link.js";
import { saveAs } from "../ui/save-file.js";
import { addressOfPath, siteOrigin } from "../ui/site.js";

/** @typedef {import("../wire.js").LessonError} LessonError */
/** @typedef {(text: string, file: import("../wire.js").LessonFile) => Promise<void>} Act */

const EXAMPLE = [
  "# Title of the tour",
  "## A step with a question",
  "The first [link to a run](LINK) is shown. A link such as [General B](#b) marks the node with the id b.",
  "[What does B do at dawn?](#e=16) This link plays on to event 16 after the answer.",
  "- [x] B attacks\n  > The x marks the right option. A line with > is the reply to an option.\n- [ ] B holds",
  "<!-- A comment is a note for the teacher. -->",
  "## A step with a task",
  "[Leave one general alone.](#goal=agreement&with=drop.1) The reader must break the property agreement with one drop.",
  "> A line with > below a task is a hint.",
].join("\n\n");

/** @param {import("./draft.js").Keeping} keeping @param {Document} page */
export function createLessonEditor({ drafts, note: whileSaved, changed, open }, page) {
  const field = el("textarea",
    { class: "field", "aria-label": "The tour in Markdown", spellcheck: "false", placeholder: EXAMPLE }, drafts.shown());
  const note = el("span", {}, whileSaved);
  const status = el("div", { role: "status" }, note);
  field.addEventListener("input", () => {
    drafts.save(field.value);
    changed?.(field.value);
    if (!status.querySelector("li")) fill(status, note); // mistakes stay while they are corrected
    status.querySelector(":scope > button")?.remove(); // the changed text may have other warnings
  });
  drafts.watch(() => {
    show(note, drafts.isSaved());
    if (field.value !== drafts.shown().replace(/\r\n?/g, "\n")) field.value = drafts.shown();
  });

  /** @param {string} draft */
  function switchTo(draft) {
    if (!drafts.switchTo(draft)) return;
    changed?.(draft);
    fill(status, note);
    field.focus(); // the draft's row goes away
  }

  /** @param {number} line from 1 */
  function goToLine(line) {
    const start = field.value.split("\n").slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
    field.setSelectionRange(start, start); // focusing scrolls to a caret, but not to a selection
    field.focus();
    field.setSelectionRange(start, start + field.value.slice(start).search(/$/m));
  }

  /** @param {LessonError[]} problems @param {string} [style] */
  const problemList = (problems, style = "") => el("ul", { class: style }, ...problems.map(({ line, sentence }) => el("li", {},
    line > 0 && button({ class: "button button-small" }, () => goToLine(line), `Line ${line}`), ` ${sentence}`)));

  /** @param {LessonError[]} problems */
  const showProblems = (problems) => fill(status, problemList(problems, "error"));

  /** @param {LessonError[]} warnings */
  const warningParts = (warnings) => (warnings.length === 0 ? []
    : [el("p", {}, el("b", {}, `${plural(warnings.length, "warning")}:`)), problemList(warnings)]);

  /** A button that acts only on a lesson that the server can read.
   * @param {string} label @param {Act} act */
  const action = (label, act, style = "button") => button({ class: style }, () => {
    const text = field.value;
    fill(status, "Checking…");
    readLesson(text).then((file) => act(text, file)).catch((error) => showProblems(problemsOf(error)));
  }, label);

  /** Shows the lesson's warnings first, and then acts only if the teacher presses a second button.
   * @param {string} label @param {Act} act @returns {Act} */
  const afterWarnings = (label, act) => async (text, file) => {
    if (file.warnings.length === 0) await act(text, file);
    else fill(status, ...warningParts(file.warnings), action(label, act));
  };

  const check = action("Check", async (_, { lesson: { steps }, warnings }) => {
    /** @type {LessonError[]} */
    const problems = [];
    for (const { task, line } of steps) {
      if (task) await solveTask(task).catch(({ message }) => problems.push({ line, sentence: message }));
    }
    const verdict = warnings.length === 0 && `No mistakes in ${plural(steps.length, "step")}.`;
    fill(status, problems.length > 0 ? problemList(problems, "error") : verdict, ...warningParts(warnings));
  });
  const tryOut = action("Try the tour", afterWarnings("Try it anyway", async (text) => {
    fill(status, note);
    page.location.assign(addressOfPath(await ownLessonPath(text)));
  }), "button button-main");
  const copy = action("Copy the link for students", afterWarnings("Copy the link anyway", async (_, file) => {
    const link = publicLink(siteOrigin(page.location) + await ownLessonPath(file.markdown));
    fill(status, `${await copyText(link) ? linkCopied(link) : `Copy this link. ${reachWarning(link, "It")}`} It has no teacher’s notes. `,
      el("input", { class: "field", readonly: true, value: link, "aria-label": "Link for students" }));
    status.querySelector("input")?.select();
  }));
  const download = button({ class: "button" }, () => saveAs(fileName(field.value), field.value, "text/markdown"), "Download");
  const offer = fileOffer(`${MAY_BE_DELETED} Press “Download” to keep your tour.`);
  const root = el("div", { class: "lesson-editor" }, field, createDraftList(drafts, { open: open ?? switchTo, isExpanded: true }),
    el("div", { class: "lesson-actions" }, tryOut, check, download, copy), status, offer,
    el("details", {}, el("summary", {}, "How to write questions and tasks"), el("pre", {}, EXAMPLE)));
  return { root, goToLine, showProblems };
}
