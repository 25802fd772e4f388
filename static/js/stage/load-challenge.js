// Loads the code for challenges when a link has a goal. A challenge needs no server.
import { withToolStyles } from "../ui/style-sheet.js";

/** @param {import("./create-stage.js").Stage} stage */
export function loadChallengeWhenNeeded(stage) {
  let begun = false;
  stage.store.watch(["aim"], async ({ aim }) => {
    if (!aim || begun) return;
    begun = true;
    (await withToolStyles(import("../challenges/progress-and-hints.js"))).createChallenge(stage);
  });
}
