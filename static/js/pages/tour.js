// A guided tour, or a teacher's own lesson, on the stage or in another site's frame.
import { markdownIn, protocolOf, readPath, stepAddress } from "../lesson/link.js";
import { problemsOf, readLesson, solveTask } from "../lesson/load.js";
import { connectParameterForm } from "../stage/connect-parameter-form.js";
import { followEmbedOptions, showUnopened, startTour } from "../tour/start-tour.js";
import { byId, el, isEmbedded } from "../ui/dom.js";
import { addressOfPath, currentPath } from "../ui/site.js";

const { name, step } = readPath(currentPath());
const builtIn = JSON.parse(byId("lesson").textContent ?? "null");
const embedded = isEmbedded();
if (embedded) followEmbedOptions(window);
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
  showUnopened(document.body, line ? `Line ${line}: ${sentence}` : sentence,
    el("a", { href: `/learn/${name}/1${location.hash}`, rel: "noopener" }, "Open in Parley"));
}

/** @param {import("../wire.js").Lesson} lesson @param {string} fragment */
function start(lesson, fragment) {
  startTour({ lesson, fragment, solve: solveTask },
    (stage) => connectParameterForm(stage, (text) => stage.openChanged(text, false)), window);
}
