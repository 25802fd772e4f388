// The stage in a saved web page: a recording, or with Python a run that the reader can change.
import { createDrawingStage } from "../own-diagram/on-stage.js";
import { followDescription } from "../own-protocol/described-parts.js";
import { createDescribedForm } from "../own-protocol/parameter-form.js";
import { memoryHistory } from "../player/undo-history.js";
import { openSavedRun } from "../saved-page/saved-run.js";
import { offerWatchOnStage } from "../stage/connect-watch.js";
import { createStage } from "../stage/create-stage.js";
import { loadChallengeWhenNeeded } from "../stage/load-challenge.js";
import { byId, setText, show } from "../ui/dom.js";
import { passSlideKeysToParent } from "../ui/slide-keys.js";

/** @typedef {import("../stage/create-stage.js").Stage} Stage */

const KEYS_FOR_TWO_RUNS = ["b", "g"];

void openSavedRun(({ scenario, description, fragment, recordings }, python) => {
  // The address of a file can have no other path or query.
  const history = memoryHistory(
    () => true,
    (state, place) => stage.session.back(state, place),
  );
  const isOneRun = !python && Object.keys(recordings).length === 1;
  const withoutKeys = isOneRun ? KEYS_FOR_TWO_RUNS : [];
  show(byId("compare"), !isOneRun);
  const create = description.drawn ? createDrawingStage : createStage;
  const stage = create({ scenario, description, fragment, history, withoutKeys });
  followDescription(stage, () => "#");
  offerWatchOnStage(stage, fragment);
  byId("skip").addEventListener("click", skipToPicture);
  passSlideKeysToParent(() => document.querySelector("[data-presenting], dialog[open]") !== null);
  if (python) allowChanges(stage, python);
  else setText(byId("recording-note"), "Recording");
});

/** @param {Stage} stage @param {import("../standalone/python.js").Python} python */
function allowChanges(stage, python) {
  createDescribedForm(stage, (scenario) => python.call("nearest", { scenario }));
  loadChallengeWhenNeeded(stage);
  byId("share").addEventListener("click", async () => {
    const { openShareDialog } = await import("../share/dialog.js");
    await openShareDialog(stage);
  });
  let isStarted = false;
  stage.store.watch(["trace"], ({ trace }) => {
    if (isStarted || !trace.done) return;
    isStarted = true;
    setTimeout(python.startInBackground);
  });
}

/** In a frame with `srcdoc`, the browser would follow the link to the page around the frame. @param {Event} event */
function skipToPicture(event) {
  event.preventDefault();
  byId(byId("map").hidden ? "diagram" : "map").focus();
}
