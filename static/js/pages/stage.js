// The page of a run that the server simulates.
import { createParameterForm } from "../panels/parameter-form.js";
import { createStage } from "../stage/create-stage.js";
import { addServerFeatures } from "../stage/server-features.js";

const stage = createStage();
createParameterForm(stage.store, stage.openWithParameters);
addServerFeatures(stage);
