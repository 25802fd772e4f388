// Leads one reader through a lesson: the step in the address, Next and Back, questions and tasks.
import { extraInterventions, taskResult } from "../challenges/check-task.js";
import { goalCount } from "../challenges/goal.js";
import { isSolved } from "../exercises/progress.js";
import { OWN, protocolOf, readPath, stepAddress } from "../lesson/link.js";
import { isMistake } from "../lesson/load.js";
import { createMarks } from "../lesson/marks.js";
import { buttonSettings, hasSettings, withSettings } from "../lesson/settings.js";
import { countAfterAction } from "../player/after-change.js";
import { isLive } from "../player/live.js";
import { isAtEnd } from "../player/session.js";
import { isRequest } from "../text/intervention-text.js";
import { joinUntil, sameRun } from "../text/live-text.js";
import { byId, focused, recallInTab, rememberInTab, set } from "../ui/dom.js";
import { addressOfPath, currentPath } from "../ui/site.js";
import { answeredByHand, continuesRun, isOpen, momentOf, ownMoment, UNTRIED } from "./attempt.js";
import { createLook } from "./look.js";
import { createMoments } from "./moments.js";
import { drawAttempt, drawStep, followingLink, markHiddenOptions, namesShown, scrollToHint, scrollToLatest, unfoldText } from "./panel.js";
import { rememberStep } from "./progress.js";

/** `fragment` carries an own lesson, and the options of an embed.
 * @typedef {{name: string, lesson: import("../wire.js").Lesson, fragment: string, embedded: boolean,
 *   solve: typeof import("../lesson/load.js").solveTask}} Tour */
/** @typedef {import("./attempt.js").Attempt} Attempt */
/** @typedef {import("./attempt.js").LessonMoment} LessonMoment */

/** @param {import("../stage/create-stage.js").Stage} stage @param {Tour} tour @param {Window} tab */
export function createTour(stage, tour, tab) {
  const { store } = stage;
  const { steps, title } = tour.lesson;
  const { spoilers: usualSpoilers, description: { slug } } = store.get();
  const storageKey = `parley.attempts.${tour.name}${tour.fragment}`;
  /** Set while the tour moves to the page of another protocol, which then takes up the focus. */
  const continuedKey = `parley.continued.${tour.name}`;
  const moments = createMoments(stage, () => tab.matchMedia("(prefers-reduced-motion: reduce)").matches, arrived);
  const look = createLook(stage, steps, draw);
  const mark = createMarks(byId("diagram"), byId("map"));
  /** @type {{[number: number]: Attempt}} */
  let attempts = {};
  let number = 1;
  let notice = "";
  let hasLook = false;
  /** The last run that the tour has shown or judged. */
  let knownRun = "";
  /** The request for this step's solution. While it is pending or has failed, Next leaves the step.
   * @type {Promise<unknown> | null} */
  let solving = null;
  /** The notice about a request for the solution that failed, and may succeed the next time. */
  let failureNotice = "";

  const step = () => steps[number - 1];
  const attempt = () => attempts[number] ?? UNTRIED;
  /** @type {import("./panel.js").Actions} */
  const actions = {
    go,
    choose: (choice) => advance({ choice, done: true }),
    hint() {
      respond({ hints: attempt().hints + 1 });
      scrollToHint();
    },
    retrySolution(task) {
      byId("tour-next").focus(); // the pressed button disappears
      void showSolution(task);
    },
    apply: (task) => stage.openChanged(withSettings(joinUntil(store.get()), buttonSettings(task)), false),
    returnToStep() {
      save({ onOwn: false, solutionShown: 0, done: attempt().done && !step().task });
      showAttempt();
    },
    showOwn() {
      save({ onOwn: true });
      showAttempt();
    },
    detour: (moment) => protocolOf(moment) === slug && show(moment, continuesRun(step(), moment) ? step().moment.count : null),
    showMessage: look.showMessage,
  };

  /** @param {Partial<Attempt>} changes */
  function save(changes) {
    attempts = { ...attempts, [number]: { ...attempt(), ...changes } };
    rememberInTab(storageKey, JSON.stringify(attempts));
  }

  function draw() {
    const away = !moments.isLoading() && !sameRun(store.get().scenario, momentOf(step(), attempt()).scenario);
    const { task } = step();
    const offersButton = task !== null && !hasSettings(joinUntil(store.get()), buttonSettings(task));
    const isLast = number === steps.length;
    const offersRetry = notice !== "" && notice === failureNotice;
    const view = { number, isLast, embedded: tour.embedded, step: step(), attempt: attempt(), away, offersButton, offersRetry, notice, solving: solving !== null };
    drawAttempt(view, actions);
    mark(namesShown(view));
    look.draw(number, attempt());
    set(byId("diagram"), { "aria-busy": String(moments.isLoading()) });
  }

  function arrived() {
    if (!hasLook) look.begin(number);
    hasLook = true;
    draw();
  }

  /** @param {Partial<Attempt>} changes */
  function respond(changes) {
    save(changes);
    store.set({ selection: null });
    stage.openTab("tab-tour");
    draw();
    scrollToLatest();
  }

  /** @param {LessonMoment} moment @param {number | null} [playFrom] */
  function show(moment, playFrom) {
    [knownRun, notice] = [moment.scenario, ""];
    stage.closeDrawer();
    // The reader's own run is compared with the step's too, but only a lesson asks for the original's arrows.
    const ghosts = Boolean(step().moment.versus || (moment.versus && moment.scenario !== attempt().own));
    store.set({ whatif: { ...store.get().whatif, ghosts } });
    moments.show(moment, playFrom);
    stage.openTab("tab-tour");
    draw();
  }

  function showAttempt() {
    // The future may also answer a later step's question. Only a task without a button needs its arrows.
    const { task } = step();
    store.set({ spoilers: task !== null && (!task.button || task.interventions.some((one) => !isRequest(one))) });
    show((attempt().onOwn ? ownMoment : momentOf)(step(), attempt()));
  }

  /** Plays up to the answer, or to the next change of the solution. @param {Partial<Attempt>} changes */
  function advance(changes) {
    save({ ...changes, onOwn: false });
    const moment = momentOf(step(), attempt());
    show(moment, moment === step().moment ? null : step().moment.count ?? 0);
    scrollToLatest();
  }

  /** Shows the step that the address names. */
  function enter() {
    attempts = JSON.parse(recallInTab(storageKey, "{}"));
    [number, solving, hasLook] = [readPath(currentPath(tab.location)).step, null, false];
    if (tour.name !== OWN) rememberStep(tour.name, number, steps.length);
    if (tour.embedded) set(byId("open-tour"), { href: stepAddress({ ...tour, embedded: false }, number) });
    drawStep(steps, number, actions);
    showAttempt();
    checkExercise();
    writeTitle();
  }

  /** @param {number} target */
  function go(target) {
    if (target < 1 || (tour.embedded && target > steps.length)) return;
    if (target > steps.length) return tab.location.assign(addressOfPath((followingLink() ?? byId("tour-list")).getAttribute("href") ?? "/learn/"));
    if (!step().task) save({ onOwn: false });
    const address = addressOfPath(stepAddress(tour, target));
    // The page's parameter form and texts belong to one protocol.
    const needsOtherPage = protocolOf(steps[target - 1].moment) !== slug;
    if (needsOtherPage) rememberInTab(continuedKey, "yes");
    // A frame shares the browser's history with the page around it, so it adds no entry.
    if (needsOtherPage) return tour.embedded ? tab.location.replace(address) : tab.location.assign(address);
    if (tour.embedded) tab.history.replaceState(null, "", address);
    else if (target !== number) tab.history.pushState(null, "", address);
    enter();
    // Back and Next keep the focus, so that they can be pressed again.
    if (!focused()?.closest(".tour-buttons")) byId("tour-heading").focus({ preventScroll: true });
    // In a low window the whole page scrolls. A frame must not move the page around it.
    tab.scrollTo(0, 0);
  }

  function next() {
    const { task } = step();
    if (!isOpen(step(), attempt()) || solving) go(number + 1);
    else if (!task) advance({ done: true });
    else if (attempt().solution.length > 0) advance({ solutionShown: attempt().solutionShown + 1 });
    else void showSolution(task);
  }

  /** @param {import("../wire.js").LessonTask} task */
  async function showSolution(task) {
    const request = tour.solve(task).catch((/** @type {Error} */ error) => error);
    [solving, notice] = [request, "Searching for a solution… Next skips this task."];
    respond({});
    const solution = await request;
    if (solving !== request || attempt().done) return;
    if (solution instanceof Error) {
      notice = `${solution.message} Next skips this task.`;
      failureNotice = isMistake(solution) ? "" : notice;
      return respond({});
    }
    solving = null;
    advance({ solution, solutionShown: 1 });
  }

  /** Reacts to what the reader does with the stage's own controls. */
  function observe() {
    const { trace, count, tick, playing } = store.get();
    if (moments.isLoading() || !trace.done || trace.header?.text !== store.get().scenario) return;
    const scenario = joinUntil(store.get());
    const answer = !attempt().done && answeredByHand(step(), { scenario, count, atEnd: isAtEnd({ trace, count }) });
    if (answer) respond(answer);
    if (scenario === knownRun) return;
    const [added, onlyLonger] = [extraInterventions(scenario, knownRun), sameRun(scenario, knownRun)];
    knownRun = scenario;
    const onOwn = !sameRun(scenario, momentOf(step(), attempt()).scenario);
    save({ onOwn, own: onOwn ? scenario : attempt().own });
    const { task } = step();
    const report = /** @type {import("../wire.js").Report} */ (trace.report);
    if (!task || !report) return onlyLonger ? undefined : respond({});
    const { solved, wrong } = taskResult(task, scenario, report);
    // A live run grows while it plays. That matters only if the reader's change now reaches the goal.
    if (onlyLonger && (attempt().done || !onOwn || !solved)) return;
    notice = wrong.length > 0 ? `Not allowed in this task: ${wrong.join("; ")}. Press Undo.`
      : `Not solved yet. ${store.get().stepSituation?.(trace, trace.events.length)?.text ?? ""}`;
    if (!onOwn) notice = "";
    if (solved) {
      stage.closeDrawer();
      moments.playTo(goalCount(task.goal, report, trace.events, isLive(trace)), count);
    } else if (onOwn && !playing) {
      // The next action may depend on this one: only a node that is down offers “Restart”.
      const effect = countAfterAction({ events: trace.events, count, tick }, trace.events, added);
      if (effect > count) moments.playTo(effect, effect);
    }
    if (solved || wrong.length > 0 || !store.get().selection) return respond({ done: solved });
    // The reader may have selected the subject of the next action before this run arrived. Its actions stay in front.
    save({ done: false });
    draw();
  }

  function checkExercise() {
    const { exercise } = step();
    if (exercise && isSolved(exercise.name)) respond({ done: true });
  }

  function writeTitle() {
    tab.document.title = `${title}, step ${number} · Parley`;
  }

  store.set({ stepView: store.get().description.views[0]?.name ?? "" });
  enter();
  if (recallInTab(continuedKey, "")) {
    rememberInTab(continuedKey, "");
    byId("tour-heading").focus({ preventScroll: true });
  }
  store.watch(["trace", "count"], () => queueMicrotask(observe));
  store.watch(["branches", "sees"], writeTitle); // the stage writes the run's name, which may be an answer
  store.watch(["selection"], ({ selection }) => selection || stage.openTab("tab-tour"));
  // The state view grows while an answer plays, which must not push the reply out of sight.
  new ResizeObserver(() => attempt().done && scrollToLatest()).observe(byId("tour-scroll"));
  new ResizeObserver(markHiddenOptions).observe(byId("tour-scroll"));
  byId("tour-scroll").addEventListener("scroll", markHiddenOptions, { passive: true });
  byId("tour-next").addEventListener("click", next);
  byId("tour-fold").addEventListener("click", () => unfoldText(byId("tour-fold").matches('[aria-expanded="false"]')));
  byId("tour-back").addEventListener("click", () => go(number - 1));
  byId("tour-restart").addEventListener("click", () => {
    attempts = {};
    save({});
    go(1);
  });
  tab.addEventListener("popstate", enter);
  tab.addEventListener("storage", checkExercise);
  // The tab remembers “Hide the future” for its next page.
  tab.addEventListener("pagehide", () => store.set({ spoilers: usualSpoilers }));
  tab.addEventListener("pageshow", ({ persisted }) => persisted && enter());
}
