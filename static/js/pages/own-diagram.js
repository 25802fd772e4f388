// The stage of a diagram that the user draws.
import { createDrawingStage } from "../own-diagram/on-stage.js";
import { offerWatchOnStage } from "../stage/connect-watch.js";
import { addServerFeatures } from "../stage/server-features.js";
import { fragmentOf } from "../text/link-text.js";

const stage = createDrawingStage();
addServerFeatures(stage);
offerWatchOnStage(stage, fragmentOf(location));
