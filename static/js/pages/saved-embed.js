// The embedded run in a saved web page.
import { openSavedRun } from "../saved-page/saved-run.js";
import { byId, set, setText } from "../ui/dom.js";

void openSavedRun(async ({ scenario, description, fragment }) => {
  setText(byId("description"), JSON.stringify(description));
  setText(byId("embed-title"), description.title);
  set(byId("embed"), { "data-scenario": scenario, "data-fragment": fragment });
  await import("./embed.js");
});
