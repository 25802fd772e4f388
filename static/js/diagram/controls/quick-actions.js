/**
 * The actions that take one click in the diagram and on the map.
 *
 * @typedef {import("../layout/view.js").View} DiagramView
 * @typedef {import("../../interventions/intervention.js").Action} Action
 * @typedef {import("../../interventions/intervention.js").View} View
 */

import { additionOf, faultTick, actingIn, withinLimit } from "../../interventions/intervention.js";
import { crash, drop, heal, recover } from "../../interventions/one-click-actions.js";
import { nodesUpTo } from "../../interventions/partition-names.js";
import { offersLies } from "../../interventions/traitor/named-lies.js";
import { switchMakesTwins } from "../../interventions/traitor/switch-action.js";
import { offersTwins } from "../../interventions/traitor/twins.js";
import { stateAt } from "../../run/state.js";
import { tickNow } from "../../run/ticks.js";
import { realNodes } from "../../run/twins.js";

/** @param {DiagramView} view */
export const allowedFaults = ({ description, controls, faults }) =>
  (description?.menu ?? []).filter((fault) => controls && (faults?.includes(fault) ?? true));

/** @param {DiagramView} view */
const allowsTwins = (view) => view.controls && offersTwins(view) && (view.faults?.includes("twin") ?? true);

/** @param {DiagramView} view */
const hidesLies = (view) => !view.controls || Boolean(view.hidesLies) || !(view.faults?.includes("traitor") ?? true);

/** How many controls a node has at most. @param {DiagramView} view */
export function nodeControlCount(view) {
  const { description, trace } = view;
  if (!description) return Number(allowsTwins(view));
  const faults = allowedFaults(view);
  const crashes = faults.includes("crash") || faults.includes("recover");
  const allowed = {
    description: { ...description, menu: faults },
    trace,
    hidesTwins: !allowsTwins(view),
    hidesLies: hidesLies(view),
  };
  return Number(crashes) + Number(faults.includes("traitor") || offersLies(allowed) || switchMakesTwins(allowed));
}

/** What actions are judged by, with only the faults that the viewer may add; null if they may change nothing.
 * @param {DiagramView} view @returns {View | null} */
export function actionView(view, now = stateAt(view.trace, view.count)) {
  const { trace, story, description, count } = view;
  const menu = allowedFaults(view);
  const hidesTwins = !allowsTwins(view);
  if (!description || (menu.length === 0 && hidesTwins && !offersLies({ description, hidesLies: hidesLies(view) })))
    return null;
  const acting = actingIn(trace, count, tickNow(trace, count, view.fraction));
  return {
    ...acting,
    story,
    description: { ...description, menu },
    count,
    now,
    continues: view.continues,
    hidesTwins,
    hidesLies: hidesLies(view),
  };
}

/** Crash, or Restart for a node that is down. @param {string} id @param {View} view @returns {Action | null} */
export function crashControl(id, view) {
  const [action] = (view.now.nodes[id]?.up === false ? recover : crash)(id, view);
  return view.description.menu.includes(action.id) ? withinLimit(action, view) : null;
}

/** Separates the nodes up to `left` from the others. @param {string} left @param {View} view @returns {Action} */
export function partitionControl(left, view) {
  const side = nodesUpTo(view.trace, left);
  const others = realNodes(view.trace.header)
    .slice(side.length)
    .map(({ id }) => id);
  return withinLimit(
    { id: "cut", label: "Partition", change: additionOf(`cut:${side}/${others}@${faultTick(view)}`) },
    view,
  );
}

/** @param {string} name @param {View} view @returns {Action | null} */
export function messageControl(name, view) {
  const message = view.story.byName.get(name);
  return message && view.description.menu.includes("drop") ? drop(message, view)[0] : null;
}

/** @param {View} view @returns {Action | null} */
export const healControl = (view) =>
  heal(view).find((action) => action.id === "heal" && !withinLimit(action, view).reason) ?? null;
