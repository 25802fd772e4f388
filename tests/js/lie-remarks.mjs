// Reads recorded runs as JSON from standard input. For each, it writes the remarks at its lies, with the honest arrows
// that they or the lies' labels cover.
import { readFileSync } from "node:fs";

import { piecesOf } from "../../static/js/diagram/layout/arrows.js";
import { crosses } from "../../static/js/diagram/layout/boxes.js";
import { boxOf, lettersOf } from "../../static/js/diagram/layout/label-placement.js";
import { layout } from "../../static/js/diagram/layout/layout.js";
import { remarksIn } from "../../static/js/diagram/layout/remarks.js";
import { visibleLabels } from "../../static/js/diagram/layout/visible-labels.js";
import { readStory } from "../../static/js/run/messages-and-faults.js";
import { applyTrace, emptyTrace } from "../../static/js/run/trace.js";

const { runs, width } = JSON.parse(readFileSync(0, "utf8"));

function drawn({ description, frames }) {
  const trace = frames.reduce((before, frame) => applyTrace(before, frame).trace, emptyTrace());
  const story = readStory(trace);
  const marks = layout(trace, story, { width, description });
  const arrows = [...marks.byKey.values()].filter(({ type }) => type === "arrow");
  const honest = arrows.filter(({ message, weight }) => !message.lie && weight !== "quiet");
  const sight = { from: 0, to: marks.height, left: marks.lanes.axis, right: width };
  const labels = visibleLabels(marks, arrows, sight, Infinity, []);
  const view = { trace, story, count: trace.events.length, spoilers: true };
  const remarks = remarksIn(marks, view, labels, sight, marks.height, [], arrows);
  const boxes = [
    ...remarks.map(({ box }) => box),
    ...labels.flatMap(({ arrow, label }) => (arrow.message.lie ? boxOf(label) : [])),
  ];
  const covered = honest.filter(({ way }) =>
    piecesOf(way).some((line) => boxes.some((box) => crosses(line, lettersOf(box)))),
  );
  return { remarks: remarks.map(({ lines }) => lines.join(" ")), covered: covered.map(({ message }) => message.name) };
}

process.stdout.write(JSON.stringify(runs.map(drawn)));
