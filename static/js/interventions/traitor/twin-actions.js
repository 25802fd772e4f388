// The actions of a node that make it twins, change their sides, and undo that.
import { isTwin, makeTwin, nodesToDivide, offersTwins, sidesWith, twinsOf, undoTwin, usualSides } from "./twins.js";
import { liesStartNow } from "../intervention.js";
import { switchMakesTwins } from "./switch-action.js";
import { nodeTitle } from "../../text/format.js";
import { RUNS_TWICE } from "../../text/twins.js";

/** @typedef {import("../intervention.js").Action} Action */
/** @typedef {import("../intervention.js").View} View */

/** When a node begins to be a traitor.
 * @param {string} id @param {View} view @returns {import("../intervention.js").Field} */
export function whenField(id, view) {
  const { next } = view;
  const choices = [{ value: "", label: "from the start" }];
  if (next > 0) choices.push({ value: `@${next}`, label: `from now on (tick ${next})` });
  return { name: "when", label: "When", type: "choice", value: liesStartNow(view, id) ? `@${next}` : "", choices };
}

/** @param {string} id @param {View} view @returns {Action[]} */
export function twinActions(id, view) {
  const { trace, next } = view;
  const undo =
    twinsOf(id, trace).length > 0
      ? [{ id: "undo-twin", label: "Replay without this traitor", change: () => undoTwin(id, view) }]
      : [];
  if (!offersTwins(view)) return undo;
  const isUsual = switchMakesTwins(view);
  const title = nodeTitle(trace, id);
  /** @type {Action} */
  const action = {
    id: "twin",
    label: "Change whom the copies talk to",
    key: isUsual ? "T" : undefined,
    fields: [
      {
        name: "second",
        label: `The second copy, ${title}′, talks to the checked nodes. The first copy talks to the others.`,
        type: "nodes",
        value: usualSides(id, view)[1].join(","),
        choices: nodesToDivide(id, view).map((one) => ({ value: one.id, label: one.title })),
      },
      whenField(id, view),
    ],
    change: ({ second, when }) => makeTwin(id, view, sidesWith(id, second.split(","), view), when ? next : 0),
  };
  if (isTwin(id, view)) return [action, ...undo];
  const label = isUsual ? "Make it a traitor" : "Run it as two copies";
  const start = next > 0 && !liesStartNow(view, id) ? ", from the start" : "";
  return [
    { ...action, label, quick: true, help: `${isUsual ? RUNS_TWICE : "another kind of traitor"}${start}` },
    ...undo,
  ];
}
