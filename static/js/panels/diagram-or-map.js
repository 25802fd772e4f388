/**
 * Shows a run as a sequence diagram or as a map. To the rest of the page the two are one thing
 * with the functions of the diagram.
 *
 * @typedef {import("../diagram/layout/view.js").View} View
 * @typedef {import("../types.js").Selection} Selection
 */

import { createDiagram } from "../diagram/diagram.js";
import { blankView } from "../diagram/layout/view.js";
import { realNodes } from "../run/twins.js";
import { byId, recallInTab, rememberInTab, set } from "../ui/dom.js";
import { loadSheet, withToolStyles } from "../ui/style-sheet.js";

/** A laptop has room for so many lifelines. A run with more nodes opens on the map. */
const MOST_LIFELINES = 12;
const MINIMAP_KEY = "parley.minimap";

/** @param {import("../diagram/diagram.js").Callbacks & import("../map/map.js").Callbacks} callbacks */
export function createDiagramAndMap(callbacks) {
  const roots = { diagram: byId("diagram"), map: byId("map") };
  const diagram = createDiagram(roots.diagram, callbacks);
  const buttons = { diagram: byId("view-diagram"), map: byId("view-map") };
  const known = blankView();
  /** @type {ReturnType<typeof import("../diagram/draw/minimap.js").createMinimap> | undefined} */
  let minimap;
  /** @type {ReturnType<typeof import("../map/map.js").createMap> | null} */
  let map = null;
  let front = false;
  let isTurnedForStep = false;
  /** @type {typeof move | undefined} */
  let follower;
  // A class stays on the diagram, where its questions are drawn.
  let automatic = !byId("stage").dataset.code;

  /** @param {Partial<View>} next */
  function update(next) {
    Object.assign(known, next);
    diagram.update(next);
    minimap?.update();
    if (front) map?.update({ ...next, times: diagram.times() });
    const nodes = next.trace?.header && realNodes(next.trace.header);
    if (nodes && automatic && !isTurnedForStep && front !== (nodes.length > MOST_LIFELINES)) turn();
  }

  function choose() {
    [automatic, isTurnedForStep] = [false, false];
    turn();
  }

  /** A step may bring the map to the front. A map that the user has chosen stays. @param {boolean} wantsMap */
  function turnForStep(wantsMap) {
    if (wantsMap === front || !(wantsMap || isTurnedForStep)) return;
    isTurnedForStep = wantsMap;
    turn();
  }

  /** @param {import("../diagram/layout/view.js").StepMoment | null} moment */
  function showMoment(moment) {
    const times = moment?.times ?? diagram.times();
    diagram.showMoment(front ? null : moment);
    map?.retime(times);
    map?.move(moment?.count ?? known.count, moment?.fraction ?? known.fraction, 0);
  }

  /** @param {boolean} shown */
  async function showMinimap(shown) {
    rememberInTab(MINIMAP_KEY, shown ? "shown" : "hidden");
    set(roots.diagram, { "data-minimap": shown });
    set(byId("view-minimap"), { "aria-pressed": String(shown) });
    if (!shown) return;
    const { createMinimap } = await withToolStyles(import("../diagram/draw/minimap.js"));
    minimap ??= createMinimap(roots.diagram, known, diagram.times);
  }

  /** @param {number} count @param {number} fraction @param {number} rate */
  function move(count, fraction, rate) {
    Object.assign(known, { count, fraction, rate });
    (front && map ? map : diagram).move(count, fraction, rate);
    minimap?.move();
    follower?.(count, fraction, rate);
  }

  /** Changes what stands in front; the playhead and what is in hand stay. */
  function turn() {
    front = !front;
    for (const one of [roots.diagram, byId("raw-fields")]) set(one, { "data-behind": front });
    set(roots.map, { hidden: !front });
    set(buttons.diagram, { "aria-pressed": String(!front) });
    for (const one of [buttons.map, byId("map-item")]) set(one, { "aria-pressed": String(front) });
    set(byId("skip"), { href: front ? "#map" : "#diagram" });
    const { count, fraction, rate } = known;
    if (front) lookAtMap();
    else {
      map?.close();
      map = null;
    }
    diagram.move(count, fraction, front ? 0 : rate);
  }

  /** The map is on the page only while it is in front. */
  async function lookAtMap() {
    const [{ createMap }] = await Promise.all([import("../map/map.js"), loadSheet(roots.map.dataset.sheet ?? "")]);
    if (front) map ??= createMap(roots.map, { ...known, times: diagram.times() }, callbacks);
  }

  buttons.diagram.addEventListener("click", () => front && choose());
  buttons.map.addEventListener("click", () => front || choose());
  byId("map-item").addEventListener("click", choose);
  void showMinimap(recallInTab(MINIMAP_KEY, "hidden") === "shown");
  byId("view-minimap").addEventListener("click", () => showMinimap(!roots.diagram.hasAttribute("data-minimap")));
  return {
    update, move, showMoment, turnForStep, turn: choose, addTools: diagram.addTools,
    followMoves: (/** @type {typeof move} */ tell) => void (follower = tell),
    times: diagram.times, showEvent: diagram.showEvent, showLifeline: diagram.showLifeline,
    focus: (/** @type {Selection} */ selection) => (front && map ? map : diagram).focus(selection),
    anchor: (/** @type {Selection} */ selection) => (front && map ? map : diagram).anchor(selection),
  };
}
