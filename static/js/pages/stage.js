// The page of a run that the server simulates.
import { createStage } from "../stage/create-stage.js";
import { addServerFeatures } from "../stage/server-features.js";

addServerFeatures(createStage());
