// A tour in a published folder. Python loads only when the reader changes something.
// playground/features/static_site/tour_pages.py writes the pages and the lesson's file.
import { request } from "../connection/request.js";
import { protocolOf, readPath, stepAddress } from "../lesson/link.js";
import { buttonSettings, withSettings } from "../lesson/settings.js";
import { createDescribedForm } from "../own-protocol/parameter-form.js";
import { readPublished, useRecordingsAndPython } from "../published/published-page.js";
import { recordingKey } from "../standalone/recording.js";
import { followEmbedOptions, showUnopened, startTour } from "../tour/start-tour.js";
import { button, isEmbedded } from "../ui/dom.js";
import { addressOfPath, currentPath } from "../ui/site.js";

/** @typedef {import("../wire.js").Lesson} Lesson */
/** A task without a solution has a sentence that says why.
 * @typedef {{lesson: Lesson, solutions: Record<string, import("../wire.js").SolutionStep[] | string>}} PublishedLesson */

const { name, step: ownStep } = readPath(currentPath());
const embedded = isEmbedded();
if (embedded) followEmbedOptions(window);
request(`/learn/${name}/lesson.json`, { cache: "no-cache" }) // an update keeps the file's name
  .then((response) => response.json())
  .then(start, ({ message }) =>
    showUnopened(
      document.body,
      message,
      button({ class: "button" }, () => location.reload(), "Try again"),
    ),
  );

/** @param {PublishedLesson} file */
function start({ lesson, solutions }) {
  const fragment = embedded ? location.hash : "";
  const address = addressOfPath(stepAddress({ name, lesson, fragment, embedded }, wantedStep(lesson)));
  history.replaceState(null, "", address);

  /** @param {import("../wire.js").LessonTask} task */
  async function solve({ link }) {
    const solution = solutions[link];
    if (typeof solution === "string") throw new Error(solution);
    return solution;
  }

  const published = readPublished();
  const recordings = { ...published.recordings, ...afterButtons(lesson, published.recordings) };
  const python = useRecordingsAndPython({ ...published, recordings });
  const nearest = (/** @type {string} */ scenario) => python.call("nearest", { scenario });
  startTour({ lesson, fragment, solve }, (stage) => createDescribedForm(stage, nearest), window);
}

/** A task's button asks for a run of the solution, but with its parameters in another order.
 * @param {Lesson} lesson @param {Record<string, string>} recordings @returns {Record<string, string>} */
function afterButtons({ steps }, recordings) {
  const sorted = (/** @type {string} */ text) => text.split(/[?&]/).sort().join("&");
  const paths = new Map(Object.entries(recordings).map(([key, path]) => [sorted(key), path]));
  const keys = steps.flatMap(({ task }) =>
    task ? recordingKey(withSettings(task.start.scenario, buttonSettings(task))) : [],
  );
  return Object.fromEntries(keys.map((key) => [key, paths.get(sorted(key))]).filter(([, path]) => path));
}

/** The page of a later step with this protocol leads here with `?step=`. @param {Lesson} lesson */
function wantedStep({ steps }) {
  const asked = Number(new URLSearchParams(location.search).get("step"));
  const moment = steps[asked - 1]?.moment;
  return moment && protocolOf(moment) === protocolOf(steps[ownStep - 1].moment) ? asked : ownStep;
}
