// With `parley FILE`: reloads the catalogue, error pages, comparisons and rooms when the file changes.
import { followFile, renderedState } from "../watched-file/file-state.js";

/** Less often than the stage, because a whole class may have a room open. */
const ASK_EVERY_MS = 700;

const { version, slugs } = renderedState();
const roomScenario = document.querySelector(".in-room #stage")?.getAttribute("data-scenario");
const shown = roomScenario ?? (/^\/compare\//.test(location.pathname) ? location.pathname : "");

if (document.body.matches(".problem-page")) {
  void followFile(ASK_EVERY_MS, () => location.reload());
} else if (document.body.matches(".catalogue") || shown.split("/").some((part) => slugs.includes(part))) {
  void followFile(ASK_EVERY_MS, (state) => state.version !== version && location.reload());
}
