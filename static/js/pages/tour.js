// A guided tour, or a teacher's own lesson, on the stage.
import { markdownIn, protocolOf, readPath } from "../lesson/link.js";
import { readLesson } from "../lesson/load.js";
import { createParameterForm } from "../panels/parameter-form.js";
import { memoryHistory } from "../player/undo-history.js";
import { createStage } from "../stage/create-stage.js";
import { addServerFeatures } from "../stage/server-features.js";
import { createTourMenu } from "../tour/menu.js";
import { createTour } from "../tour/tour.js";
import { byId } from "../ui/dom.js";

const SHORTCUTS = [
  { keys: ["PageUp"], shown: "PgUp", words: "the tour’s Back", run: () => byId("tour-back").click() },
  { keys: ["PageDown"], shown: "PgDn", words: "the tour’s Next", run: () => byId("tour-next").click() },
];

const { name, step } = readPath(location.pathname);
const builtIn = JSON.parse(byId("lesson").textContent ?? "null");
if (builtIn) start(builtIn, "");
else void startOwn(location.hash);

/** @param {string} fragment */
async function startOwn(fragment) {
  window.addEventListener("hashchange", () => location.hash.startsWith("#lesson=") && location.reload());
  const file = await markdownIn(fragment).then(readLesson).catch(() => null);
  const moment = file?.lesson.steps[step - 1]?.moment;
  if (moment && protocolOf(moment) === new URLSearchParams(location.search).get("protocol")) start(file.lesson, fragment);
  else location.replace(location.pathname + fragment); // that page corrects the address, or explains the mistake
}

/** @param {import("../wire.js").Lesson} lesson @param {string} fragment */
function start(lesson, fragment) {
  // The browser's Back goes through the steps, so Undo has a history of its own.
  const history = memoryHistory(() => true, (state) => void stage.session.back(state, ""));
  const stage = createStage({ scenario: lesson.steps[step - 1].moment.scenario, fragment: "", history, shortcuts: SHORTCUTS });
  createParameterForm(stage.store, (text) => stage.openChanged(text, false));
  addServerFeatures(stage);
  const tour = { name, lesson, fragment };
  createTourMenu(stage, tour, window);
  createTour(stage, tour, window);
  byId("skip").addEventListener("click", (event) => {
    event.preventDefault(); // the fragment holds the lesson
    byId("diagram").focus();
  });
}
