// The page of a run that the server simulates, or in a published folder Python in the browser.
import { localSource } from "../connection/local-source.js";
import { connectParameterForm } from "../stage/connect-parameter-form.js";
import { offerWatchOnStage } from "../stage/connect-watch.js";
import { createStage } from "../stage/create-stage.js";
import { addServerFeatures } from "../stage/server-features.js";
import { fragmentOf } from "../text/link-text.js";

const stage = createStage();
const callPython = localSource()?.call;
if (callPython) {
  void import("../own-protocol/parameter-form.js").then(({ createDescribedForm }) =>
    createDescribedForm(stage, (scenario) => callPython("nearest", { scenario })),
  );
} else connectParameterForm(stage, stage.openWithParameters);
addServerFeatures(stage);
offerWatchOnStage(stage, fragmentOf(location));
