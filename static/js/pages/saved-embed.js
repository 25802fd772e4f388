// The embedded run in a saved web page. With Python, the reader may add faults.
import { openSavedRun } from "../saved-page/saved-run.js";
import { byId, set, setText } from "../ui/dom.js";

void openSavedRun(async ({ scenario, description, fragment }, python) => {
  setText(byId("description"), JSON.stringify(description));
  setText(byId("embed-title"), description.title);
  set(byId("embed"), { "data-scenario": scenario, "data-fragment": python ? `${fragment}&faults=1` : fragment });
  await import("./embed.js");
  // Slides may have many frames, most of which are only watched.
  if (python && byId("embed").hasAttribute("data-faults")) {
    byId("diagram").addEventListener("pointerdown", python.startInBackground, { once: true });
  }
});
