// Leaves on the stage only what a step needs. “All controls” brings back the rest.
import { createFlags } from "../lesson/marks.js";
import { answersQuiet, hidesQuiet, viewOfStep } from "../lesson/step-look.js";
import { createStepPicture } from "../lesson/step-picture.js";
import { ALL_FOLDS } from "../run/folds.js";
import { realNodes } from "../run/twins.js";
import { byId, set } from "../ui/dom.js";
import { actionsOfTask, beginsWithView, gapsOfTask, introduced, situationKnowing, unneededNodes } from "./needs.js";

/** The faults that have a control in the diagram, by their actions. All others need a selection. */
const IN_DIAGRAM = new Map([
  ["drop", "drop"],
  ["cut", "partition"],
  ["traitor", "traitor"],
  ["twin", "twin"],
]);

/** On a phone, the open dock shows the state view in the diagram's place. @param {boolean} open */
function openDock(open) {
  const toggle = byId("view-toggle");
  if (toggle.matches('[data-views="below"] *') && toggle.getAttribute("aria-expanded") !== String(open)) toggle.click();
}

/** @param {import("../stage/create-stage.js").Stage} stage @param {import("../wire.js").LessonStep[]} steps
 * @param {() => void} redraw */
export function createLook({ store, diagram }, steps, redraw) {
  const { body } = byId("diagram").ownerDocument;
  const offerGaps = createFlags("data-offered", ["data-left"], [byId("diagram")]);
  const hideViolations = createFlags("data-unintroduced", ["data-violation"], [byId("diagram")]);
  const disableHeads = createFlags("disabled", ["data-id"], [byId("diagram")]);
  // There, a head would show what another node sees than the step's.
  const disableSeeingHeads = createFlags("disabled", ["data-id"], [byId("sees")]);
  const actions = steps.map(({ task }) => task && actionsOfTask(task));
  const showPicture = createStepPicture({ store, diagram });
  let mayHideQuiet = false;

  /** The step's first run decides this, which then stays while the reader changes the run. @param {number} number */
  function begin(number) {
    const step = steps[number - 1];
    const {
      description,
      trace: { events },
      story,
    } = store.get();
    const clocks = /** @type {import("../store.js").State["clocks"]} */ (step.clocks || "none");
    store.set({ stepView: viewOfStep(step, description.views, events), clocks, textbookClocks: !step.clocks });
    // The text of a step may point at any tick, so the step decides what is left out.
    store.set({ unfolded: new Set([ALL_FOLDS]) });
    openDock(!step.picture && beginsWithView(step, description.views));
    mayHideQuiet = hidesQuiet(step, events, story.messages);
  }

  /** @param {number} number @param {import("./attempt.js").Attempt} attempt */
  function draw(number, { done }) {
    const { question, task, quiet, moment, picture } = steps[number - 1];
    const { description, trace, story } = store.get();
    const [needed, showsAll] = [actions[number - 1], body.hasAttribute("data-all-controls")];
    const predicting = question !== null && !done;
    const known = introduced(description.properties, steps.slice(0, number));
    const hidden = story.violations.filter(({ property }) => !known.includes(property));
    set(body, { "data-predicting": predicting, "data-task": task !== null });
    store.set({
      hidesSituation: predicting,
      hidesTwins: needed !== null && !needed.includes("twin"),
      hidesLies: needed !== null && !needed.includes("traitor"),
      stepSituation: (run, count) => situationKnowing(known, run, count),
      taskActions: showsAll ? null : needed,
    });
    diagram.update({
      controls: !predicting,
      faults: showsAll ? null : (needed ?? []).flatMap((kind) => IN_DIAGRAM.get(kind) ?? []),
      hideQuiet: !picture && mayHideQuiet && (quiet === "hide" || !answersQuiet(story)),
    });
    showPicture(showsAll ? null : moment.scenario, picture);
    const nodes = realNodes(trace.header).map(({ id }) => id);
    offerGaps(task && !done ? gapsOfTask(task, nodes) : []);
    disableHeads(showsAll ? [] : unneededNodes(steps[number - 1], nodes));
    disableSeeingHeads(moment.sees && !showsAll ? nodes : []);
    hideViolations(hidden.map(({ seq }) => String(seq)));
  }

  /** Scrolls to the message's arrow, if the run on the stage shows one. @param {string} name */
  function showMessage(name) {
    const { story, count, spoilers } = store.get();
    const message = story.byName.get(name);
    if (!message || (message.sent >= count && !spoilers)) return;
    openDock(false);
    diagram.showEvent(message.sent);
    diagram.showLifeline(message.sent);
  }

  // In a tour, this button shows the word “Diagram” while the view is open.
  set(byId("view-toggle"), { "aria-label": "State view instead of the diagram" });
  byId("all-controls").addEventListener("click", () => {
    set(byId("all-controls"), { "aria-pressed": String(body.toggleAttribute("data-all-controls")) });
    redraw();
  });
  return { begin, draw, showMessage };
}
