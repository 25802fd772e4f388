// Reads runs as JSON from standard input, and writes the bands and shared labels that the stage finds.
import { readFileSync } from "node:fs";

import { exchangesAmong, summaryOf } from "../../static/js/diagram/layout/exchanges.js";
import { layout } from "../../static/js/diagram/layout/layout.js";
import { readStory } from "../../static/js/run/messages-and-faults.js";
import { phasesOf } from "../../static/js/run/phases.js";
import { emptyTrace } from "../../static/js/run/trace.js";

/** So wide that every label has room. */
const WIDTH_PX = 4000;

function found({ description, header, events }) {
  const trace = { ...emptyTrace(), revision: 1, header, events, done: true };
  const marks = layout(trace, readStory(trace), { width: WIDTH_PX, description, printed: true });
  const things = [...marks.byKey.values()];
  const arrows = things.filter(({ way, seq }) => way && events[seq].body && events[seq].arrow?.weight !== "quiet");
  const open = events.at(-1).at + 1;
  return {
    bands: phasesOf(events).bands.map(({ phase, fromAt, toAt }) => [
      phase.name,
      phase.detail,
      fromAt,
      Math.min(toAt, open),
    ]),
    exchanges: exchangesAmong(arrows).flatMap((one) => summaryOf(marks, one)?.text ?? []),
    unlabelled: things.filter(({ inBand }) => inBand).map(({ seq }) => seq),
    replies: things.filter(({ label }) => label?.replies).map(({ label }) => label.text),
    marks: things
      .filter(({ equal, caption, cell }) => equal && caption && cell && !cell.broken)
      .map(({ caption }) => caption.lines.join(" ")),
  };
}

process.stdout.write(JSON.stringify(JSON.parse(readFileSync(0, "utf8")).map(found)));
