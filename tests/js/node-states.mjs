// Reads traces, one JSON object a line. For each it prints a list with one entry per event: the
// messages in flight, and the nodes that differ from one event before, as the page derives them.
// tests/playground/test_page_state.py compares that with the simulation.
import { readFileSync } from "node:fs";

import { stateAt } from "../../static/js/run/state.js";

const describe = ({ state, timers, started, up, paused, traitor, status, waits }) => ({
  fields: state,
  timers: Object.fromEntries(timers.map(({ name, due }) => [name, due])),
  started,
  up,
  paused,
  traitor,
  status: status ? [status.name, status.detail, status.lasts, status.reason] : null,
  waits: waits ? [waits.what, waits.of] : null,
});

function* changes(trace) {
  const previous = new Map();
  for (let count = 1; count <= trace.events.length; count += 1) {
    const { nodes, inFlight } = stateAt(trace, count);
    const changed = {};
    for (const [id, node] of Object.entries(nodes)) {
      const text = JSON.stringify(node);
      if (text !== previous.get(id)) changed[id] = describe(node);
      previous.set(id, text);
    }
    yield [[...inFlight], changed];
  }
}

for (const line of readFileSync(0, "utf8").trim().split("\n")) {
  process.stdout.write(`${JSON.stringify([...changes(JSON.parse(line))])}\n`);
}
