// Draws the bars under “What does it cost?”.
import { el } from "../../ui/dom.js";

/** @typedef {import("./sentences.js").Cost} Cost */

/** All bars of messages have one scale, and the bars of delays have another.
 * @param {Cost[]} costs @param {import("./measured.js").Row[]} rows */
export function costSections(costs, rows) {
  return costs.map(({ title, text, unit, workload, values }) => {
    const alike = costs.filter((cost) => cost.unit === unit).flatMap((cost) => cost.values);
    const most = Math.max(...alike.map(Number));
    const bars = values.flatMap((value, side) => [
      el("dt", {}, rows[side].title),
      value === null ? el("dd", { class: "pair-no-bar" }, `No ${rows[side].lacks}`) : bar(value, most),
    ]);
    const list = el("dl", { class: "pair-bars", "data-hue": workload === "leader" ? 2 : 1 }, ...bars);
    return el("section", {}, el("h3", {}, title), el("p", {}, text), list);
  });
}

/** @param {number} value @param {number} most */
function bar(value, most) {
  const filled = el("span", { class: "pair-bar" });
  filled.style.width = `${(100 * value) / most}%`;
  return el("dd", {}, el("b", {}, value), filled);
}
