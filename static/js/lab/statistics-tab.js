// The tab for statistics: many runs of this scenario while one parameter changes, beside what
// theory says. The server simulates them in another process, so the stage keeps working.
import { createLabSocket } from "../connection/lab-socket.js";
import { plural } from "../text/format.js";
import { joinUntil } from "../text/live-text.js";
import { forSpreadsheet } from "../text/spreadsheet.js";
import { COLUMNS, csvOf, keysOf, rowsOf, subjects, walks } from "./statistics-choices-and-rows.js";
import { button, byId, el, fill, inputById, set, setText, show } from "../ui/dom.js";
import { safeSvg } from "../ui/safe-svg.js";

/** @typedef {import("./statistics-choices-and-rows.js").Point} Point */
/** @typedef {import("./statistics-choices-and-rows.js").Sweep} Sweep */

/** @param {{store: import("../store.js").Store, connect: import("../connection/lab-socket.js").Connect}} stage */
export function createMeasure({ store, connect }) {
  const parts = partsOf();
  /** @type {Point[]} */
  let points = [];
  /** @type {Sweep | null} */
  let sweep = null;
  /** @type {{[name: string]: string}} */
  let charts = {};
  let measuredParameter = "";
  let wanted = "";

  const lab = createLabSocket(connect, "m", {
    line: take,
    said: (sentence) => setText(parts.status, sentence),
    over: (sentence, bad) => end(sentence || `${plural(sweep?.seeds ?? 0, "run")} per value.`, bad),
  });

  /** @param {import("./statistics-choices-and-rows.js").Line} came */
  function take(came) {
    if ("point" in came) {
      points.push(came.point);
      set(parts.progress, { value: came.done, max: came.of });
      setText(parts.status, `${came.done} of ${came.of} values`);
    } else ({ sweep, charts } = came);
    offer();
    draw();
    if (sweep) parts.chart.scrollIntoView({ block: "nearest" });
  }

  function start() {
    points = [];
    sweep = null;
    charts = {};
    measuredParameter = parts.walk.value;
    set(parts.values, { "aria-invalid": null });
    set(parts.progress, { value: 0, max: 1 });
    busy(true);
    setText(parts.status, "Starting…");
    fill(parts.key);
    draw();
    lab.start({ measure: {
      scenario: joinUntil(store.get()), seeds: Number(parts.seeds.value) || 1,
      sweep: `${parts.walk.value}=${parts.values.value.trim()}`,
      ...(subject().number === null ? {} : { formula: subject().number }),
    } });
  }

  function stop() {
    lab.stop();
    end(points.length ? "Stopped. What was measured stays." : "Stopped.");
  }

  /** @param {string} sentence @param {boolean} [bad] */
  function end(sentence, bad = false) {
    busy(false);
    set(parts.values, { "aria-invalid": bad ? "true" : null });
    setText(parts.status, sentence);
  }

  /** @param {boolean} on */
  function busy(on) {
    show(parts.progress, on);
    show(parts.stop, on);
    set(parts.start, { disabled: on });
  }

  /** The measures to choose from; the choice stays, until something else is measured. */
  function offer() {
    const keys = keysOf(points);
    if (keys.length === parts.key.options.length) return;
    fill(parts.key, ...keys.map(([key, words]) =>
      el("option", { value: key, selected: key === wanted }, words)));
  }

  function draw() {
    const key = parts.key.value;
    show(parts.result, points.length > 0);
    fill(parts.chart, key in charts && chartOf(charts[key]));
    fill(parts.table, tableOf(measuredParameter, rowsOf(points, key)));
    const said = sweep?.formulas.find(({ name, unit }) => `${name} (${unit})` === key);
    setText(parts.formula, said ? `In theory: ${said.text}${said.source ? `. ${said.source}` : ""}` : "");
    show(parts.csv, sweep !== null);
    if (sweep) {
      const csv = forSpreadsheet(csvOf(sweep.parameter, points));
      set(parts.csv, { href: asData("text/csv", csv) });
    }
    show(parts.svg, key in charts);
    if (key in charts) set(parts.svg, { href: asData("image/svg+xml", chartFile(charts[key])) });
  }

  /** @type {ReturnType<typeof subjects>} */
  let known = [];
  let offered = "";
  const subject = () => known[parts.subject.selectedIndex] ?? known[0];
  const choices = () => {
    const { trace, scenario, description } = store.get();
    const own = subject().number === null && scenario.includes("do=");
    return walks(description, trace.header?.parameters ?? {}, own);
  };
  const suggest = () => {
    parts.values.value = choices().find(({ name }) => name === parts.walk.value)?.values ?? "";
  };
  const turn = () => {
    parts.walk.value = subject().over || parts.walk.value;
    wanted = subject().measure;
    suggest();
  };
  // After an edit of the protocol the figures are out of date. The form stays if it still fits.
  store.watch(["description"], ({ description }) => {
    if (offered) lab.stop();
    [points, sweep, charts] = [[], null, {}];
    end("");
    draw();
    const offers = JSON.stringify([description.formulas, description.parameters]);
    if (offers === offered) return;
    offered = offers;
    known = subjects(description);
    fill(parts.subject, ...known.map(({ label }) => el("option", {}, label)));
    fill(parts.walk, ...choices().map(({ name, label }) => el("option", { value: name }, label)));
    turn();
  });
  parts.subject.addEventListener("change", turn);
  parts.walk.addEventListener("change", suggest);
  parts.key.addEventListener("change", () => {
    wanted = parts.key.value;
    draw();
  });
  parts.form.addEventListener("submit", (event) => {
    event.preventDefault();
    start();
  });
  parts.stop.addEventListener("click", stop);
}

const asData = (/** @type {string} */ type, /** @type {string} */ content) =>
  `data:${type};charset=utf-8,${encodeURIComponent(content)}`;

/** A style sheet that cannot refer to another file. In the editor, a stranger's code draws the chart. */
const SHEET = /<style>[\w\s.,:;#{}-]*<\/style>/;
const CHART_CLASSES = /^(?:axis|grid|spread|mean|dot|theory|title)$/;

/** The chart in the page's own colours: its style sheet is for when it stands alone.
 * @param {string} text */
const chartOf = (text) => safeSvg(text.replace(SHEET, ""), CHART_CLASSES);

/** @param {string} text */
const chartFile = (text) => new XMLSerializer().serializeToString(chartOf(text))
  .replace(/<\/svg>$/, `${SHEET.exec(text)?.[0] ?? ""}</svg>`);

/** @param {string} parameter @param {string[][]} rows */
const tableOf = (parameter, rows) => el("table", { class: "measures" },
  el("thead", {}, el("tr", {}, ...[parameter, ...COLUMNS].map((name) => el("th", { scope: "col" }, name)))),
  el("tbody", {}, ...rows.map(([value, ...cells]) =>
    el("tr", {}, el("th", { scope: "row" }, value), ...cells.map((cell) => el("td", {}, cell))))));

/** The tab's furniture, built when it is first opened. */
function partsOf() {
  const select = (/** @type {string} */ id, /** @type {string} */ label) =>
    el("label", { class: "measure-field" }, label, el("select", { id, class: "field" }));
  const field = (/** @type {string} */ id, /** @type {string} */ label, /** @type {object} */ more) =>
    el("label", { class: "measure-field" }, label, el("input", { id, class: "field", ...more }));
  const start = el("button", { type: "submit", class: "button button-small button-main" }, "Measure");
  const stop = button({ class: "button button-small", hidden: true }, () => undefined, "Stop");
  const status = el("p", { class: "small", role: "status" });
  const progress = el("progress", { hidden: true, "aria-label": "Progress" });
  const form = el("form", { class: "measure-form" },
    select("measure-subject", "Base scenario"), select("measure-walk", "Parameter to vary"),
    field("measure-values", "Values", { autocomplete: "off", spellcheck: "false", required: true }),
    field("measure-seeds", "Runs per value", { type: "number", min: 1, max: 2000, value: 100 }),
    el("div", { class: "measure-hands" }, start, stop), progress, status);
  const chart = el("div", { class: "measure-chart" });
  const table = el("div", { class: "measure-table", tabindex: 0, role: "region", "aria-label": "Figures" });
  const formula = el("p", { class: "small" });
  const link = (/** @type {string} */ name, /** @type {string} */ words) =>
    el("a", { class: "button button-small", download: name, hidden: true }, words);
  const csv = link("measured.csv", "CSV"), drawing = link("measured.svg", "SVG");
  const result = el("div", { class: "measure-result", hidden: true },
    select("measure-key", "Show"), chart, formula, table,
    el("div", { class: "measure-hands" }, csv, drawing));
  fill(byId("measure-body"), form, result);
  const chosen = (/** @type {string} */ id) =>
    /** @type {HTMLSelectElement} */ (byId(id));
  return {
    form, start, stop, status, progress, chart, table, formula, csv, svg: drawing, result,
    subject: chosen("measure-subject"), walk: chosen("measure-walk"), key: chosen("measure-key"),
    values: inputById("measure-values"), seeds: inputById("measure-seeds"),
  };
}
