// Reads recorded runs as JSON from standard input. For each of their steps, it writes what the close-up draws in each window.
import { readFileSync } from "node:fs";

import { height } from "../../static/js/diagram/layout/boxes.js";
import { fitCloseUp } from "../../static/js/diagram/layout/close-up-fit.js";
import { closeUpRemarks } from "../../static/js/diagram/layout/remarks.js";
import { lastCount } from "../../static/js/run/account.js";
import { readStory } from "../../static/js/run/messages-and-faults.js";
import { applyTrace, emptyTrace } from "../../static/js/run/trace.js";
import { closeUpFor } from "../../static/js/watch/close-up.js";
import { stepsOf } from "../../static/js/watch/steps.js";

const { runs, windows } = JSON.parse(readFileSync(0, "utf8"));
const measure = (text) => text.length * 7.1;
const headsOf = ({ heads }, areLow) => 7 + (heads === "row" ? (areLow ? 29 : 48) : areLow ? 58 : 84);

function described({ marks, zoom }, view) {
  const things = [...marks.byKey.values()];
  const arrows = things.filter(({ type }) => type === "arrow");
  const labels = arrows.map(({ key, label }) => marks.byKey.get(label.shared ?? key).label);
  const remarks = closeUpRemarks(marks, view);
  const boxes = [...remarks, ...things.flatMap(({ caption }) => caption ?? [])].map(({ box }) => box);
  const said = (kind) => remarks.filter((one) => one.kind === kind).map(({ lines }) => lines.join(" "));
  return {
    zoom,
    lifelines: marks.lanes.ids,
    heights: marks.scale.y,
    sends: arrows.map(({ seq }) => seq),
    weights: arrows.map(({ weight }) => weight),
    unlabelled: labels.filter(({ tight }) => tight).map(({ text }) => text),
    uncaptioned: things
      .filter((one) => one.cell && !(one.traitor || one.caption || one.equal))
      .map(({ cell }) => cell.label),
    degrees: Math.max(0, ...labels.map(({ angle, tight }) => (tight ? 0 : (Math.abs(angle) * 180) / Math.PI))),
    sentences: said("sentence"),
    quorums: said("quorum"),
    croppedPx: Math.max(
      marks.lanes.width - marks.settings.width,
      ...[marks.height, ...boxes.map((box) => box.y + height(box) / 2)].map((foot) => foot - marks.settings.floor),
    ),
  };
}

function drawn({ description, frames }) {
  const trace = frames.reduce((before, frame) => applyTrace(before, frame).trace, emptyTrace());
  const story = readStory(trace);
  const state = { trace, story, description, notes: new Map(), scenario: trace.header.text };
  const steps = stepsOf(state, lastCount(trace.events));
  return steps.map(({ count }, index) => {
    const closeUp = closeUpFor(state, steps, index);
    const view = { trace, story, count, closeUp, short: closeUp?.remarks, explains: true, selection: null };
    const fit = (size) =>
      fitCloseUp(view, closeUp, { description, measure }, { ...size, scrollbar: 0, enlarged: 1, headsOf });
    return (
      closeUp && Object.fromEntries(Object.entries(windows).map(([name, size]) => [name, described(fit(size), view)]))
    );
  });
}

process.stdout.write(JSON.stringify(runs.map(drawn)));
