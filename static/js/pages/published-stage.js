// The page of a run in a published folder.
import { createDescribedForm } from "../own-protocol/parameter-form.js";
import { useLinkedRun } from "../published/linked-run.js";
import { createStage } from "../stage/create-stage.js";
import { addServerFeatures } from "../stage/server-features.js";
import { byId, el } from "../ui/dom.js";

/** After the first diagram, so that Python's download does not compete with the page's. */
const PYTHON_DELAY_MS = 500;

const python = useLinkedRun(byId("stage"), showProblems);
const stage = createStage();
createDescribedForm(stage, (scenario) => python.call("nearest", { scenario }));
addServerFeatures(stage);

let isPythonWanted = !(/** @type {any} */ (navigator).connection?.saveData);
stage.store.watch(["trace", "link"], ({ trace, link }) => {
  if (!(isPythonWanted && trace.done && link === "open")) return;
  isPythonWanted = false;
  setTimeout(python.startInBackground, PYTHON_DELAY_MS);
});

/** @param {string[]} problems */
function showProblems(problems) {
  const sentences = ` ${problems.join(" ")} You see the closest run that is possible.`;
  const dismiss = el("button", { class: "button button-small button-icon button-quiet", type: "button", "aria-label": "Dismiss" },
    /** @type {Element} */ (byId("setup-close").firstElementChild?.cloneNode(true)));
  const notice = el("div", { class: "notice notice-bad", role: "alert" },
    el("p", {}, el("strong", {}, "This link does not describe a run."), sentences), dismiss);
  dismiss.addEventListener("click", () => notice.remove());
  byId("notices").prepend(notice);
}
