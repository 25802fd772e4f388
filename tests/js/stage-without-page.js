// The stage's session and playback without a page, on a clock that the test moves. Its server is
// tests/support/stage_in_node.py, which answers each line of the output with a line of frames.
import { createInterface } from "node:readline";

import { createPlayback } from "../../static/js/player/playback.js";
import { createRunCache } from "../../static/js/player/run-cache.js";
import { createSession, isAtEnd, viewOf } from "../../static/js/player/session.js";
import { createHistory, memoryHistory } from "../../static/js/player/undo-history.js";
import { initialState } from "../../static/js/stage/initial-state.js";
import { createStore } from "../../static/js/store.js";
import { interventionsOf } from "../../static/js/text/run-names.js";

const FRAME_MS = 100;
const FRAMES_MAX = 3_000;
const answers = createInterface({ input: process.stdin })[Symbol.asyncIterator]();

export async function ask(question) {
  console.log(JSON.stringify(question));
  return JSON.parse((await answers.next()).value);
}

/** Free play or `text`, paused at its start. `options` are parts of the session. */
export async function openStage(slug, { text, ...options } = {}) {
  const description = await ask({ connect: slug });
  const scenario = text ?? description.free_play;
  const store = createStore(initialState(description, scenario));
  const [commands, frames, ticks] = [[], [], []];
  let [ids, now, onFrame] = [0, 0, null];
  const command = (name) => (value) => {
    ids += 1;
    commands.push({ id: `c${ids}`, [name]: value });
    return `c${ids}`;
  };
  const socket = Object.fromEntries(["open", "add", "remove", "extend"].map((name) => [name, command(name)]));
  const playback = createPlayback({
    onMove: (count, fraction) => session.moved(count, fraction),
    onState: (playing) => store.set({ playing }),
    clock: () => now,
    frame: (callback) => {
      onFrame = callback;
      return () => (onFrame = null);
    },
  });
  const back = (state, hash) => session.back(state, hash);
  const history = createHistory(
    memoryHistory(() => true, back),
    scenario,
    back,
  );
  const diagram = { update() {}, times: () => store.get().trace.events.map(({ at }) => at + 1) };
  const parts = { store, socket, playback, history, diagram, memory: createRunCache(), isHidden: () => false };
  const session = createSession({ ...parts, ...options }, "#e=0");
  store.watch(["tick"], ({ tick }) => ticks.push(tick));

  /** Time passes between any two frames of the server. */
  async function advance() {
    now += FRAME_MS;
    await onFrame?.(now);
    if (commands.length > 0) frames.push(...(await ask(commands.shift())));
    const { ack, trace, ...failure } = frames.shift() ?? {};
    if (Object.keys(failure).length > 0) throw new Error(JSON.stringify(failure));
    if (ack) session.understood(ack);
    if (trace) await session.hear(trace);
  }

  /** Until the run pauses, comes to rest or reaches the tick. Returns whether the playhead went back. */
  async function wait(tick = Infinity) {
    ticks.splice(0, ticks.length - 1);
    for (let left = FRAMES_MAX; left > 0; left -= 1) {
      await advance();
      const state = store.get();
      const moves = state.playing && !isAtEnd(state) && state.tick < tick;
      if (!moves && commands.length + frames.length === 0) return ticks.some((one, at) => one < ticks[at - 1]);
    }
    throw new Error(`${store.get().scenario} never pauses`);
  }

  socket.open({ scenario, have: 0, digest: "" });
  await wait();
  return {
    ...session,
    parts: { store, session, playback, history },
    wait,
    undo: history.undo,
    redo: history.redo,
    state: store.get,
    view: () => viewOf(store),
    changes: () => interventionsOf(store.get().scenario).filter((one) => !interventionsOf(scenario).includes(one)),
  };
}
