// An exercise: the student writes one handler, the sandbox checks it, and the stage shows the first failure.
import { createCodeField } from "../editor/code-field.js";
import { INDENT, fileWith, lineInField, linesInFile } from "../exercises/answer-file.js";
import { firstAnswer, keepDraft } from "../exercises/draft.js";
import { offerLinks, readLink, writeLink } from "../exercises/links.js";
import { isSolved, markSolved, rememberSolved } from "../exercises/progress.js";
import { showChecks, showVerdict, verdictOf } from "../exercises/results.js";
import { answerFileText, receiveAnswers } from "../exercises/saved-answer.js";
import { offerHints, showTask } from "../exercises/task.js";
import { showWholeProtocol } from "../exercises/whole-protocol.js";
import { openChosenFile } from "../import/file-chooser.js";
import { readSource } from "../own-protocol/editor-link.js";
import { createSandboxStage } from "../own-protocol/sandbox-stage.js";
import { JOB_SECONDS } from "../sandbox/limits.js";
import { mistakeOf } from "../sandbox/sandbox.js";
import { button, byId, inputById, setText, show } from "../ui/dom.js";
import { fileOffer } from "../ui/draft-list.js";
import { MAY_BE_DELETED } from "../ui/persistent-storage.js";
import { saveAs } from "../ui/save-file.js";

/** @typedef {import("../exercises/answer-file.js").Worksheet} Worksheet */
/** @typedef {import("../sandbox/sandbox.js").Mistake} Mistake */

/** How much of the printed output is kept. */
const PRINTED_MAX_CHARS = 10_000;

/** Null for a teacher's own exercise. @type {Worksheet | null} */
const builtIn = JSON.parse(byId("worksheet").textContent ?? "");
const link = readLink(location);
/** Set once the handler is on the page. @type {((mistake: Mistake) => void) | undefined} */
let onMistake;

// A run depends on the answer, which no link contains. So the address names only the exercise.
const { stage, sandbox, run } = createSandboxStage({
  address: () => writeLink(link), fragment: "",
  onMistake: (mistake) => mistake && onMistake?.(mistake),
  onOutput: (text) => showPrinted(byId("printed-text").textContent + text),
  onNewRun: () => showPrinted(""),
});

offerLinks(link, stage.toast);
markSolved(byId("exercise-menu"));
window.addEventListener("hashchange", () => [link.src, ""].includes(readLink(location).src) || location.reload());
if (builtIn) startExercise(builtIn, builtIn.name);
else openOwnExercise();

function openOwnExercise() {
  show(byId("loading"), true);
  showVerdict({ text: "Opening the coding exercise…" });
  sheetInLink().then((sheet) => startExercise(sheet, `own.${sheet.name}.${sheet.title}`)).catch((error) => {
    show(byId("loading"), false);
    showVerdict({ tone: "bad", headline: "This coding exercise cannot be opened", text: error.message });
    if (error.cause?.mayRetry) offerRetry(openOwnExercise);
  });
}

/** @param {() => void} act repeats what has failed */
function offerRetry(act) {
  const verdict = byId("verdict");
  verdict.append(button({ class: "button" }, () => {
    verdict.tabIndex = -1; // the button goes away
    verdict.focus();
    act();
  }, "Try again"));
}

/** Rejects with an Error whose message is for the reader. @returns {Promise<Worksheet>} */
async function sheetInLink() {
  const loaded = await sandbox.load(await readSource(link.src, null));
  if ("description" in loaded) return sandbox.call("worksheet", { slug: loaded.description.slug });
  const { line, sentence, mayRetry } = loaded.mistake;
  throw new Error(line ? `Line ${line}: ${sentence}` : sentence, { cause: { mayRetry } });
}

/** @param {Worksheet} sheet @param {string} key under which this browser remembers the answer */
function startExercise(sheet, key) {
  const firstScenario = `${sheet.name}/?${sheet.query}`;
  let checking = new AbortController();
  /** The answer that the sandbox has. */
  let submitted = "";
  const field = createCodeField(byId("answer"), {
    before: sheet.given, text: firstAnswer(key) || INDENT, label: "Your handler", onSubmit: () => check(),
    onChange: (answer) => {
      draft.save(answer);
      // A failure stays on the page, because the student reads it while correcting the handler.
      if (byId("verdict").dataset.tone !== "bad") reset("Your changes are not checked yet.");
    },
  });
  const draft = keepDraft(key, field, window);

  /** Ends a check that is still running. @param {string} text */
  function reset(text) {
    checking.abort();
    checking = new AbortController();
    field.showMistake(null);
    showChecks(sheet.checks, []);
    showVerdict({ text });
  }

  const submittedSource = () => ({ main: sheet.main, files: { [sheet.main]: fileWith(sheet, submitted) } });

  function runAnswer() {
    submitted = field.text();
    showPrinted("");
    return run(submittedSource(), firstScenario);
  }

  async function check(meanwhile = "Checking…") {
    reset(meanwhile);
    const { signal } = checking;
    /** @type {import("../exercises/results.js").Result[]} */
    const results = [];
    try {
      if (!await runAnswer() || signal.aborted) return;
      await sandbox.call("check", { slug: sheet.name, ...linesInFile(sheet, submitted) }, {
        signal, seconds: JOB_SECONDS,
        onLine: (result) => {
          results.push(result);
          showChecks(sheet.checks, results);
        },
      });
      if (!signal.aborted) finish(results);
    } catch (/** @type {any} */ error) {
      if (!signal.aborted) showMistake(mistakeOf(error));
    }
  }

  /** @param {import("../exercises/results.js").Result[]} results */
  function finish(results) {
    const failure = results.find(({ passed }) => !passed);
    if (failure) showFailingRun(failure.scenario);
    else rememberSolved(key);
    markSolved(byId("exercise-menu"));
    field.showMistake(null);
    showVerdict(verdictOf(results));
    const saveButton = button({ class: "button button-small" }, () => byId("save-answer").click(), "Save as a file");
    if (!failure) byId("verdict").append(fileOffer(MAY_BE_DELETED, saveButton));
    byId("answer").scrollIntoView({ block: "nearest" });
  }

  /** Python would take over the steps that this run shares with the shown one, and these would print nothing.
   * Loading the answer again makes Python forget the shown run. @param {string} scenario */
  function showFailingRun(scenario) {
    void sandbox.load(submittedSource());
    stage.open(scenario);
  }

  /** @param {Mistake} mistake */
  function showMistake({ sentence: original, file, line, mayRetry }) {
    // Python's syntax errors may name a second line of the file.
    const sentence = original.replace(/\b(on|at) line (\d+)/, (_, word, other) => `${word} line ${lineInField(sheet, submitted, Number(other)) || other}`);
    const inFile = file === sheet.main;
    const shown = inFile ? lineInField(sheet, submitted, line) : 0;
    if (shown && field.text() === submitted) field.showMistake({ sentence, line: shown });
    const elsewhere = inFile ? `Your handler causes an error in line ${line} of the whole protocol` : "The check could not finish";
    showVerdict({ tone: "bad", headline: shown ? `Error in line ${shown}` : elsewhere, text: sentence });
    if (mayRetry) offerRetry(check);
  }

  onMistake = showMistake;
  showTask(sheet);
  offerHints(link.hints ? sheet.hints : []);
  reset("Write your Python below the grey lines, then check it.");
  offerAnswerFiles(sheet, key, field, draft);
  show(byId("exercise-actions"), true);
  byId("check").addEventListener("click", () => check());
  byId("whole-protocol").addEventListener("click", () => showWholeProtocol(sheet, field.text(), link.hints));
  byId("code-or-run").addEventListener("click", toggleCodeAndRun);
  if (matchMedia("(pointer: fine)").matches) field.focus(); // a phone's keyboard would cover the task
  // The answer or the exercise may have changed since it passed, so no verdict is stored.
  if (isSolved(key) && field.text().trim()) void check("You have solved this coding exercise. Checking your saved answer again…");
  else void runAnswer().then((loaded) => loaded && prepareChecks(sheet));
}

/** @param {Worksheet} sheet @param {string} key @param {ReturnType<typeof createCodeField>} field
 * @param {ReturnType<typeof keepDraft>} draft */
function offerAnswerFiles({ name, title, given }, key, field, draft) {
  const [save, open] = [byId("save-answer"), byId("open-answer")];
  save.addEventListener("click", () => saveAs(`${name.replaceAll("-", "_")}_answer.py`,
    answerFileText({ key, title, hints: link.hints, answer: field.text() }, given), "text/x-python"));
  openChosenFile(open, inputById("answer-file"), location);
  for (const item of [save, open]) show(item, true);
  // The code field would insert the whole file where it was dropped.
  byId("answer").addEventListener("drop", async (event) => {
    const files = [...event.dataTransfer?.files ?? []];
    if (!files.some((file) => /answer/i.test(file.name))) return;
    event.preventDefault();
    event.stopPropagation();
    await (await import("../import/open.js")).openImported(files, [], location);
  }, { capture: true });
  receiveAnswers(key, (answer) => {
    const replaces = !["", answer.trim()].includes(field.text().trim());
    const keepsBoth = draft.switchTo(answer);
    if (!keepsBoth) field.setText(answer);
    const wayBack = keepsBoth ? "“Show that answer”" : "Ctrl+Z in the code";
    stage.toast("Opened the saved answer.", { hint: replaces ? `${wayBack} brings back the answer from before.` : "" });
  });
}

/** Starts the worker for checks while the student reads the task. If that fails, the first check
 * tries again and reports why. @param {Worksheet} sheet */
function prepareChecks({ name }) {
  sandbox.call("nearest", { scenario: `${name}/` }, { signal: new AbortController().signal }).catch(() => undefined);
}

/** @param {string} text */
function showPrinted(text) {
  byId("printed-text").textContent = text.slice(-PRINTED_MAX_CHARS);
  const appears = text !== "" && byId("printed").hidden;
  show(byId("printed"), text !== "");
  if (appears) byId("answer").scrollIntoView({ block: "nearest" }); // the output takes some of its room
}

function toggleCodeAndRun() {
  const { dataset } = byId("exercise");
  setText(byId("code-or-run"), `Show the ${dataset.shows}`);
  dataset.shows = dataset.shows === "code" ? "run" : "code";
}
