// A guided tour, or a teacher's own lesson, on the stage or in another site's frame.
import { markdownIn, protocolOf, readPath, stepAddress } from "../lesson/link.js";
import { problemsOf, readLesson } from "../lesson/load.js";
import { createParameterForm } from "../panels/parameter-form.js";
import { memoryHistory } from "../player/undo-history.js";
import { createStage } from "../stage/create-stage.js";
import { addServerFeatures } from "../stage/server-features.js";
import { createTourMenu } from "../tour/menu.js";
import { createTour } from "../tour/tour.js";
import { byId, el, fill, isEmbedded } from "../ui/dom.js";
import { addressOfPath, currentPath } from "../ui/site.js";

const SHORTCUTS = [
  { keys: ["PageUp"], shown: "PgUp", words: "the tour’s Back", run: () => byId("tour-back").click() },
  { keys: ["PageDown"], shown: "PgDn", words: "the tour’s Next", run: () => byId("tour-next").click() },
];

const { name, step } = readPath(currentPath());
const builtIn = JSON.parse(byId("lesson").textContent ?? "null");
const embedded = isEmbedded();
if (embedded) {
  document.documentElement.dataset.theme = new URLSearchParams(location.hash.slice(1)).get("theme") ?? "system";
  // The browser does not load a frame again when only the fragment of its `src` changes.
  window.addEventListener("hashchange", () => location.reload());
}
if (builtIn) start(builtIn, embedded ? location.hash : "");
else if (embedded) void markdownIn(location.hash).then(readLesson).then(startEmbeddedOwn, showMistake);
else void startOwn(location.hash);

/** @param {string} fragment */
async function startOwn(fragment) {
  window.addEventListener("hashchange", () => location.hash.startsWith("#lesson=") && location.reload());
  const file = await markdownIn(fragment).then(readLesson).catch(() => null);
  const moment = file?.lesson.steps[step - 1]?.moment;
  if (moment && protocolOf(moment) === new URLSearchParams(location.search).get("protocol")) start(file.lesson, fragment);
  else location.replace(addressOfPath(currentPath() + fragment)); // that page corrects the address, or explains the mistake
}

/** The editor must not be framed, so this page corrects its own address. @param {import("../wire.js").LessonFile} file */
function startEmbeddedOwn({ lesson }) {
  const nearest = Math.min(Math.max(step, 1), lesson.steps.length);
  const address = stepAddress({ name, lesson, fragment: "", embedded }, nearest);
  if (address === currentPath() + location.search) start(lesson, location.hash);
  else location.replace(addressOfPath(address + location.hash));
}

/** @param {unknown} error */
function showMistake(error) {
  const [{ line, sentence }] = problemsOf(error);
  document.body.className = "tour-problem";
  fill(document.body, el("main", {}, el("h1", {}, "This lesson cannot be opened"),
    el("p", {}, line ? `Line ${line}: ${sentence}` : sentence),
    el("p", {}, el("a", { href: `/learn/${name}/1${location.hash}`, rel: "noopener" }, "Open in Parley"))));
}

/** @param {import("../wire.js").Lesson} lesson @param {string} fragment */
function start(lesson, fragment) {
  // The browser's Back goes through the steps, so Undo has a history of its own.
  const history = memoryHistory(() => true, (state) => void stage.session.back(state, ""));
  const stage = createStage({ scenario: lesson.steps[step - 1].moment.scenario, fragment: "", history, shortcuts: SHORTCUTS });
  createParameterForm(stage.store, (text) => stage.openChanged(text, false));
  if (!embedded) addServerFeatures(stage);
  const tour = { name, lesson, fragment, embedded };
  createTourMenu(stage, tour, window);
  createTour(stage, tour, window);
  byId("skip").addEventListener("click", (event) => {
    event.preventDefault(); // the fragment holds the lesson
    byId("diagram").focus();
  });
}
