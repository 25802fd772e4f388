// “Only what this node sees”, for the stage's run and the one that it is compared with. It covers the stage's diagram,
// which still sets the pace of the playhead.
import { sameViews } from "../branches/diff/indistinguishability.js";
import { isAtEnd } from "../player/session.js";
import { linesAt } from "../run/account.js";
import { identity } from "../run/twins.js";
import { nodeTitle } from "../text/format.js";
import { byId, el, set, setText } from "../ui/dom.js";
import { createBar } from "./bar.js";
import { otherCount } from "./other-playhead.js";
import { createPanes } from "./panes.js";
import { withHuesOf } from "./same-hues.js";
import { seenRun } from "./seen-run.js";
import { sentencesOfOne, sentencesOfTwo, sightsOf } from "./sentences.js";
import { drawSightList } from "./sight-list.js";

/** @typedef {import("../store.js").State} State */
/**
 * @typedef {object} Parts
 * @property {import("../store.js").Store} store
 * @property {{seek: (count: number) => void}} session
 * @property {Pick<ReturnType<typeof import("../panels/diagram-or-map.js").createDiagramAndMap>, "times" | "followMoves">} diagram
 * @property {import("../ui/toast.js").Toast} toast
 */

/** A narrower area shows one run at a time; sees.css has the same width. */
const PAIR_MIN_WIDTH_PX = 600;
const QUOTED_MAX_CHARS = 40;

/** @param {Parts} parts */
export function createSees({ store, session, diagram, toast }) {
  const root = byId("sees");
  const choose = (/** @type {string} */ sees) => store.set({ sees });
  const bar = createBar({ toggle, choose, showRuns });
  const area = el("div", { class: "sees-panes" });
  const note = el("p", { class: "sees-note" });
  root.append(bar.root, area, note);
  /** @type {{panes: ReturnType<typeof createPanes>, seen: ReturnType<typeof read>} | null} */
  let open = null;
  /** The node and the run for which the user has turned the switch off. */
  let revealed = "";
  let chosenRuns = "both";
  const keyNow = () => `${store.get().sees} ${store.get().scenario}`;

  store.watch(["sees", "trace", "whatif", "spoilers"], draw);
  store.watch(["count"], tell);
  diagram.followMoves(move);
  new ResizeObserver(draw).observe(root);

  /** Two runs stay side by side, with all that happens in them. */
  function toggle() {
    if (open?.seen.runs.length !== 2) return choose("");
    revealed = revealed ? "" : keyNow();
    draw();
  }

  /** @param {string} key */
  function showRuns(key) {
    chosenRuns = key;
    draw();
  }

  function draw() {
    const state = store.get();
    const { sees, trace, description } = state;
    if (revealed !== keyNow()) revealed = "";
    if (!sees || !trace.header) return close();
    const offered = trace.header.nodes.filter(({ id }) => id === sees || id === identity(id));
    if (!offered.some(({ id }) => id === sees)) return refuse(offered);
    const seen = read(state);
    const { runs, title } = seen;
    const isPair = runs.length > 1;
    if (open?.seen.runs.length !== runs.length) close();
    const shown = chosenRuns === "both" && root.clientWidth < PAIR_MIN_WIDTH_PX ? "a" : chosenRuns;
    set(root, { "data-runs": isPair ? shown : "one", "data-masked": !revealed });
    bar.draw({ node: sees, title, offered, isMasked: !revealed, isPair, shown });
    open = { seen, panes: open?.panes ?? createPanes(area, runs.length, { seek: session.seek, choose }) };
    const drawn = runs.map((run) =>
      revealed ? { ...run, seqs: [...run.trace.events.keys()] } : seenRun(run, { id: sees, title, description }),
    );
    open.panes.draw(drawn, revealed ? sees : identity(sees), state);
    setText(note, `Dashed end: ${title} does not see whether it arrives.`);
    tell();
    move(state.count, 0, 0);
  }

  function close() {
    open?.panes.close();
    open = null;
    store.set({ seenSentences: ["", ""] });
  }

  /** @param {import("../types.js").HeaderNode[]} nodes */
  function refuse(nodes) {
    const { sees, scenario, trace } = store.get();
    if (trace.header?.text !== scenario) return close(); // the node may belong to the run that is on its way
    const hint = `You see the whole run. Its nodes are ${nodes.map(({ id }) => id).join(", ")}.`;
    toast(`This run has no node “${sees.slice(0, QUOTED_MAX_CHARS)}”.`, { hint, bad: true });
    choose("");
  }

  /** At the end of the stage's run, a longer run shows its end too. @param {number} count */
  function countsAt(count) {
    const [own, other] = open?.seen.timings ?? [];
    if (!other) return [count];
    return [count, isAtEnd({ trace: store.get().trace, count }) ? other.ticks.length : otherCount(own, other, count)];
  }

  function tell() {
    if (!open) return;
    const { title, runs, timings, equal } = open.seen;
    const sides = countsAt(store.get().count).map((count, side) => ({ count, sights: timings[side].sights }));
    if (sides.length > 1) open.panes.describe(runs.map(({ trace }, side) => faultsOf(trace, sides[side].count)));
    drawSightList(byId("seen"), title, sides, equal);
    store.set({
      seenSentences: sides.length > 1 ? sentencesOfTwo(title, sides, equal) : sentencesOfOne(title, sides[0]),
    });
  }

  /** @param {number} count @param {number} fraction @param {number} rate on the stage's diagram */
  function move(count, fraction, rate) {
    if (!open) return;
    const [times, counts] = [diagram.times(), countsAt(count)];
    const distance = times[count] - (times[count - 1] ?? 0);
    const tick = Math.max(...open.seen.timings.map(({ ticks }, side) => ticks[counts[side] - 1] ?? 0));
    const next = count < times.length ? countsAt(count + 1) : counts;
    open.panes.move(counts, next, { tick, fraction, speed: distance > 0 ? rate / distance : 0 });
  }
}

/** Tells two runs apart that look the same. @param {State["trace"]} trace @param {number} count */
const faultsOf = (trace, count) =>
  linesAt(trace, count)
    .filter(({ changes }) => changes.length > 0)
    .map(({ text }) => `${text}.`)
    .join(" ");

/** All that does not depend on the playhead. @param {State} state */
function read({ sees, trace, story, description, whatif: { past } }) {
  const other = past?.trace.header?.nodes.some(({ id }) => id === sees) ? past : null;
  const runs = [{ trace, story }, ...(other ? [withHuesOf(other, { trace, story })] : [])];
  return {
    runs,
    title: nodeTitle(trace, sees),
    timings: runs.map((run) => ({
      ticks: run.trace.events.map(({ at }) => at),
      sights: sightsOf(run, sees, description),
    })),
    equal: other ? sameViews(trace.events, other.trace.events, [sees])[0].events : Infinity,
  };
}
