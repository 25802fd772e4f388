// One of the two runs on the compare page: its socket, its events, its diagram and its state views.
// It does not know the other run.
import { beginningOf, hasAllEvents, longerBeginning } from "./long-run.js";
import { playheadAt } from "./shared-playhead.js";
import { createStageSocket } from "../connection/stage-socket.js";
import { createDiagram } from "../diagram/diagram.js";
import { drawCausality } from "../diagram/draw/causality.js";
import { sentenceOf } from "../panels/narration.js";
import { createSituationLine, writeSentence } from "../panels/situation.js";
import { takeFrame } from "../player/frame-buffer.js";
import { addressOf } from "../player/undo-history.js";
import { explainedAt } from "../run/latest-annotation.js";
import { readStory } from "../run/messages-and-faults.js";
import { stateAt } from "../run/state.js";
import { emptyTrace } from "../run/trace.js";
import { createStateViews } from "../state-view/state-views.js";
import { joinUntil, runOf, splitUntil } from "../text/live-text.js";
import { byId, set, setText } from "../ui/dom.js";
import { siteOrigin } from "../ui/site.js";

/** @typedef {import("./link.js").Side} Side */
/** @typedef {import("../types.js").Selection} Selection */
/** @typedef {import("../interventions/intervention.js").Held} Held */
/** @typedef {import("../types.js").Trace} Trace */
/** @typedef {import("../types.js").WireEvent} WireEvent */

/**
 * @typedef {object} Hands
 * @property {() => void} drawn the run has grown or changed
 * @property {(held: Held, anchor: DOMRect) => void} take
 * @property {(y: number) => void} scrub
 * @property {() => boolean} led whether its diagram scrolls with the other one
 * @property {(sentence: string, more: {hint?: string, code?: string}) => void} bad
 * @property {(link: string, loss?: import("../connection/status.js").Loss) => void} link
 */
/** @typedef {ReturnType<typeof createPane>} Pane */

/** Half a page must do for as many lifelines as a whole one shows elsewhere. */
const NARROWEST = 66;

/** Nothing of a run yet. @param {Side} side @param {string} scenario
 * @param {import("../store.js").Description} description */
function blank(side, scenario, description) {
  const trace = emptyTrace();
  return {
    side, description, scenario, trace, cost: 0,
    soon: /** @type {ReturnType<typeof setTimeout> | undefined} */ (undefined),
    story: readStory(trace), count: 0, now: stateAt(trace, 0),
    selection: /** @type {Selection | null} */ (null),
    name: byId(`${side}-title`).textContent ?? side,
  };
}

/** The head of the picture: what happened last, and the way to this moment on the stage.
 * @param {{side: Side, scenario: string, trace: import("../types.js").Trace, count: number}} pane
 * @param {number} tick */
function told({ side, scenario, trace, count }, tick) {
  const event = mostImportantEvent(trace.events, count);
  const isWhole = trace.done && joinUntil(runOf(trace)) === scenario;
  const isOver = hasAllEvents({ scenario, trace }) && count >= trace.events.length;
  writeSentence(byId(`${side}-say`), sentenceOf(event));
  setText(byId(`${side}-since`), event && event.at < tick ? since(event, isOver) : "");
  set(byId(`${side}-stage`), { href: addressOf(scenario, count, isWhole ? trace.digest : "") });
}

/** @param {Side} side @param {string} scenario @param {number} tick of the playhead @param {Hands} hands */
export function createPane(side, scenario, tick, hands) {
  const root = byId(side);
  /** @type {import("../store.js").Description} */
  const description = JSON.parse(root.querySelector("script")?.textContent ?? "{}");
  const pane = blank(side, scenario, description);
  const picture = byId(`${side}-picture`);
  const drawSituation = createSituationLine(byId(`${side}-situation`));
  /** The link's run, or the beginning of a long one. */
  let asked = beginningOf(scenario, tick);
  const opening = () => ({ scenario: asked, have: pane.trace.events.length, digest: pane.trace.digest });
  /** Whether all that was asked for is here. */
  const ready = () => pane.trace.done && joinUntil(runOf(pane.trace)) === asked;

  const socket = createStageSocket({
    origin: siteOrigin(),
    opening,
    onTrace: (frame) => takeFrame(pane, frame, { gap: socket.reopen, began: () => {}, draw: read }),
    onRefusal: ({ sentence, hint }) => hands.bad(sentence, { hint }),
    onFault: ({ sentence, scenario: text }) =>
      hands.bad(sentence, { code: `parley run '${text}'` }),
    onLink: (link, loss) => {
      if (link === "open") pane.trace = { ...pane.trace, revision: 0 };
      hands.link(link, loss);
    },
    onSilence: (silent) => hands.link(silent ? "lost" : "open"),
  });

  const diagram = createDiagram(picture, {
    led: hands.led,
    narrowest: NARROWEST,
    onSelect: select,
    onHover: (message) => views.highlight(message),
    onOpen: hands.take,
    onScrub: (_, y) => hands.scrub(y),
    onGap: (left, anchor) => hands.take({ type: "gap", side: upTo(left) }, anchor),
  });
  diagram.addTools({ drawCausality });
  diagram.update({ description });
  const views = createStateViews(byId(`${side}-views`), { get: () => pane, watch: () => {} }, {
    onSelect: (selection, seq) => {
      select(selection);
      diagram.showEvent(seq);
    },
    onHover: (hovered) => diagram.update({ hovered }),
  });

  /** @param {Selection | null} selection */
  function select(selection) {
    pane.selection = selection;
    diagram.update({ selection });
    views.draw();
  }

  function read() {
    pane.story = readStory(pane.trace, pane.story);
    hands.drawn();
  }

  /** The nodes from the left up to this one. @param {string} id */
  function upTo(id) {
    const ids = (pane.trace.header?.nodes ?? []).map((node) => node.id);
    return ids.slice(0, ids.indexOf(id) + 1);
  }

  /** The run as it is now, by the common ruler. @param {import("../diagram/layout/scale-types.js").Ruler} ruler */
  function draw(ruler) {
    const { trace: now, story } = pane;
    diagram.update({ trace: now, story, ruler });
  }

  /** @param {{place: number, tick: number}} spot @param {number} rate */
  function move(spot, rate) {
    const { count, fraction } = playheadAt(diagram.times(), spot);
    diagram.move(count, fraction, rate, spot);
    const redraw = rate === 0 || count !== pane.count;
    pane.count = count;
    if (redraw) views.draw();
    pane.now = stateAt(pane.trace, count);
    drawSituation(explainedAt(pane.trace, count) ?? sentenceOf(undefined));
    told(pane, spot.tick);
  }

  /** @param {string} text @param {number} at the tick of the playhead */
  function open(text, at) {
    if (text === pane.scenario) return;
    pane.scenario = text;
    asked = beginningOf(text, at);
    socket.open(opening());
  }

  /** Asks for more of a long run if the playhead needs it. @param {{tick: number, isAtEnd: boolean}} playhead */
  function loadAhead(playhead) {
    const longer = ready() && longerBeginning(pane.scenario, pane.trace, playhead);
    if (!longer) return;
    asked = longer;
    socket.extend(splitUntil(longer).until);
  }

  return {
    side, open, loadAhead, ready, draw, move, diagram,
    retry: socket.retry,
    scroller: /** @type {HTMLElement} */ (picture.querySelector(".dg-scroll")),
    /** Where its run ends on the paper. */
    end: () => diagram.times().at(-1) ?? 0,
    get: () => pane,
    /** The link's last tick while only the beginning of its run is loaded; else 0. */
    laterEnd: () => (asked === pane.scenario || hasAllEvents(pane) ? 0 : splitUntil(pane.scenario).until),
  };
}

const QUIET = /^(node-started|timer-|message-sent|property-|run-ended)/;

/** Of what happened last, at one tick, the event that says most: verdicts are left to the situation.
 * @param {WireEvent[]} events @param {number} count */
export function mostImportantEvent(events, count) {
  const at = events[count - 1]?.at;
  const from = events.findIndex((event) => event.at === at);
  const together = events.slice(from, count);
  return together.findLast(({ kind }) => !QUIET.test(kind)) ?? together[together.length - 1];
}

/** Why there is nothing newer to tell. @param {WireEvent} event the latest @param {boolean} isOver */
const since = ({ at }, isOver) => (isOver ? `Nothing more happens after tick ${at}.` : `This happened at tick ${at}.`);
