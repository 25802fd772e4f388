// What is different on a stage in a room from the start: its address, its history, and who may
// control it. Everything else is loaded later (enter-room.js).
import { addressOf, memoryHistory } from "../player/undo-history.js";
import { fragmentOf } from "../text/link-text.js";
import { byId } from "../ui/dom.js";

/** @typedef {import("../interventions/intervention.js").Change} Change */
/** @typedef {ReturnType<typeof import("../player/session.js").createSession>} Session */
/**
 * @typedef {object} Reins who may lead the stage: held, its own person may not
 * @property {(() => string) | null} held what to say instead
 * @property {(() => boolean) | null} loosen a change is asked for: whether it may be made after all
 */
/**
 * @typedef {object} Watch what a class needs of the page's Watch
 * @property {(number: number, sent?: import("../wire.js").RoomCaptions) => boolean} showStep
 * @property {() => boolean} start
 * @property {() => void} playStep
 * @property {() => void} close
 */
/**
 * @typedef {object} WatchOffer
 * @property {(() => Promise<Watch>) | null} load the page fills it in
 * @property {Watch | null} loaded
 * @property {() => import("../wire.js").CaptionStep[] | null} ownSteps a host's own, while they replace the captions
 */
/** @typedef {ReturnType<typeof createStageInRoom>} InRoom */

/** What only looks, and what comes from the server, goes on. */
const LED = /** @type {const} */ (["seek", "step", "playTo", "toggle", "flip", "open", "replay"]);

/** @param {Window & typeof globalThis} tab @param {(sentence: string) => void} say */
export function createStageInRoom(tab, say) {
  const { code, mode, count, scenario = "" } = byId("stage").dataset;
  /** @type {Reins} */
  const reins = { held: null, loosen: null };
  /** @type {WatchOffer} */
  const watch = { load: null, loaded: null, ownSteps: () => null };
  /** @type {Session | null} */
  let led = null;
  const fragment = fragmentOf(tab.location);
  if (!code) {
    return {
      code: "", mode: "", led: false, fragment, reins, watch, guard: same,
      hands: /** @type {(act: (n: number) => void) => (n: number) => void} */ (same),
      browser: tab.history, address: addressOf,
    };
  }
  const protocol = `${scenario.split("/")[0]}/`;
  /** The browser's history also has the runs of protocols that the room showed before. Undo does not
   * go there, because this page cannot draw them. @param {any} state of an entry */
  const isOwn = (state) => (state?.parley?.text ?? protocol).startsWith(protocol);
  tab.history.replaceState(isOwn(tab.history.state) ? tab.history.state : null, "", tab.location.pathname);
  const free = () => !reins.held || (say(reins.held()), false);
  const browser = mode === "host" ? tab.history
    : memoryHistory(free, (state) => led?.back(state, ""));

  /** @param {Session} session @returns {Session} the same, for its own person's hands */
  function guard(session) {
    led = session;
    const guarded = LED.map((name) => [name, (/** @type {any[]} */ ...args) =>
      free() && /** @type {any} */ (session[name])(...args)]);
    const act = (/** @type {Change} */ change) =>
      (reins.loosen?.() || free()) && session.act(change);
    const back = (/** @type {any} */ state, /** @type {string} */ hash) =>
      isOwn(state) && free() && session.back(state, hash);
    return { ...session, ...Object.fromEntries(guarded), act, back };
  }

  /** @type {(act: (n: number) => void) => (n: number) => void} */
  const hands = (act) => (n) => void (free() && act(n));

  return {
    code, mode: mode ?? "viewer", led: mode !== "host", browser, reins, watch, guard, hands,
    // Where the room stands; the first time a host comes, the link says where.
    fragment: /[#&]e=/.test(fragment) ? fragment : `${fragment || "#"}&e=${count}`,
    address: () => tab.location.pathname,
  };
}

/** @template T @param {T} what */
const same = (what) => what;
