// The big sentence under the drawing.
import { shownVerdict } from "./verdicts.js";

/** `action` is the label of the button beside it, and `line` the line of the text to which it goes.
 * @typedef {{tone?: string, title?: string, sentence: string, second: string, action?: string, line?: number}}
 *   Situation */

/** @param {import("./types.js").Verdict[]} verdicts */
const titlesOf = (verdicts) =>
  verdicts.map(({ title, outcome }) => `${title}${outcome === "no times" ? " without times" : ""}.`).join(" ");

/** A doubt comes before the verdict, until a question is chosen.
 * @param {import("./types.js").Answer} answer @param {import("./verdicts.js").Choice} choice
 * @param {boolean} hasInventedTimes whether the times are those of “Add times” @returns {Situation} */
export function situationOf(answer, choice, hasInventedTimes) {
  const second = "Your text is kept. The answers return when it can be checked.";
  if ("failure" in answer) {
    return { tone: "warn", title: "Not checked", sentence: answer.failure, second, action: "Try again" };
  }
  if ("mistake" in answer) {
    const { line, sentence } = answer.mistake;
    return { tone: "bad", title: `Line ${line}`, sentence, second, action: `Go to line ${line}`, line };
  }
  const verdict = shownVerdict(answer.verdicts, choice);
  if (!verdict) {
    return {
      sentence: "Drag along a client’s line to add an operation.",
      second: "Or type or paste a history, or open an example.",
    };
  }
  if (answer.doubts.length && !choice.model) {
    const { line, sentence } = answer.doubts[0];
    const asWritten = `As it is written: ${titlesOf([verdict])}`;
    return {
      tone: "warn",
      title: `Check line ${line}`,
      sentence,
      second: asWritten,
      action: `Go to line ${line}`,
      line,
    };
  }
  const titled = (/** @type {import("./types.js").Verdict} */ one) =>
    hasInventedTimes && one.model === "linearizable"
      ? { ...one, title: `${one.title}${one.condition && ","} with these invented times` }
      : one;
  const canAddTimes = answer.history.operations.every(({ start }) => start === null);
  return {
    tone: verdict.outcome === "yes" ? undefined : "warn",
    title: titled(verdict).title,
    sentence: verdict.sentence,
    second: titlesOf(answer.verdicts.filter((one) => one !== verdict).map(titled)),
    ...(canAddTimes && { action: "Add times" }),
  };
}
