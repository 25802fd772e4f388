// The parameters of the run as the printed page lists them.
import { afterPaint } from "../ui/draw-order.js";
import { formatValue } from "../text/format.js";
import { byId, el, fill } from "../ui/dom.js";

/** @typedef {import("../store.js").Store} Store */
/** @typedef {import("../store.js").State} State */

/** @param {Store} store */
export function createPrintedParameters(store) {
  store.watch(["trace"], afterPaint(drawChips));
}

/** So many parameters are all written out. */
const FEW = 4;

/** The parameters as the printed page names them: where there are many, whatever is not as usual.
 * @param {{[name: string]: any}} values @param {{name: string, label: string, default: any}[]} known */
export function parameterTexts(values, known) {
  const usual = new Map(known.map((one) => [one.name, one.default]));
  const words = new Map(known.map(({ name, label }) => [name, label]));
  const all = Object.entries(values).filter(([name]) => name !== "mutation"); // has its plate
  const shown = all.length <= FEW ? all : all.filter(([name, value]) => usual.get(name) !== value);
  const texts = shown.map(([name, value]) => `${words.get(name) ?? name}: ${formatValue(value)}`);
  return shown.length === 0 && all.length > 0 ? ["usual parameters"] : texts;
}

/** @param {State} state */
function drawChips({ trace, description }) {
  const { header } = trace;
  if (!header) return;
  const { lo, hi, loss, fifo } = header.network;
  const texts = parameterTexts(header.parameters, description.parameters);
  texts.push(`seed ${header.seed}`, `delay ${lo === hi ? lo : `${lo}–${hi}`}`);
  if (Number(loss) > 0) texts.push(`loss ${loss}`);
  if (fifo) texts.push("in order");
  fill(byId("chips"), ...texts.map((text) => el("li", { class: "chip" }, text)));
}
