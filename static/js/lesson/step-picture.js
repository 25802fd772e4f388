// Shows the close-up that a lesson's step declares, while the stage is at the step's moment.
import { sameRun } from "../text/live-text.js";
import { byId, set } from "../ui/dom.js";
import { loadSheet } from "../ui/style-sheet.js";

/** @typedef {{scenario: string, picture: import("../wire.js").CaptionStep}} Wanted */

/** @param {{store: import("../store.js").Store, diagram: Pick<import("../watch/types.js").Parts["diagram"],
 *   "update" | "turnForStep">}} stage
 * @returns {(scenario?: string | null, picture?: object) => void} takes the step's run and picture */
export function createStepPicture({ store, diagram }) {
  /** @type {Wanted | null} */
  let wanted = null;
  /** @type {Wanted["picture"] | null} */
  let shown = null;
  /** @type {typeof import("../watch/close-up.js").closeUpFor | undefined} */
  let closeUpFor;

  async function load() {
    const [module] = await Promise.all([
      import("../watch/close-up.js"),
      loadSheet(byId("watch-card").dataset.sheet ?? ""),
    ]);
    closeUpFor = module.closeUpFor;
    draw();
  }

  function draw() {
    const state = store.get();
    const { trace, scenario, count, playing } = state;
    const isThere = wanted && sameRun(wanted.scenario, scenario) && trace.header?.text === scenario && !playing;
    const picture = isThere && closeUpFor && wanted?.picture.count === count ? wanted.picture : null;
    if (picture === shown) return;
    shown = picture;
    // It has no number, because it is no step of “Explain step by step”.
    const story = picture ? [{ ...picture, number: 0 }] : [];
    const step = picture && { ...story[0], story, closeUp: closeUpFor?.(state, story, 0) ?? null };
    const { body } = byId("stage").ownerDocument;
    // On a phone, the page of a tour keeps its switch between the diagram and the state view.
    set(body, { "data-step-view": Boolean(step?.view) && !body.matches(".tour") });
    diagram.turnForStep?.(step?.picture === "map");
    diagram.update({ stepMessages: step && new Set(step.events.flatMap((seq) => trace.events[seq].message ?? [])) });
    store.set({ step });
  }

  store.watch(["trace", "scenario", "count", "playing"], () => queueMicrotask(draw));
  return (scenario, picture) => {
    wanted = scenario && picture ? /** @type {Wanted} */ ({ scenario, picture }) : null;
    if (wanted && !closeUpFor) void load();
    queueMicrotask(draw);
  };
}
