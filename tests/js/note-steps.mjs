// Reads recorded runs as JSON from standard input, and gives each of them random notes. For each note, it writes what
// its step draws in a phone's diagram.
import { readFileSync } from "node:fs";

import { layout } from "../../static/js/diagram/layout/layout.js";
import { bandsIn } from "../../static/js/diagram/layout/rounds-and-faults.js";
import { closeUpSettings } from "../../static/js/diagram/layout/short-fit.js";
import { bottom } from "../../static/js/diagram/layout/time-scale.js";
import { lastCount, stopsAt } from "../../static/js/run/account.js";
import { readStory } from "../../static/js/run/messages-and-faults.js";
import { applyTrace, emptyTrace } from "../../static/js/run/trace.js";
import { NOTES_MAX } from "../../static/js/text/link-notes.js";
import { closeUpFor } from "../../static/js/watch/close-up.js";
import { stepsOf } from "../../static/js/watch/steps.js";
import { endOf } from "../../static/js/watch/stops.js";

const { runs, width, height } = JSON.parse(readFileSync(0, "utf8"));

function drawn({ description, frames, ticks }) {
  const trace = frames.reduce((before, frame) => applyTrace(before, frame).trace, emptyTrace());
  const story = readStory(trace);
  const lines = stopsAt(trace, trace.events.length, new Map()).filter(({ key }) => key);
  const keys = [...new Set([...ticks.map(String), ...lines.map(({ key }) => key)])].slice(0, NOTES_MAX);
  const notes = new Map(keys.map((key) => [key, `About ${key}`]));
  const state = { trace, story, notes, count: lastCount(trace.events) >> 1, spoilers: false };
  const steps = stepsOf(state, endOf(state, stopsAt(trace, trace.events.length, notes)));
  const described = steps.map((step, index) => {
    if (!step.subject) return null;
    const closeUp = closeUpFor(state, steps, index);
    const view = { trace, story, count: step.count };
    const marks = layout(trace, story, closeUpSettings(view, closeUp, { width, description }, height));
    const things = [...marks.byKey.values(), ...bandsIn(marks, story, 0, marks.height)];
    return {
      ...step.subject,
      note: step.text,
      lastTick: step.tick,
      height: bottom(marks.scale),
      shown: [...marks.scale.only.events],
      seqs: things.map(({ seq }) => seq),
      arrows: things.filter(({ type }) => type === "arrow").map(({ message }) => message),
    };
  });
  return { keys, steps: described.filter(Boolean) };
}

process.stdout.write(JSON.stringify(runs.map(drawn)));
