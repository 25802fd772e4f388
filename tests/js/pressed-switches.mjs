// For tests/playground/test_consequences.py: presses the switch of each node in a live run that rests at its last
// tick, and reports the run and the texts after that, and the run after one Undo.
import { traitorSwitch } from "../../static/js/interventions/traitor/switch-action.js";
import { ask, openStage } from "./stage-without-page.js";

const [slug, text] = process.argv.slice(2);

async function atRest() {
  const stage = await openStage(slug, { text });
  stage.seek(stage.state().trace.events.length);
  await stage.wait();
  return stage;
}

const result = {};
for (const { id } of (await atRest()).state().trace.header.nodes) {
  const stage = await atRest();
  const { next } = stage.view();
  const action = traitorSwitch(id, stage.view());
  if (!action) continue;
  stage.act(action.change({}));
  await stage.wait();
  const { trace, count, playing } = stage.state();
  const showsLie = trace.events.slice(0, count).some(({ lie, node }) => lie && node === id);
  const changes = stage.changes();
  stage.undo();
  await stage.wait();
  result[id] = { next, hint: action.help, changes, showsLie, playing, undone: stage.changes() };
}
await ask({ result });
process.exit();
