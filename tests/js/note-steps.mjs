// Reads recorded runs as JSON from standard input, with the steps that Python has made of their notes. For each note,
// it writes what its step draws in a phone's diagram.
import { readFileSync } from "node:fs";

import { fitCloseUp } from "../../static/js/diagram/layout/close-up-fit.js";
import { bandsIn } from "../../static/js/diagram/layout/rounds-and-faults.js";
import { bottom } from "../../static/js/diagram/layout/time-scale.js";
import { lastCount, stopsAt } from "../../static/js/run/account.js";
import { readStory } from "../../static/js/run/messages-and-faults.js";
import { applyTrace, emptyTrace } from "../../static/js/run/trace.js";
import { closeUpFor } from "../../static/js/watch/close-up.js";
import { stepsOf } from "../../static/js/watch/steps.js";
import { endOf } from "../../static/js/watch/stops.js";

const { runs, width, height } = JSON.parse(readFileSync(0, "utf8"));

function drawn({ description, frames, keys, made }) {
  const trace = frames.reduce((before, frame) => applyTrace(before, frame).trace, emptyTrace());
  const story = readStory(trace);
  const notes = new Map(keys.map((key) => [key, { text: `About ${key}` }]));
  const state = {
    trace,
    story,
    notes,
    noteSteps: { steps: made },
    count: lastCount(trace.events) >> 1,
    spoilers: false,
  };
  const lines = stopsAt(trace, trace.events.length, notes);
  const steps = stepsOf(state, endOf(state, lines));
  const described = steps.map((step, index) => {
    if (!step.key) return null;
    const subject = lines.find(({ key }) => key === step.key) ?? { sort: "note", tick: Number(step.key), changes: [] };
    const closeUp = closeUpFor(state, steps, index);
    const told = { ...subject, key: step.key, note: step.text, lastTick: step.tick };
    if (!closeUp) return { ...told, height: 0, shown: [], seqs: [], arrows: [] };
    const view = { trace, story, count: step.count };
    const window = { width, height, scrollbar: 0, headsOf: () => 0, enlarged: 1 };
    const { marks, zoom } = fitCloseUp(view, closeUp, { description, measure: (text) => text.length * 7.1 }, window);
    const things = [...marks.byKey.values(), ...bandsIn(marks, story, 0, marks.height)];
    return {
      ...told,
      height: zoom * bottom(marks.scale),
      shown: [...marks.scale.only.events],
      seqs: things.map(({ seq }) => seq),
      arrows: things.filter(({ type }) => type === "arrow").map(({ message }) => message),
    };
  });
  return { keys, steps: described.filter(Boolean) };
}

process.stdout.write(JSON.stringify(runs.map(drawn)));
