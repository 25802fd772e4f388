// Shows and hides the code beside the stage. Without it, the page is laid out as an ordinary stage.
import { watchLoaders } from "../share/watch-loader.js";
import { byId, setText } from "../ui/dom.js";

/** Where the code covers the diagram; see editor.css. */
const NARROW = "(max-width: 54rem)";

export const hasCodePane = () => document.body.classList.contains("with-source");

/** @param {boolean} isShown */
export const showCodePane = (isShown) => document.body.classList.toggle("with-source", isShown);

/** A narrow window has room for only one of the code and the run. @param {boolean} code */
function showCodeOrRun(code) {
  byId("source-pane").dataset.shows = code ? "code" : "run";
  setText(byId("code-or-run"), code ? "Show the run" : "Show the code");
}

/** Returns a function that brings the code into sight.
 * @param {import("../stage/create-stage.js").Stage} stage
 * @param {ReturnType<typeof import("../editor/source-editor.js").createSourceEditor>} editor */
export function connectCodePane({ store, closePanel }, editor) {
  let wasShown = hasCodePane();

  function open() {
    showCodePane(true);
    showCodeOrRun(true);
    closePanel(); // the side panel would cover the code
    const isWatched = document.body.hasAttribute("data-watch");
    if (isWatched && matchMedia(NARROW).matches)
      void watchLoaders
        .get(store)?.()
        .then((watch) => watch.close());
    if (!wasShown) editor.scrollToOpening();
    wasShown = true;
  }

  editor.bar.append(byId("editor-close"));
  byId("editor-close").addEventListener("click", () => {
    showCodePane(false);
    byId("editor-open").focus();
  });
  byId("editor-open").addEventListener("click", () => {
    open();
    byId("editor-close").focus();
  });
  byId("code-or-run").addEventListener("click", () => showCodeOrRun(byId("source-pane").dataset.shows !== "code"));
  return open;
}
