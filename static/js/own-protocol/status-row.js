// The row below the source: the error, or what the edit did to the run; and above it the
// warnings and what the code prints. While the code is hidden, a notice over the diagram has the error.
import { shownName } from "../editor/package-files.js";
import { plural } from "../text/format.js";
import { button, byId, el, fill, icon, set, show } from "../ui/dom.js";
import { drawWarnings, withCode } from "./warning-list.js";

const OUTPUT_SHOWN_MAX_CHARS = 20_000;

/** @param {(file: string, line: number) => void} goTo @param {() => void} tryAgain runs the same code again */
export function createStatusRow(goTo, tryAgain) {
  const [row, notice] = [byId("source-status"), byId("code-mistake")];
  let output = "";

  /** @param {"waiting" | "holds" | "broken"} state @param {import("../ui/dom.js").Child[]} content */
  function draw(state, ...content) {
    set(row, { "data-state": state });
    fill(row, icon(state), el("p", {}, ...content));
    show(notice, state === "broken");
  }

  /** @param {import("../sandbox/sandbox.js").Mistake} mistake */
  const place = ({ file, line }) =>
    file && button({ class: "source-place" }, () => goTo(file, line), `${shownName(file)}${line ? `, line ${line}` : ""}:`);

  /** The button goes away, so another element takes the focus. @param {HTMLElement} focused */
  const retryButton = (focused) => button({ class: "button button-small" }, () => {
    set(focused, { tabindex: -1 });
    focused.focus();
    tryAgain();
  }, "Try again");

  /** @param {string} text */
  function showOutput(text) {
    output = text.slice(-OUTPUT_SHOWN_MAX_CHARS);
    byId("output-text").textContent = output;
    show(byId("output"), output !== "");
  }

  return {
    waiting: (/** @type {string} */ sentence) => draw("waiting", sentence),
    /** @param {import("../sandbox/sandbox.js").Mistake} mistake */
    mistake: (mistake) => {
      draw("broken", place(mistake), " ", ...withCode(mistake.sentence));
      if (mistake.mayRetry) row.append(retryButton(row));
      const heading = mistake.file && !mistake.mayRetry && el("strong", {}, "The protocol’s code has an error. ");
      fill(notice, el("p", { tabindex: 0 }, heading, place(mistake), " ", ...withCode(mistake.sentence)),
        mistake.mayRetry && retryButton(byId("diagram")));
    },
    /** @param {import("../sandbox/sandbox.js").Mistake[]} warnings */
    warnings: (warnings) => drawWarnings(byId("warnings"), warnings.map((one) => [place(one), " ", ...withCode(one.sentence)])),
    /** @param {import("../store.js").State} state */
    noErrors: (state) => draw("holds", el("strong", {}, "No errors "), el("span", { class: "muted" }, effectOfEdit(state))),
    print: (/** @type {string} */ text) => showOutput(output + text),
    clearOutput: () => showOutput(""),
  };
}

/** @param {import("../store.js").State} state */
function effectOfEdit({ whatif: { other, past, result }, trace }) {
  if (other !== null || !result) return "The code runs only in your browser.";
  if (!result.divergence) return effectOnProperties(trace, past?.trace ?? trace, result.properties);
  const [known, unused] = [past?.trace, trace].map((run) =>
    new Set(run?.report?.ineffective.map((/** @type {{text: string}} */ one) => one.text)));
  const sentences = trace.header?.do.filter(({ text }) => unused.has(text) && !known.has(text)).map(({ sentence }) => sentence) ?? [];
  const note = sentences.length > 0 ? ` It leaves ${plural(sentences.length, "change")} without effect: ${sentences.join(" ")}` : "";
  return `The edit changes this run from tick ${result.divergence.at}.${note}`;
}

/** For two runs with the same steps.
 * @param {import("../types.js").Trace} now @param {import("../types.js").Trace} before
 * @param {{title: string, value: string, was: string}[]} verdicts those that differ at the end */
function effectOnProperties(now, before, verdicts) {
  if (verdicts.length > 0) {
    const [{ title, value, was }] = verdicts;
    return `The edit changes the verdict on “${title}” from “${was}” to “${value}”.`;
  }
  const old = new Map(before.report?.properties.map((one) => [one.name, one]));
  for (const { name, title, sentence, reason, at } of now.report?.properties ?? []) {
    const was = old.get(name);
    if (!was) return `The edit adds the property “${title}”.`;
    if (was.at !== at) return `The edit changes the tick of the verdict on “${title}”.`;
    if (was.title !== title || was.sentence !== sentence || was.reason !== reason) return `The edit changes the wording of “${title}”.`;
    old.delete(name);
  }
  const [removed] = old.values();
  return removed ? `The edit removes the property “${removed.title}”.` : "The edit does not change this run’s steps or verdicts.";
}
