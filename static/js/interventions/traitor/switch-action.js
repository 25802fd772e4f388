// What the switch Traitor does at a node: it applies a named lie or a strategy, or makes twins.
import { fittingLie, liesStartNow } from "../intervention.js";
import { declaresLies, hasLies, lieHint, noLieOf } from "./named-lies.js";
import { isSwitchedOn, stopLying, turnTo, undoLies, usualStrategy } from "./switch.js";
import { isTwin, makeTwin, offersTwins, UNDO_TWIN_HELP, undoTwin } from "./twins.js";

/** @typedef {import("../intervention.js").Action} Action */
/** @typedef {import("../intervention.js").View} View */

/** Where nodes have no other way to lie, or a task allows only twins.
 * @param {Pick<View, "description" | "trace" | "hidesTwins" | "hidesLies">} view */
export const switchMakesTwins = (view) =>
  offersTwins(view) && !view.description.menu.includes("traitor") && (!declaresLies(view) || Boolean(view.hidesLies));

/** @param {string} id @param {View} view @returns {Action & {checked: boolean} | null} */
export function traitorSwitch(id, view) {
  const on = { id: "traitor", label: "Traitor", checked: true };
  const off = { id: "traitor", label: "Traitor", checked: false };
  const hasStrategies = view.description.menu.includes("traitor") && !noLieOf(id, view);
  const canLie = hasStrategies || hasLies(id, view);
  if (isTwin(id, view) && offersTwins(view) && (canLie || switchMakesTwins(view) || !declaresLies(view)))
    return { ...on, help: UNDO_TWIN_HELP, change: () => undoTwin(id, view) };
  if (!canLie) return switchMakesTwins(view) ? { ...off, change: () => makeTwin(id, view) } : null;
  const lie = hasLies(id, view) ? fittingLie(id, view) : undefined;
  const help = lie && lieHint(lie);
  if (isSwitchedOn(id, view)) return { ...on, help, change: () => stopLying(id, view) ?? undoLies(id, view) };
  if (isTwin(id, view) || !(lie || hasStrategies)) return null;
  return { ...off, help, change: () => turnTo(id, lie?.name ?? usualStrategy(id, view), liesStartNow(view, id), view) };
}
