// A challenge on the stage. The server's report of each run says whether it is solved. For hints,
// and for whether a solution with fewer faults exists, the server searches for a counterexample.
import { challengeResult } from "./check-solution.js";
import { whatHappenedInstead, whyItWorked } from "./explain-attempt.js";
import { goalCount, unknownInGoal } from "./goal.js";
import { readChallenge } from "./read-link.js";
import { challengeKey, withoutFaults } from "./link.js";
import { goalText, HINTS_WITHOUT_SOLUTION, solvedText, whyUnsolved } from "./task-and-result-texts.js";
import { createChallengePanel } from "./panel.js";
import { isSolved, markCurrent, markSolved, rememberSolved } from "./remember-solved.js";
import { createLabSocket } from "../connection/lab-socket.js";
import { AFTER_START, bestCount } from "../player/opening-position.js";
import { SEARCHED } from "../text/fault-counts.js";
import { hasEnd, joinUntil, sameRun } from "../text/live-text.js";
import { comparableStart } from "../text/run-names.js";
import { copyText } from "../ui/clipboard.js";
import { byId, recallInTab, rememberInTab, set } from "../ui/dom.js";
import { publicLink } from "../ui/public-link.js";

/** @typedef {import("./link.js").Challenge} Challenge */
/** @typedef {import("../connection/lab-socket.js").Finding & {clean: number}} Answer */
/**
 * @typedef {object} Held
 * @property {string} aim as the address has it
 * @property {string} link what tells it from others
 * @property {string} start the run that it begins with
 * @property {Challenge} challenge
 * @property {Answer | null} answer what the search knows
 * @property {import("./panel.js").Step[] | null} steps all hints
 * @property {number} hints taken
 * @property {string} shown the search's own run, once it was shown
 * @property {string} watched the last solution whose goal the playhead has reached
 * @property {boolean} done solved, and the run has not changed since
 */

const SECONDS = 10;
/** After a reload, this run is still the user's own solution. */
const OWN_SOLUTION_KEY = "parley.own-solution";

/**
 * @param {object} stage
 * @param {import("../store.js").Store} stage.store
 * @param {ReturnType<typeof import("../player/session.js").createSession>} stage.session
 * @param {import("../connection/lab-socket.js").Connect} stage.connect
 * @param {(text: string) => void} stage.open shows another run
 * @param {(tab: string) => void} stage.openTab of the side panel
 * @param {{update: (view: {faults: string[] | null}) => void}} stage.diagram
 * @param {() => string} stage.link to the run, with the challenge's rules
 * @param {import("../ui/toast.js").Toast} stage.toast
 */
export function createChallenge({ store, session, connect, open, openTab, diagram, link: linkToRun, toast }) {
  const { description } = store.get();
  const body = byId("stage").ownerDocument.body;
  /** @type {Held | null} */
  let held = null;
  /** @type {((answer: Answer) => void) | null} what waits for the search */
  let then = null;
  /** The last run that was judged. */
  let judged = "";
  /** The count at which the run on the stage solves the challenge, while the playhead is before it. */
  let awaitedCount = Infinity;
  const panel = createChallengePanel({ hint, solution, impossible, again, handIn, leave, open: () => openTab("tab-why") });
  const lab = createLabSocket(connect, "c", {
    line: ({ finding }) => finding && learn(finding),
    said: (sentence) => held?.done || panel.say(sentence),
    over: (sentence) => sentence && panel.say(sentence, true),
  });

  /** @param {import("../store.js").State} state */
  function read(state) {
    const { aim } = state;
    const scenario = joinUntil(state);
    if (held?.aim === aim) return draw();
    if (!aim && held && away()) return undefined;
    lab.stop();
    held = then = null;
    set(body, { "data-locked": null });
    diagram.update({ faults: null });
    store.set({ hidesTwins: false, hidesLies: false, allowedFaults: null });
    markCurrent(byId("challenges"), `${scenario}#${aim}`);
    if (!aim) return panel.end();
    openTab("tab-why");
    const found = readChallenge(aim, description);
    const link = `${withoutFaults(scenario)}#${aim}`;
    const known = description.challenges.find((one) => challengeKey(one.link) === challengeKey(link));
    if ("wrong" in found) {
      panel.begin({ head: "Challenge", title: "This link contains no valid challenge", text: "", asks: false, locked: true });
      return panel.say(found.wrong, true);
    }
    const { challenge } = found;
    const { locked } = challenge;
    held = {
      aim, challenge, link: known?.link ?? link, start: (known?.link ?? link).split("#")[0],
      answer: null, steps: null, hints: 0, shown: "", watched: "", done: false,
    };
    set(body, { "data-locked": locked });
    const allowedFaults = Object.keys(challenge.allowed).filter((kind) => challenge.allowed[kind] > 0);
    diagram.update({ faults: allowedFaults });
    store.set({ hidesTwins: !challenge.allowed.twin, hidesLies: !challenge.allowed.traitor, allowedFaults });
    panel.begin({
      head: `Challenge${known ? ` · ${known.level}` : ""}${isSolved(held.link) ? " · solved before" : ""}`,
      title: known?.title ?? goalText(challenge.goal, description.properties), text: known?.text ?? "",
      asks: known?.asks ?? false, locked,
    });
    return draw();
  }

  /** Whether the run on the stage is not the challenge's any more: it has other parameters. */
  const away = () => held !== null && !sameRun(comparableStart(store.get().scenario), comparableStart(held.start));

  function draw() {
    const { trace: { done, header, report }, fresh, aim } = store.get();
    awaitedCount = Infinity;
    if (!held || !done || !header || !report) return undefined;
    const isNewRun = header.text !== judged;
    if (isNewRun && held.done) {
      held.done = false;
      panel.unsolved();
    }
    if (away()) {
      panel.changed(true);
      panel.offerHandIn(false);
      panel.explain([]);
      panel.say("The challenge needs its own parameters. Press “Start again”.", true);
      return store.set({ aim: "" });
    }
    if (aim !== held.aim) return store.set({ aim: held.aim });
    const { challenge, start, shown } = held;
    const unknown = unknownInGoal(challenge.goal, /** @type {any} */ (report));
    if (unknown) return panel.say(unknown, true);
    const now = challengeResult(challenge, start, header.text, /** @type {any} */ (report));
    panel.count(challenge, now, report.budget.at_will);
    const isShown = sameRun(header.text, shown);
    const isStart = sameRun(header.text, start);
    panel.changed(!isStart, isShown);
    if (!isShown) held.shown = ""; // what is done from here on is one's own
    const isOwn = sameRun(header.text, recallInTab(OWN_SOLUTION_KEY, ""));
    const rather = whyUnsolved(now, { shown: isShown, fresh: fresh && !isOwn, isStart });
    if (rather === null) rememberInTab(OWN_SOLUTION_KEY, header.text);
    const isSolution = now.reached && now.wrong.length === 0 && !isShown;
    if (now.wrong.length > 0) openTab("tab-why");
    if (isNewRun && (isShown || rather === null)) showGoal(isShown ? session.seek : session.playTo);
    judged = header.text;
    if (rather === null) return drawSolution(held, header.text, now.faults);
    panel.offerHandIn(isSolution && !isStart, true);
    const hasFailed = !now.reached && now.wrong.length === 0 && !isStart;
    panel.explain(hasFailed ? whatHappenedInstead(/** @type {any} */ (report), start) : []);
    panel.say(rather, now.wrong.length > 0);
    if (isNewRun && rather) revealResult();
    return undefined;
  }

  /** In a narrow window the panel is a sheet, which closes after an action. */
  function revealResult() {
    if (byId("side-panel").getClientRects().length === 0) openTab("tab-why");
    panel.scrollToResult();
  }

  /** Says “Solved” and why, as soon as the playhead has reached the goal.
   * @param {Held} taken @param {string} text the run on the stage @param {number} faults */
  function drawSolution(taken, text, faults) {
    const { trace, count } = store.get();
    const goalAt = countAtGoal();
    if (count >= goalAt) taken.watched = text;
    const isWatched = taken.watched === text;
    panel.explain(isWatched ? whyItWorked(taken.challenge.goal, trace, /** @type {any} */ (trace.report), goalAt) : []);
    panel.offerHandIn(isWatched);
    if (!isWatched) {
      awaitedCount = goalAt;
      return panel.say("Let the run play, and watch what happens.");
    }
    win();
    panel.say(solvedText(faults, taken.answer));
    if (faults > 0 && !taken.answer) ask(draw);
    return undefined;
  }

  /** Counts the events up to the goal, in a run that reaches it. */
  function countAtGoal() {
    const { events, report } = store.get().trace;
    return goalCount(held?.challenge.goal ?? "", /** @type {any} */ (report), events, true) ?? bestCount(events);
  }

  /** Waits until the session has placed the playhead in the new run. @param {(count: number) => void} go */
  function showGoal(go) {
    const count = countAtGoal();
    queueMicrotask(() => go(count));
  }

  /** Solved, by hand. */
  function win() {
    if (!held || held.done) return;
    held.done = true;
    held.hints = 0;
    openTab("tab-why");
    rememberSolved(held.link);
    markSolved(byId("challenges"));
    panel.solved(description.challenges.find(({ link }) => !isSolved(link)) ?? null);
  }

  /** What the search knows, as soon as it knows it. @param {(answer: Answer) => void} next */
  function ask(next) {
    if (!held) return;
    if (held.answer) return next(held.answer);
    then = next;
    const { challenge: { allowed, goal }, start } = held;
    const faults = Object.fromEntries(Object.entries(allowed).filter(([kind]) => SEARCHED.includes(kind)));
    lab.start({ find: { scenario: start, property: goal, faults, seconds: SECONDS, fair: true } });
  }

  /** @param {Answer} answer */
  function learn(answer) {
    if (!held) return;
    held.answer = answer;
    if (!held.done) panel.say("");
    draw(); // the search's progress has replaced the result
    then?.(answer);
    then = null;
  }

  function hint() {
    ask(({ found, verdict, said }) => {
      if (!held) return;
      if (!found && verdict === "gave up") return panel.say(said);
      const known = new Set(store.get().trace.events.map(({ text }) => text));
      held.steps ??= found ? found.told.filter(({ text }) => !known.has(text)) : HINTS_WITHOUT_SOLUTION;
      held.hints += 1;
      panel.steps(held.steps.slice(0, held.hints), held.hints < held.steps.length, Boolean(found));
    });
  }

  function solution() {
    ask(({ found, said }) => {
      if (!held || !found) return panel.say(said);
      held.shown = found.scenario;
      open(found.scenario);
    });
  }

  function impossible() {
    ask(({ verdict, said }) => {
      if (verdict === "found") return panel.say("It can be done. Look again, or take a hint.");
      if (verdict === "gave up") return panel.say(`The search could not decide this. ${said}`);
      panel.say("You are right: the search has tried every run within these bounds, and none does it.");
      return win();
    });
  }

  function again() {
    if (!held) return;
    open(held.start);
    if (hasEnd(held.start)) session.expect(AFTER_START);
  }

  /** `parley check` reads the link without opening it, so a local address does no harm. */
  async function handIn() {
    if (await copyText(publicLink(linkToRun()))) toast("Link copied.", { hint: "It contains your solution. Paste it where you hand in your work." });
    else byId("share").click(); // that dialog has a field to copy from
  }

  function leave() {
    held = null;
    store.set({ aim: "" });
    panel.end();
    session.noted();
  }

  store.watch(["aim"], read);
  store.watch(["trace"], draw);
  store.watch(["count"], ({ count }) => count >= awaitedCount && draw());
}
