// A reveal puts the room's playhead at the event that answers. Each page that showed the question plays the way
// there by itself, so all stop at the same event, whatever becomes of the host's page.
import { createFollower } from "../lead-and-follow.js";
import { PACE, pacesOf } from "../../player/playback.js";
import { prefersLessMotion } from "../../ui/reduced-motion.js";

/** @typedef {import("../state.js").SplitState} RoomState */
/** @typedef {import("../lead-and-follow.js").Stage} Stage */

/** A longer way is played faster. In a live run, both the arrows and the empty ticks take time. */
const USUAL_MAX = { seconds: 8, ticks: 32 };
/** After this time the answer is shown in any case, for example in a hidden tab, which does not play. */
const LONGEST_MS = 15_000;

/** @param {Stage} stage @param {number} from @param {number} to counts */
function speedFor({ store, diagram }, from, to) {
  const { trace, speed } = store.get();
  const places = pacesOf(diagram.times());
  const seconds = (places[to - 1] - places[from]) / PACE;
  const ticks = trace.header?.live ? trace.events[to - 1].at - trace.events[from].at : 0;
  return Math.max(speed, seconds / USUAL_MAX.seconds + ticks / USUAL_MAX.ticks);
}

/** A follower that plays a reveal. It is not settled meanwhile, so a host tells the room nothing of that play.
 * @param {Stage} stage @param {() => number} now @param {Parameters<typeof createFollower>[2]} bring
 * @param {() => void} settled @param {(revealing: boolean) => void} tell
 * @returns {import("../lead-and-follow.js").Follower} */
export function createRevealingFollower(stage, now, bring, settled, tell) {
  const { store, session, playback } = stage;
  const follower = createFollower(stage, now, bringAtStart, arrived);
  /** @type {{scenario: string, from: number, to: number, begun: boolean} | null} */
  let way = null;
  let lastRevealed = 0;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;

  /** @param {RoomState} state */
  function follow(state) {
    const { scenario, playhead, question } = state;
    if (scenario !== way?.scenario || playhead.count !== way.to || playhead.playing) release();
    if (question?.phase === "reveal" && question.number !== lastRevealed) {
      lastRevealed = question.number;
      expect(state, question.count);
    }
    if (!way?.begun) follower.follow(state);
  }

  /** @param {RoomState} state @param {number} from the question's count */
  function expect({ scenario, playhead }, from) {
    const { trace, count } = store.get();
    const showsQuestion = trace.header?.text === scenario && count === from;
    if (!showsQuestion || playhead.playing || playhead.count <= from || prefersLessMotion()) return;
    way = { scenario, from, to: playhead.count, begun: false };
    timer = setTimeout(finish, LONGEST_MS);
    tell(true);
  }

  /** @type {typeof bring} */
  function bringAtStart(state, onlyRest) {
    bring(way ? { ...state, playhead: { ...state.playhead, count: way.from } } : state, onlyRest);
  }

  function arrived() {
    settled();
    // The diagram and the playback learn of new events after the store does.
    if (way) queueMicrotask(begin);
  }

  function begin() {
    if (!way || way.begun) return;
    const to = Math.min(way.to, playback.length);
    if (to <= way.from) return release();
    session.seek(way.from);
    playback.setSpeed(speedFor(stage, way.from, to));
    playback.play();
    way.begun = true;
  }

  function finish() {
    if (way?.begun) {
      way.begun = false;
      playback.pause();
      session.seek(Math.min(way.to, playback.length));
      store.set({ showsWholeRun: false });
    }
    release();
  }

  function release() {
    if (!way) return;
    way = null;
    clearTimeout(timer);
    playback.setSpeed(store.get().speed);
    tell(false);
  }

  function stop() {
    release();
    follower.stop();
  }

  store.watch(["count", "playing", "scenario"], ({ count, playing, scenario }) => {
    if (!way?.begun) return;
    if (!playing || scenario !== way.scenario) release();
    // The playback must finish its move before it is paused.
    else if (count >= Math.min(way.to, playback.length)) queueMicrotask(finish);
  });
  return { ...follower, follow, stop, settled: () => !way && follower.settled() };
}
