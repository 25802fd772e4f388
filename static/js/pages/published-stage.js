// Runs before the stage's script in a published folder.
import { useLinkedRun } from "../published/linked-run.js";
import { byId, el } from "../ui/dom.js";

/** After the first diagram, so that Python's download does not compete with the page's. */
const PYTHON_DELAY_MS = 1_000;

const python = useLinkedRun(byId("stage"), showProblems);
const savesData = /** @type {any} */ (navigator).connection?.saveData;
const firstDiagram = new MutationObserver(() => {
  firstDiagram.disconnect();
  setTimeout(python.startInBackground, PYTHON_DELAY_MS);
});
if (!savesData) firstDiagram.observe(byId("loading"), { attributeFilter: ["hidden"] });

/** @param {string[]} problems */
function showProblems(problems) {
  const sentences = ` ${problems.join(" ")} You see the closest run that is possible.`;
  const dismiss = el(
    "button",
    {
      class: "button button-small button-icon button-quiet",
      type: "button",
      "data-dismiss": true,
      "aria-label": "Dismiss",
    },
    /** @type {Element} */ (byId("setup-close").firstElementChild?.cloneNode(true)),
  );
  byId("notices").prepend(
    el(
      "div",
      { class: "notice notice-bad", role: "alert" },
      el("p", {}, el("strong", {}, "This link does not describe a run."), sentences),
      dismiss,
    ),
  );
}
