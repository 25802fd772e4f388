// The notice that names the faults and requests which other parameters have left out or left without
// effect. Without it, such a run would look repaired. Python decides both: see the run's header and report.
import { goesOn, sameSettings } from "../player/live.js";
import { interventionsOf } from "../text/run-names.js";
import { button, byId, el, fill, icon, show } from "../ui/dom.js";

/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {{text: string, sentence: string}} Intervention */
/**
 * @typedef {object} ParameterChange
 * @property {string} text the run with the new parameters
 * @property {Intervention[]} leftOut
 * @property {Set<string>} effective the texts of those that had an effect before
 */

/** Of each kind; the others are counted. */
const SENTENCES_MAX = 5;

/** @param {Trace} trace @returns {Intervention[]} */
const withoutEffect = (trace) => trace.report?.ineffective ?? [];

/** @param {Trace} trace before the change @param {string} text
 * @param {ParameterChange | null} earlier one whose notice is still shown @returns {ParameterChange} */
function parameterChange(trace, text, earlier) {
  const all = trace.header?.do ?? [];
  const kept = new Set(interventionsOf(text));
  const idle = new Set(withoutEffect(trace).map((one) => one.text));
  return {
    text,
    leftOut: [...(earlier?.leftOut ?? []), ...all].filter((one) => !kept.has(one.text)),
    effective: new Set(all.map((one) => one.text).filter((one) => !idle.has(one) || earlier?.effective.has(one))),
  };
}

/** Empty if all faults and requests still apply. @param {ParameterChange} change @param {Trace} trace after it */
function lostChangesText({ leftOut, effective }, trace) {
  const idle = withoutEffect(trace).filter(({ text }) => effective.has(text));
  const lists = [
    named("Left out", leftOut),
    named(goesOn(trace) ? "Kept, but without effect so far" : "Kept, but without effect", idle),
  ];
  return lists.filter(Boolean).join(" ");
}

/** @param {string} heading @param {Intervention[]} interventions */
function named(heading, interventions) {
  if (interventions.length === 0) return "";
  const sentences = interventions.slice(0, SENTENCES_MAX).map(({ sentence }) => sentence);
  const more = interventions.length - sentences.length;
  return `${heading}: ${sentences.join("; ")}${more > 0 ? `; and ${more} more` : ""}.`;
}

/** @param {import("../store.js").Store} store
 * @returns {(text: string) => void} to be called before the run with the new parameters is opened */
export function createLostChangesNotice(store) {
  const notice = byId("lost-changes");
  /** @type {ParameterChange | null} */
  let awaited = null;
  /** @type {ParameterChange | null} */
  let shown = null;
  let said = "";
  const dismiss = button(
    { class: "button button-small button-icon button-quiet", "aria-label": "Dismiss" },
    () => {
      shown = null;
      draw(store.get());
    },
    icon("close"),
  );

  /** @param {import("../store.js").State} state */
  function draw({ trace }) {
    const run = trace.header?.text ?? "";
    if (awaited && sameSettings(run, awaited.text)) [shown, awaited] = [{ ...awaited, text: run }, null];
    if (shown && run !== shown.text) shown = null;
    // The next report tells what has an effect; until then the notice stays as it is.
    if (shown && !trace.report) return;
    const text = shown ? lostChangesText(shown, trace) : "";
    if (text === said) return;
    said = text;
    show(notice, text !== "");
    const heading = el("strong", {}, "Not all faults and requests apply with the new parameters. ");
    fill(notice, text && el("p", {}, heading, text), text && dismiss);
  }

  store.watch(["trace"], draw);
  return (text) => {
    awaited = parameterChange(store.get().trace, text, shown);
  };
}
