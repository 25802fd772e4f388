// The share dialog's field for the title, and its way to the steps, which are written on the stage.
import { toldCount, withAccount } from "../panels/account/follow.js";
import { offerToKeep } from "../player/shared-run.js";
import { plural } from "../text/format.js";
import { lengthOf, plainLine, TITLE_MAX_CHARS } from "../text/link-notes.js";
import { button, byId, el, set, setText } from "../ui/dom.js";
import { receivedTitle } from "../watch/received-title.js";
import { watchLoaders } from "./watch-loader.js";

/** @param {import("./types.js").Shared} shared @param {(title: string) => void} onChange */
export function ownWords(shared, onChange) {
  const { stage, state } = shared;
  const problem = el("p", { class: "share-problem", role: "alert" });
  const input = el("input", { class: "field", id: "share-run-title", dir: "auto", autocomplete: "off" });
  const offer = leftOutWords(shared);
  // `maxlength` would count UTF-16 units, and cut a pasted text silently.
  input.addEventListener("input", () => {
    offer?.remove(); // the run now has words of its own
    const title = plainLine(input.value);
    const isTooLong = lengthOf(title) > TITLE_MAX_CHARS;
    setText(problem, isTooLong ? `Too long: only the first ${TITLE_MAX_CHARS} characters are shared.` : "");
    set(input, { "aria-invalid": isTooLong && "true" });
    onChange([...title].slice(0, TITLE_MAX_CHARS).join("").trimEnd());
  });
  suggestTitle(state);
  void withAccount(stage.store, state).then(suggestTitle);
  return [
    offer,
    el("label", { class: "share-label", for: "share-run-title" }, "Title"),
    input,
    problem,
    ...aboutSteps(shared),
  ];

  /** The reader's page gets the same title with the run, so the link needs only one that was typed.
   * @param {typeof state} told */
  function suggestTitle(told) {
    const suggested = state.hidesSituation || state.description.drawn ? "" : receivedTitle(told, toldCount(told));
    // The attribute does not replace what has been typed.
    set(input, { value: state.title || suggested, placeholder: suggested || "Add a title" });
  }
}

/** @param {import("./types.js").Shared} shared */
function leftOutWords({ stage, close }) {
  const offer = !stage.inRoom.code && offerToKeep(stage.shared.leftOut());
  if (!offer) return null;
  const keep = () => {
    stage.shared.keep();
    // The link on the clipboard and all tabs lack these words, so sharing begins again.
    byId("share-dialog").addEventListener("close", () => byId("share").click());
    close();
  };
  return el(
    "div",
    { class: "share-line share-keep" },
    el("p", { class: "small share-left-out" }, offer.sentence),
    button({ class: "button button-small" }, keep, offer.label),
  );
}

/** @param {import("./types.js").Shared} shared */
function aboutSteps({ stage, state: { notes }, close }) {
  const load = watchLoaders.get(stage.store);
  if (!load || byId("add-step").hidden) return [];
  const outdated = [...notes.keys()].filter(stage.shared.isOutdated).length;
  const said =
    notes.size > 0
      ? `The link has ${plural(notes.size, "step", "steps")}.`
      : "Tell this run in steps: each has your text, and the arrows and cells that you choose.";
  const start = () => {
    close();
    void load().then((watch) => (notes.size > 0 ? watch.editStep() : watch.addStep()));
  };
  return [
    el("h3", { class: "share-label share-steps-head" }, "Steps"),
    el("p", { class: "small muted" }, said),
    outdated > 0 && el("p", { class: "share-problem" }, `The run has changed since you wrote ${outdated} of them.`),
    button({ class: "button button-small share-steps" }, start, notes.size > 0 ? "Edit the steps" : "Add a step"),
  ];
}
