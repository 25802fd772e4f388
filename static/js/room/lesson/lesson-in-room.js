// A prepared lesson in a room: asks the server for the current step, and shows it in the tab “Class”
// or on the projector.
import { createHostControls } from "./host-controls.js";
import { createLessonOpener } from "./open-lesson.js";
import { isTaskOpen, resultsTable, stepLabel, stepText, taskProgress } from "./step-content.js";
import { stepSlide } from "./step-slide.js";
import { createStudentTask } from "./student-task.js";
import { createCountdown } from "../polls/countdown.js";
import { showOnProjector } from "../projector/slide.js";
import { isOpen, isPlayed } from "../state.js";
import { createMarks } from "../../lesson/marks.js";
import { namesIn } from "../../lesson/spans.js";
import { chooseView } from "../../lesson/step-look.js";
import { createStepPicture } from "../../lesson/step-picture.js";
import { joinUntil } from "../../text/live-text.js";
import { byId, el, fill, set, setText } from "../../ui/dom.js";
import { fillChanged } from "../../ui/refill.js";
import { removePanel } from "../remove-panel.js";
import { writtenText } from "../../ui/written.js";

/** @typedef {import("../../wire.js").RoomPage} Page */

/** @param {import("../types.js").LessonParts} parts @param {string} fragment of the opened address */
export function createLesson(parts, fragment) {
  const { stage, place, socket } = parts;
  const countdown = createCountdown(parts);
  const opener = place.mode === "host" ? createLessonOpener(parts, fragment) : null;
  const host = opener && createHostControls(parts, currentPage, countdown.control);
  const controls = place.mode === "viewer" ? createStudentTask(parts, currentPage) : host;
  const mark = createMarks(byId("diagram"));
  const showPicture = createStepPicture(stage);
  const head = el("p", { class: "over" });
  const title = el("h2", { id: "lesson-title", dir: "auto", tabindex: -1, "aria-live": "polite" });
  const content = el("div", { "aria-live": "polite" });
  const root = el("section", { id: "lesson", class: "lesson-step", "aria-labelledby": "lesson-title" },
    head, title, content, controls?.root);
  let requested = "";
  let drawn = "";
  let compared = 0;
  let observed = "";
  let wasInLobby = false;

  /** Null until the page of the room's step has come. */
  function currentPage() {
    const { page } = place.told;
    return page && !place.over && page.position.since === place.state?.lesson?.since ? page : null;
  }

  /** A host's page has the shortest solution, so it changes with the number of solutions. */
  function requestPage() {
    const page = currentPage();
    const wanted = JSON.stringify([place.state?.lesson, (host && page && taskProgress(page, place)?.done) || 0]);
    if (wanted !== requested) socket.command({ page: true });
    requested = wanted;
  }

  function draw() {
    opener?.openFromAddress();
    const { state } = place;
    const hasBegun = wasInLobby && !state?.lobby && !isOpen(state);
    if (host && !place.idle && hasBegun && state?.lesson?.step === 0) socket.command({ step: 1 });
    wasInLobby = Boolean(state?.lobby);
    if (!state?.lesson || place.over || place.game || isPlayed(state)) return clear();
    requestPage();
    const page = currentPage();
    set(byId("stage").ownerDocument.body, { "data-lesson": page?.task && isTaskOpen(page) ? "task" : true });
    if (!page) return;
    observe(page);
    compare(page);
    mark(namesIn(page.text.flat()));
    showLook(page);
    const clock = state.question ? null : countdown.clock();
    if (place.mode === "screen") showOnProjector("lesson", stepSlide(page, place, clock, narration()));
    else drawPanel(page, clock);
  }

  /** The step's state view, and the handles that a partition needs. @param {Page | null} page */
  function showLook(page) {
    const { description, trace } = stage.store.get();
    const paragraphs = page ? [...page.text, ...page.explanation] : [];
    stage.store.set({ stepView: page ? chooseView(page.view, paragraphs, description.views, trace.events) : "" });
    const [[scenario, picture] = []] = Object.entries(page?.picture ?? {});
    showPicture(place.exploring ? null : scenario, picture);
    const mayPartition = page?.task && isTaskOpen(page) && !page.task.button && "partition" in page.task.allowed;
    set(byId("stage").ownerDocument.body, { "data-partitioning": Boolean(mayPartition) && place.mode === "viewer" });
  }

  /** The stage's large sentence. */
  function narration() {
    return stage.store.get().count > 0 ? writtenText(byId("situation")) : "";
  }

  /** The step's node, while its run is on the stage. In between, everybody may choose another view.
   * @param {Page | null} page */
  function observe(page) {
    const sees = page?.sees?.[joinUntil(stage.store.get())] ?? "";
    const wanted = sees && `${page?.position.since} ${sees}`;
    if (wanted === observed) return;
    observed = wanted;
    stage.store.set({ sees });
  }

  /** Not on phones: each would load the other run over a socket of its own. @param {Page} page */
  function compare({ versus, position: { since } }) {
    const other = versus[joinUntil(stage.store.get())];
    if (place.mode === "viewer" || compared === since || !other) return;
    compared = since;
    stage.branches.linked(place.shown, other);
  }

  /** @param {Page} page @param {HTMLElement | null} clock */
  function drawPanel(page, clock) {
    const isNew = !root.isConnected;
    if (isNew) byId("class-panel").prepend(...(host ? [host.navigation] : []), root);
    fill(head, place.state?.found ? "One of you found this" : stepLabel(page), clock);
    if (drawn !== JSON.stringify(page.position)) {
      drawn = JSON.stringify(page.position);
      setText(title, page.title);
      fillChanged(content, [page.results ? resultsTable(page.results) : stepText(page)]);
      stage.openTab("tab-class");
      if (page.position.hints === 0) byId("class-panel").scrollTop = 0;
    }
    controls?.draw(page);
    // A live region that arrives with its text is not read aloud.
    if (isNew && !host && !place.state?.question) title.focus();
  }

  function clear() {
    removePanel(root);
    if (host) removePanel(host.navigation);
    drawn = "";
    mark([]);
    observe(null);
    showLook(null);
    set(byId("stage").ownerDocument.body, { "data-lesson": false });
    showOnProjector("lesson", null);
  }

  if (place.mode === "screen") stage.store.watch(["trace", "count"], draw);
  return { draw, open: () => opener?.openDialog(currentPage()?.teaching?.titles ?? []) };
}
