// The stage in a saved web page.
import { followDescription } from "../own-protocol/described-parts.js";
import { memoryHistory } from "../player/undo-history.js";
import { openSavedRun } from "../saved-page/saved-run.js";
import { createStage } from "../stage/create-stage.js";

void openSavedRun(({ scenario, description, fragment }) => {
  // A file's address can have no other path or query.
  const history = memoryHistory(
    () => true,
    (state) => stage.session.back(state, ""),
  );
  const stage = createStage({ scenario, description, fragment, history });
  followDescription(stage);
});
