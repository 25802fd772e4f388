// “Keep it undecided”: asks Python for the adversary's run, and moves between its rounds and their continuations.
import { createLabSocket } from "../connection/lab-socket.js";
import { ALL_FOLDS } from "../run/folds.js";
import { byId, el, fill, set } from "../ui/dom.js";
import { continuationView, offer, roundView } from "./panel.js";
import { continuationsIn, linkOf, mayBeOfAdversary, roundAt, settingOf } from "./rounds.js";

/** @typedef {import("./rounds.js").Report} Report */
/** @typedef {import("./rounds.js").Continuation} Continuation */

/**
 * @typedef {object} Stage
 * @property {import("../store.js").Store} store
 * @property {{seek: (count: number) => void, expect: (count: number) => void}} session
 * @property {(text: string) => void} open
 * @property {import("../connection/lab-socket.js").Connect} connect
 * @property {import("../ui/toast.js").Toast} toast
 */

const ALL_UNFOLDED = new Set([ALL_FOLDS]);

/** @param {Stage} stage */
export function createAdversary({ store, session, open, connect, toast }) {
  const root = el("section", { id: "adversary", "aria-label": "Keep it undecided", hidden: true });
  /** @type {Report | undefined} */
  let report;
  /** @type {Map<string, Continuation>} */
  let continuations = new Map();
  /** @type {ReturnType<typeof createLabSocket> | undefined} */
  let lab;
  let askedSetting = "";
  /** Somebody has pressed the button, and waits for the report. */
  let isStarting = false;
  let drawn = "";

  function ask() {
    askedSetting = settingOf(store.get().scenario);
    lab ??= createLabSocket(connect, "u", { line: ({ undecided }) => receive(undecided), said: () => undefined, over });
    lab.start({ undecided: { scenario: askedSetting } });
  }

  function start() {
    if (isStarting) return;
    isStarting = true;
    ask();
    draw();
  }

  /** @param {Report} answer */
  function receive(answer) {
    [report, continuations] = [answer, continuationsIn(answer)];
    if (isStarting && askedSetting === settingOf(store.get().scenario)) showRound(0);
  }

  /** @param {string} refusal */
  function over(refusal) {
    if (isStarting && refusal) toast(refusal, { bad: true });
    isStarting = false;
    draw();
  }

  /** @param {number} round */
  function showRound(round) {
    if (!report) return;
    const { count } = report.rounds[round];
    if (store.get().scenario === report.scenario) return session.seek(count);
    open(report.scenario);
    session.expect(count);
  }

  /** @param {Continuation} continuation */
  function showContinuation(continuation) {
    if (!report) return;
    const link = linkOf(report, continuation);
    continuations.set(link, continuation); // the way back leads to this round
    open(link);
  }

  /** A challenge hides the panel. @returns {[string, Element[]]} its kind and content */
  function content() {
    const { scenario, trace, count, offersActions, aim } = store.get();
    const continuation = continuations.get(scenario);
    // Until its run has arrived, a published page has the link as it was typed, which equals none of Python's.
    if (aim || !trace.header) return ["", []];
    if (scenario === report?.scenario) {
      return ["round", roundView(report, roundAt(report, count), { showRound, showContinuation })];
    }
    if (continuation) return ["continuation", continuationView(continuation, showRound)];
    return offersActions ? ["offer", offer(isStarting, start)] : ["", []];
  }

  /** The adversary's ballots look like quiet retries, but they are the subject here. @param {boolean} isShown */
  function unfoldWhile(isShown) {
    const { unfolded } = store.get();
    if (isShown && !unfolded.has(ALL_FOLDS)) store.set({ unfolded: ALL_UNFOLDED });
    if (!isShown && unfolded === ALL_UNFOLDED) store.set({ unfolded: new Set() });
  }

  function draw() {
    const [kind, children] = content();
    const text = children.map((one) => one.textContent).join();
    if (text === drawn) return;
    drawn = text;
    unfoldWhile(kind === "round" || kind === "continuation");
    const hadFocus = root.matches(":focus-within");
    set(root, { hidden: !kind, "data-shows": kind, "aria-live": store.get().playing ? "off" : "polite" });
    fill(root, ...children);
    place(kind === "offer");
    if (hadFocus && !root.matches(":focus-within")) root.querySelector("button")?.focus();
  }

  /** Outside a tour, the offer stands with the counterexamples. @param {boolean} isOffer */
  function place(isOffer) {
    const next = byId("side-panel").querySelector("#tour-end") ?? byId(isOffer ? "properties" : "challenge");
    if (root.nextElementSibling === next) return;
    if (root.isConnected) set(byId("properties-fold"), { open: false });
    next.before(root);
  }

  store.watch(["scenario"], ({ scenario }) => {
    if (mayBeOfAdversary(scenario) && settingOf(scenario) !== askedSetting) ask();
  });
  store.watch(["scenario", "trace", "count", "aim"], draw);
}
