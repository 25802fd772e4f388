// Reads a protocol's description, lists of frames and some counts as JSON from standard input. For each list, it
// writes what a phone shows at each count.
import { readFileSync } from "node:fs";

import { openingAt } from "../../static/js/diagram/layout/folds.js";
import { layout } from "../../static/js/diagram/layout/layout.js";
import { bandsIn } from "../../static/js/diagram/layout/rounds-and-faults.js";
import { shortSettings } from "../../static/js/diagram/layout/short-fit.js";
import { barsIn } from "../../static/js/diagram/layout/status-bars.js";
import { linesAt } from "../../static/js/run/account.js";
import { foldText } from "../../static/js/run/folds.js";
import { periodAt, periodsOf } from "../../static/js/run/lasting-statuses.js";
import { explainedAt, latestAnnotation, troubleSince } from "../../static/js/run/latest-annotation.js";
import { readStory, stateAt } from "../../static/js/run/messages-and-faults.js";
import { canBeDrawn, shortVersionAt } from "../../static/js/run/short-version.js";
import { applyTrace, emptyTrace } from "../../static/js/run/trace.js";
import { viewsAt } from "../../static/js/state-view/views-at.js";

const PHONE_PX = { width: 390, height: 700 };
const { description, lists, counts, withShortVersion } = JSON.parse(readFileSync(0, "utf8"));

function diagram(trace, count) {
  const { events } = trace;
  const story = readStory(trace);
  const opening = openingAt(events, { count, spoilers: false, unfolded: new Set() });
  const marks = layout(trace, story, { width: PHONE_PX.width, description, opening });
  const now = marks.scale.y[count - 1];
  const top = now - PHONE_PX.height;
  const place = (y) => Math.round(Math.max(y, top) - now);
  const isInSight = ({ seq, y1 }) => seq < count && y1 > top;
  const things = [...marks.byKey.values()].filter(isInSight);
  const bands = bandsIn(marks, story, top, now).filter((one) => isInSight(one) && one.kind !== "break");
  return {
    things: things.map(({ key, y0, y1 }) => `${key} ${place(y0)} ${place(y1)}`).sort(),
    bands: bands.map(({ kind, text, y0 }) => `${kind} ${text} ${place(y0)}`).sort(),
    folds: marks.scale.folds
      .filter(({ from, to }) => from < count && marks.scale.y[to - 1] > top)
      .map((one) => `${one.sort} ${foldText(events, one)}`),
  };
}

function shortVersion(trace, count) {
  const short = shortVersionAt(trace, count);
  if (!short || !canBeDrawn(short, trace.events)) return null;
  const story = readStory(trace);
  const settings = shortSettings(
    { trace, story, count },
    short,
    { width: PHONE_PX.width, description },
    PHONE_PX.height,
  );
  const marks = layout(trace, story, settings);
  const places = ({ y0, y1 }) => `${Math.round(y0)} ${Math.round(y1)}`;
  return [
    ...[...marks.byKey.values()].map((thing) => `${thing.key} ${places(thing)}`),
    ...bandsIn(marks, story, 0, marks.height).map((band) => `${band.kind} ${band.text} ${places(band)}`),
    ...barsIn(marks, 0, marks.height).map((bar) => `bar ${bar.period.node} ${places(bar)}`),
  ].sort();
}

function screen(trace, count) {
  const { events } = trace;
  const { nodes, properties, inFlight } = stateAt(trace, count);
  const situation = explainedAt(trace, count);
  const periods = periodsOf(events).filter(({ from, to }) => from < count && (to ?? count) >= count);
  return {
    ...diagram(trace, count),
    ...(withShortVersion && { shortVersion: shortVersion(trace, count) }),
    nodes: Object.values(nodes).map((one) => ({ ...one, timers: one.timers.map(JSON.stringify).sort() })),
    properties,
    inFlight: [...inFlight].sort(),
    situation,
    since: situation?.word && troubleSince(events, count),
    periods: periods.map((one) => [one.node, periodAt(one, events, count)]),
    offers: ["tries", "guilt", "button", "further_buttons", "unjudged"].map((key) =>
      latestAnnotation(events, key, count),
    ),
    account: linesAt(trace, count).map(({ text, detail, word }) => [word, text, detail]),
    views: [...viewsAt(events, count).values()]
      .filter(({ size, stopped }) => size[1] > 0 || stopped)
      .map(({ id, size, groups }) => [id, size, Object.fromEntries(groups)]),
  };
}

const traceOf = (frames) => frames.reduce((trace, frame) => applyTrace(trace, frame).trace, emptyTrace());

process.stdout.write(JSON.stringify(lists.map(traceOf).map((trace) => counts.map((count) => screen(trace, count)))));
