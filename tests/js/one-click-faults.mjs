// For tests/playground/test_consequences.py: clicks Crash, Traitor and Drop in a protocol's free play, each at rest
// after the first request, and reports what the stage then shows.
import { crash, drop } from "../../static/js/interventions/one-click-actions.js";
import { traitorSwitch } from "../../static/js/interventions/traitor/switch-action.js";
import { goesOn } from "../../static/js/player/live.js";
import { linesAt } from "../../static/js/run/account.js";
import { ask, openStage } from "./stage-without-page.js";

const REST_TICKS = 15;

async function playToRest(stage) {
  stage.toggle();
  await stage.wait(goesOn(stage.state().trace) ? REST_TICKS : Infinity);
  stage.toggle();
  await stage.wait();
}

async function afterFirstRequest(slug) {
  const stage = await openStage(slug);
  await playToRest(stage);
  const { trace, count, next } = stage.view();
  const request = trace.events.slice(0, count).findLast(({ button }) => button)?.button.do[0];
  const hasRequest = stage.state().scenario.includes("do=request");
  if (request && !hasRequest) stage.act({ add: `${request}@${next}`, remove: [] });
  await stage.wait();
  return stage;
}

/** The first message since the latest request, and its receiver, are the victims. */
function actionsOf(view) {
  const past = view.trace.events.slice(0, view.count);
  const since = Math.max(
    past.findLastIndex(({ kind }) => kind === "request-made"),
    0,
  );
  const sends = [...past.slice(since), ...past].filter(({ arrow, from, to }) => arrow && from !== to);
  const { message, to } = sends.find(({ arrow }) => arrow.weight !== "quiet") ?? sends[0];
  return {
    crash: crash(to, view)[0],
    traitor: traitorSwitch(to, view),
    drop: drop(view.story.byName.get(message), view)[0],
  };
}

const result = [];
for (const kind of ["crash", "traitor", "drop"]) {
  const stage = await afterFirstRequest(process.argv[2]);
  const action = actionsOf(stage.view())[kind];
  if (!action || action.reason) continue;
  const before = stage.state();
  const isOver = !before.trace.events[0].button && before.count >= before.trace.events.length - 1;
  stage.act(action.change({}));
  const wentBack = await stage.wait();
  const { trace, count, scenario, playing } = stage.state();
  result.push({ kind, scenario, playing, wentBack, isOver, lines: linesAt(trace, count) });
}
await ask({ result });
process.exit();
