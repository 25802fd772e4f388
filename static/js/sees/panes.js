// One diagram, or two side by side with one time axis and one playhead. Nothing in them changes a run.
import { leaderOf, scrollTogether } from "../compare/shared-scrolling.js";
import { sharedRuler } from "../compare/shared-time-scale.js";
import { createDiagram } from "../diagram/diagram.js";
import { countAt, fractionAt } from "../player/playback.js";
import { diagramScale } from "../present/scaling.js";
import { ALL_FOLDS } from "../run/folds.js";
import { el, fill, set } from "../ui/dom.js";
import { writeText } from "../ui/written.js";

/** @typedef {import("./seen-run.js").SeenRun} SeenRun */
/** @typedef {{seek: (count: number) => void, choose: (node: string) => void}} Hands */

/** Half of the diagram's area must do for six lifelines. */
const NARROWEST_PX = 66;
const UNFOLDED = new Set([ALL_FOLDS]);
const NAMES = ["Run A", "Run B"];
/** The ticks of short runs move apart by up to this factor, to use the height below the heads. */
const SPREAD_MAX = 1.8;
const HEADS_PX = 100;

/** @param {ReturnType<typeof sharedRuler>} ruler @param {number} height that is free */
function spread(ruler, height) {
  const factor = Math.min(Math.max(height / ruler.height, 1), SPREAD_MAX);
  const scaled = (/** @type {number} */ y) => Math.round(y * factor);
  return {
    ticks: ruler.ticks,
    starts: ruler.starts.map(scaled),
    ends: ruler.ends.map(scaled),
    start: new Map([...ruler.start].map(([at, y]) => [at, scaled(y)])),
    marks: ruler.marks.map((mark) => ({ ...mark, y: scaled(mark.y), from: scaled(mark.from) })),
    height: scaled(ruler.height),
  };
}

/** @param {HTMLElement} root @param {number} number of diagrams @param {Hands} hands */
export function createPanes(root, number, hands) {
  /** @type {SeenRun[]} */
  let runs = [];
  /** @type {(paper: HTMLElement) => boolean} */
  let isLed = () => false;
  fill(root);
  const panes = NAMES.slice(0, number).map((name) => {
    const caption = el("span");
    const picture = el("div", { role: "group", "aria-label": `Sequence diagram: ${name}` });
    root.append(
      el("div", { class: "sees-pane" }, el("h2", { class: "sees-name" }, el("b", {}, name), caption), picture),
    );
    const diagram = createDiagram(picture, {
      narrowest: NARROWEST_PX,
      led: () => isLed(picture),
      onOpen: (held) => held.type === "node" && hands.choose(held.id),
      onScrub: (_, y) => scrub(y),
    });
    diagram.update({ controls: false, countdowns: false, recorded: true, unfolded: UNFOLDED });
    const scroller = /** @type {HTMLElement} */ (picture.querySelector(".dg-scroll"));
    // Both papers have the ruler's height, so neither stops before the other.
    return { picture, caption, diagram, scroller, end: () => scroller.scrollHeight };
  });
  isLed = (picture) => leaderOf(panes).picture !== picture;
  scrollTogether(panes);
  return { draw, describe, move, close };

  /** @param {string[]} faults of each run */
  function describe(faults) {
    panes.forEach(({ caption }, side) => {
      writeText(caption, faults[side] && `: ${faults[side]}`);
      caption.title = faults[side];
    });
  }

  /** @param {number} y */
  function scrub(y) {
    hands.seek(Math.max(runs[0].seqs[countAt(panes[0].diagram.times(), y)] ?? Infinity, 0));
  }

  /** @param {SeenRun[]} next @param {string} id of the lifeline to mark @param {import("../store.js").State} state */
  function draw(next, id, { description, spoilers }) {
    runs = next;
    const [{ picture: first, scroller }] = panes;
    const { body } = root.ownerDocument;
    const lifelines = Math.max(...runs.map(({ trace }) => trace.header?.nodes.length ?? 0));
    const scale = body.dataset.presenting
      ? diagramScale(body.getBoundingClientRect(), first.clientWidth, lifelines)
      : 1;
    root.style.setProperty("--scale", String(scale));
    const sides = runs.map(({ trace }) => ({ trace, description }));
    const growsAlone = runs.length === 1 && runs[0].trace.header?.live;
    const ruler = growsAlone ? null : spread(sharedRuler(sides), scroller.clientHeight - HEADS_PX);
    panes.forEach(({ diagram, picture }, side) => {
      const { trace, story } = runs[side];
      // A class gets no events beyond its question, so labels must not wait for more.
      const curtain = trace.done ? null : trace.events.length;
      diagram.update({ trace, story, ruler, description, spoilers, curtain, selection: { type: "node", id } });
      for (const lane of picture.querySelectorAll("[data-lane]")) {
        set(lane, { "data-observer": lane.getAttribute("data-lane") === id });
      }
    });
  }

  /** @param {number[]} counts of the whole runs */
  function locate(counts) {
    const reached = counts.map((count, side) => countAt(runs[side].seqs, count - 1));
    const tick = Math.max(...runs.map(({ trace }, side) => trace.events[reached[side] - 1]?.at ?? 0));
    // A sent message leaves the node's sight at the next tick, which may have events only in the other run.
    const shown = runs.map(({ trace: { events } }, side) => {
      let count = reached[side];
      while (events[count]?.at <= tick && String(events[count].by) === "unseen") count += 1;
      return count;
    });
    return { shown, place: Math.max(...panes.map(({ diagram }, side) => diagram.times()[shown[side] - 1] ?? 0)) };
  }

  /** @param {number[]} counts of the whole runs @param {number[]} nextCounts after the stage's next event
   * @param {{tick: number, fraction: number, speed: number}} way there; `speed`: its share per millisecond */
  function move(counts, nextCounts, { tick, fraction, speed }) {
    const [from, to] = [locate(counts), locate(nextCounts)];
    const distance = to.place - from.place;
    const place = from.place + distance * fraction;
    panes.forEach(({ diagram }, side) => {
      const count = from.shown[side];
      diagram.move(count, fractionAt(diagram.times(), count, place), distance * speed, { place, tick });
    });
  }

  function close() {
    for (const { diagram } of panes) diagram.destroy();
    fill(root);
  }
}
