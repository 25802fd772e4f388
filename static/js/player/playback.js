/**
 * Plays a run: moves the playhead. Only this module uses milliseconds and animation frames.
 *
 * Each event has a place on the axis of the diagram (see setTimes). The playhead moves along the
 * axis at an even pace, so a time without events that is drawn short is also short to watch.
 * Only a live run slows down there, so that one sees its timeouts run down.
 */

import { afterPaint } from "../ui/draw-order.js";
import { countWhile } from "../run/binary-search.js";
import { rangeAt } from "../run/folds.js";
import { latestAnnotation } from "../run/latest-annotation.js";
import { fractionAtTick } from "../run/ticks.js";
import { commonCount } from "../run/trace.js";
import { prefersLessMotion } from "../ui/reduced-motion.js";

export { tickAt } from "../run/ticks.js";

/** @typedef {import("../types.js").WireEvent} WireEvent */

/** Places on the axis passed in one second at speed 1. */
export const PACE = 64;
/** From this pace on (places per millisecond) the view glides along, so every frame is needed. */
export const FAST = 0.2;
/** Between two events what moves moves by itself; so often, in milliseconds, we look all the same. */
const GLANCE = 200;
const LIVE_GLANCE = 50;
/** At speed 1 a tick of a live run takes at least so long; a long time without events is cut short,
 * unless a problem waits for the user. */
const LIVE_SECONDS = { tick: 0.25, gap: 2 };
const FRAME = 17;
/** A playhead that must stay within a tick goes through this share of it. */
const HELD_TICK_SHARE = 0.99;
export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8];

/**
 * @typedef {(count: number, fraction: number, rate: number) => void} OnMove
 * @typedef {object} PlaybackOptions
 * @property {OnMove} onMove
 * @property {(playing: boolean) => void} [onState]
 * @property {typeof frameAfter} [frame]
 * @property {() => number} [clock] milliseconds
 * @property {() => boolean} [still] whether the viewer asked for less motion
 */

/** @type {WeakMap<ArrayLike<number>, ArrayLike<number>>} */
const paces = new WeakMap();

/** A diagram that is spread to fill its window plays as long as on every other screen of a class.
 * @param {ArrayLike<number>} drawn its places @param {ArrayLike<number> | null} usual those without the spread */
export const keepPace = (drawn, usual) => (usual ? paces.set(drawn, usual) : paces.delete(drawn));

/** The places that the playhead passes at an even pace. @param {ArrayLike<number>} drawn */
export const pacesOf = (drawn) => paces.get(drawn) ?? drawn;

/** How many of the sorted times are at or before a place.
 * @param {ArrayLike<number>} times @param {number} place */
export const countAt = (times, place) => countWhile(times, (time) => time <= place);

/** How far a place is from event `count` towards the next, from 0 to 1.
 * @param {ArrayLike<number>} times @param {number} count @param {number} place */
export function fractionAt(times, count, place) {
  if (count >= times.length) return 0;
  const from = count > 0 ? times[count - 1] : 0;
  const span = times[count] - from;
  return span > 0 ? Math.min(Math.max((place - from) / span, 0), 0.9999) : 0;
}

/** The places of a live run, moved apart where its ticks would pass too fast.
 * @param {ArrayLike<number>} places @param {WireEvent[]} events
 * @param {number[]} times the result for a beginning of these places, which is continued */
function slowedDown(places, events, times) {
  times.pop(); // the end of a run moves the place before it
  for (let seq = times.length; seq < places.length; seq += 1) {
    const seconds = (events[seq].at - (events[seq - 1]?.at ?? 0)) * LIVE_SECONDS.tick;
    const isCutShort = seconds > LIVE_SECONDS.gap && !latestAnnotation(events, "situation", seq)?.word;
    const least = PACE * (isCutShort ? LIVE_SECONDS.gap : seconds);
    times.push((times[seq - 1] ?? 0) + Math.max(places[seq] - (places[seq - 1] ?? 0), least));
  }
  return times;
}

/** How many items two lists begin with. @param {ArrayLike<number>} one @param {ArrayLike<number>} other */
function commonLength(one, other) {
  const most = Math.min(one.length, other.length);
  let count = one === other ? most : 0;
  while (count < most && one[count] === other[count]) count += 1;
  return count;
}

/** Asks for the next frame once so many milliseconds have passed; answers how to withdraw that.
 * @param {(now: number) => void} callback @param {number} ms @returns {() => void} */
export function frameAfter(callback, ms) {
  let asked = 0;
  const ask = () => { asked = requestAnimationFrame(callback); };
  const timer = ms > FRAME ? setTimeout(ask, ms - FRAME) : ask();
  return () => {
    clearTimeout(timer ?? undefined);
    cancelAnimationFrame(asked);
  };
}

/** @param {PlaybackOptions} options */
export function createPlayback({
  onMove,
  onState = () => {},
  frame = frameAfter,
  clock = () => performance.now(),
  still = prefersLessMotion,
}) {
  /** @type {ArrayLike<number>} */
  let times = [];
  /** The places in the diagram; `times` differs from them in a live run. */
  let drawn = times;
  let paced = times;
  /** Of a live run, its events and their `times`. @type {{events: WireEvent[], times: number[]} | undefined} */
  let slowed;
  let glance = GLANCE;
  let open = false;
  let count = 0;
  let place = 0;
  let speed = 1;
  let playing = false;
  let last = 0;
  let withdraw = () => {};
  let lastTick = () => Infinity;
  let lastCount = () => Infinity;
  /** @type {() => import("../run/folds.js").Range[]} */
  let closedFolds = () => [];
  let crossesUntil = 0;

  const rate = () => (playing ? (PACE * speed) / 1000 : 0);
  const start = (/** @type {number} */ n) => (n > 0 ? times[n - 1] : 0);
  const clamp = (/** @type {number} */ n) => Math.min(Math.max(Math.round(n), 0), times.length);

  function tell() {
    const calm = playing && still();
    onMove(count, calm ? 0 : fractionAt(times, count, place), calm ? 0 : drawnRate());
  }

  /** How fast the playhead moves in the diagram. It stands while it waits for events. */
  function drawnRate() {
    if (count >= clamp(lastCount()) || place >= lastPlace()) return 0;
    const span = times[count] - start(count);
    return span > 0 ? rate() * ((drawn[count] - (drawn[count - 1] ?? 0)) / span) : rate();
  }

  /** The end of `lastTick` in a live run; Infinity if the playhead may go on. */
  function lastPlace() {
    const tick = lastTick();
    if (!slowed || tick === Infinity) return Infinity;
    let next = count;
    while (slowed.events[next]?.at <= tick) next += 1;
    if (next >= times.length) return Infinity;
    return start(next) + fractionAtTick(slowed.events, next, tick + HELD_TICK_SHARE) * (times[next] - start(next));
  }

  /** The place moves with the time. @param {number} now */
  function advance(now) {
    const end = Math.max(Math.min(start(clamp(lastCount())), lastPlace()), place);
    place = Math.min(place + Math.max(now - last, 0) * rate(), end);
    last = now;
    count = Math.max(count, countAt(times, place));
    if (count >= crossesUntil) crossesUntil = 0;
    else crossFold();
  }

  function crossFold() {
    const fold = rangeAt(closedFolds(), count - 1);
    const next = clamp(Math.min(fold?.to ?? 0, crossesUntil, lastCount()));
    if (next > count) [count, place] = [next, start(next)];
  }

  /** The count after some steps, of which a closed fold takes one. @param {number} from @param {number} by */
  function stepped(from, by) {
    const folds = closedFolds();
    let next = from;
    for (let left = Math.abs(by); left > 0; left -= 1) {
      next = by > 0 ? rangeAt(folds, next)?.to ?? next + 1 : rangeAt(folds, next - 1)?.from ?? next - 1;
    }
    return next;
  }

  /** Until there is something to do: the next event, or a look at where the view is. */
  function rest() {
    if (count >= times.length) return glance;
    const away = (times[count] - place) / rate();
    return rate() > FAST ? 0 : Math.min(away, glance);
  }

  /** @param {boolean} next */
  function become(next) {
    if (next === playing) return;
    if (playing) advance(clock());
    playing = next;
    last = clock();
    withdraw();
    withdraw = playing ? frame(tick, 0) : () => {};
    tell();
    onState(playing);
  }

  // A step in the frame that shows an action's effect would draw the page a second time.
  const tick = afterPaint((/** @type {number} */ now) => {
    if (!playing) return;
    withdraw();
    advance(now);
    withdraw = frame(tick, rest());
    if (count >= times.length && !open) become(false);
    else tell();
  });

  /** @param {number} n */
  function seek(n, fraction = 0) {
    count = clamp(n);
    place = start(count) + fraction * ((times[count] ?? start(count)) - start(count));
    last = clock();
    tell();
  }

  function play() {
    if (count >= times.length && !open && !slowed) seek(0);
    if (times.length > 0) become(true);
  }

  /** New places after the trace grew or changed; `open` while more is to come.
   * @param {ArrayLike<number>} next @param {{open?: boolean, live?: WireEvent[]}} [more] live: the events of a live run */
  function setTimes(next, more = {}) {
    const shift = fractionAt(times, count, place);
    const events = more.live;
    const even = pacesOf(next);
    const kept = slowed?.times ?? [];
    if (events && slowed) kept.length = Math.min(kept.length, commonLength(even, paced), commonCount(events, slowed.events));
    slowed = events && { events, times: slowedDown(even, events, kept) };
    [drawn, paced] = [next, even];
    times = slowed?.times ?? even;
    glance = more.live ? LIVE_GLANCE : GLANCE;
    open = more.open ?? false;
    count = clamp(count);
    place = start(count);
    if (count < times.length) place += shift * (times[count] - place);
  }

  return {
    play,
    pause: () => become(false),
    toggle: () => (playing ? become(false) : play()),
    seek,
    step: (/** @type {number} */ n) => {
      become(false);
      seek(stepped(count, n));
    },
    setSpeed: (/** @type {number} */ next) => {
      if (playing) advance(clock());
      speed = Math.min(Math.max(next, SPEEDS[0]), SPEEDS[SPEEDS.length - 1]);
      if (playing) tell();
    },
    setTimes,
    stepped,
    /** @param {typeof closedFolds} folds */
    followFolds: (folds) => {
      closedFolds = folds;
    },
    /** Until the playhead reaches this count, a live run too crosses each closed fold in one move. */
    crossFoldsUntil: (/** @type {number} */ n) => {
      crossesUntil = n;
    },
    /** A live run does not play beyond the tick that this function returns. @param {() => number} tick */
    holdAt: (tick) => {
      lastTick = tick;
    },
    /** No run plays beyond the count that this function returns. @param {() => number} most */
    waitAt: (most) => {
      lastCount = most;
    },
    /** Moves on as if so many more milliseconds had passed. */
    skip: (/** @type {number} */ ms) => {
      last -= ms;
      advance(clock());
      tell();
    },
    destroy: () => become(false),
    get fraction() { return fractionAt(times, count, place); },
    get count() { return count; },
    get playing() { return playing; },
    get speed() { return speed; },
    get length() { return times.length; },
  };
}
