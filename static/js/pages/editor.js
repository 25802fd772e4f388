// The editor: a protocol's source beside the stage, which runs it in this browser after each edit.
// Somebody else's link opens for reading, with the code hidden.
import { loadRun } from "../branches/load-run.js";
import { fetchOriginal } from "../connection/source-files.js";
import { migrated } from "../editor/migration.js";
import { fileName, isImportedFile, withProtocolFiles } from "../editor/package-files.js";
import { createSourceEditor } from "../editor/source-editor.js";
import { openChosenFile } from "../import/file-chooser.js";
import { createCodeOrigin } from "../own-protocol/code-origin.js";
import { connectCodePane, hasCodePane, showCodePane } from "../own-protocol/code-pane.js";
import { readSource } from "../own-protocol/editor-link.js";
import { listOtherDrafts } from "../own-protocol/other-drafts.js";
import { createSandboxStage } from "../own-protocol/sandbox-stage.js";
import { createSavedSource } from "../own-protocol/saved-source.js";
import { scenarioAfterEdit } from "../own-protocol/scenario-after-edit.js";
import { createSearchRow } from "../own-protocol/search-row.js";
import { addNote } from "../own-protocol/source-notes.js";
import { createStatusRow } from "../own-protocol/status-row.js";
import { readStep } from "../player/opening-position.js";
import { addressOf } from "../player/undo-history.js";
import { sandboxFiles } from "../share/sandbox-files.js";
import { connectShareButton } from "../share/share-button.js";
import { offerWatchOnStage } from "../stage/connect-watch.js";
import { rerun } from "../stage/rerun.js";
import { fragmentOf } from "../text/link-text.js";
import { joinUntil } from "../text/live-text.js";
import { byId, el, inputById, setText, show } from "../ui/dom.js";
import { fileOffer } from "../ui/draft-list.js";
import { fromBase64, gunzipped } from "../ui/packing.js";
import { saveAs } from "../ui/save-file.js";
import { lacks, siteOrigin } from "../ui/site.js";

/** @typedef {import("../sandbox/sandbox.js").Source} Source */
/** @typedef {import("../stage/create-stage.js").Stage} Stage */

/** The pause in typing after which the code runs. */
const RUN_DELAY_MS = 500;

/** At /new/ its slug is empty. @type {import("../store.js").Description} */
const original = JSON.parse(byId("description").textContent ?? "");
/** The library's protocol with its shared files and the services that have its handlers, or the template.
 * @type {Source & {rule_files: string[], migration: import("../editor/migration.js").MigrationTable}} */
const firstSource = await jsonIn(byId("first-source"));
const inLibrary = original.slug !== "";
const saved = createSavedSource();

void openedSource().then(startEditor);

/** A published folder has it packed. @param {HTMLElement} script */
function jsonIn(script) {
  const text = script.textContent ?? "";
  return script.getAttribute("type") === "application/json" ? JSON.parse(text) : gunzipped(fromBase64(text)).json();
}

/** The link's source, or else the page's own, with the library's version of each file. */
async function openedSource() {
  const originals = inLibrary ? { ...firstSource.files } : {};
  try {
    if (saved.opened) {
      const stored = await readSource(saved.opened, inLibrary ? firstSource.main : null);
      const source = { main: stored.main, files: migrated(stored.files, firstSource.migration) };
      if (JSON.stringify(source.files) !== JSON.stringify(stored.files)) {
        addNote("This code is from an earlier Parley. Its paths and imports have been updated.");
      }
      const imports = Object.keys(source.files).filter((path) => isImportedFile(path) && !(path in originals));
      await Promise.all(imports.map(async (path) => {
        const text = await fetchOriginal(path).catch(() => {
          addNote(`The original of ${path} could not be loaded, so changes to it are not marked. Reload the page.`);
          return null;
        });
        if (text !== null) originals[path] = text;
      }));
      return { source, originals, isForeign: saved.isForeign };
    }
  } catch (error) {
    addNote(el("strong", {}, /** @type {Error} */ (error).message), ` You see ${inLibrary ? "the original code" : "the template"}.`);
  }
  const source = { main: firstSource.main, files: inLibrary ? {} : firstSource.files };
  await saved.startWith(source);
  return { source, originals, isForeign: false };
}

/** @param {{source: Source, originals: Record<string, string>, isForeign: boolean}} opened */
function startEditor({ source, originals, isForeign }) {
  let runTimer = 0;
  let works = false;
  /** An editor has no moment at which its user finishes, so this advice appears with the first edit. @type {Element | undefined} */
  let offer;
  const fragment = fragmentOf(location);
  showCodePane(!isForeign);
  const status = createStatusRow((file, line) => {
    openCode();
    editor.goTo(file, line);
  }, runNow);
  const { stage, sandbox, run, runOriginal } = createSandboxStage({
    address: (...place) => saved.address(addressOf(...place)),
    scenario: saved.opened ? `${original.slug}/${location.search}` : scenarioAfterEdit(location.search, null, original),
    startsOnServer: inLibrary && !saved.opened, accumulatesEdits: inLibrary,
    onOutput: status.print, onProgress: status.waiting,
    onMistake: showMistake, onViewMistake: showMistake,
  });
  if (isForeign) startReading(stage, fragment);
  else offerWatchOnStage(stage, null);
  let loaded = runAndWarn(source);
  const editor = createSourceEditor(byId("source"), { source, originals, ruleFiles: firstSource.rule_files, onChange, onFailure });
  const origin = createCodeOrigin(original, editor, isForeign);
  const openCode = connectCodePane(stage, editor);

  /** @param {string} path @param {Error} error */
  function onFailure(path, { message }) {
    stage.toast(`The editor could not load ${path}.`, { hint: `${message} Your next edit loads the file again.`, bad: true });
  }

  /** @param {Source} next */
  function runAndWarn(next) {
    const running = run(next);
    // The checks take longer than the run, and the library's tests show that its own code passes them.
    const isEdited = Object.keys(next.files).length > 0;
    // The sandbox itself reports a request that fails.
    void running.then((hasLoaded) => (hasLoaded && isEdited ? sandbox.call("warnings", {}) : [])).catch(() => []).then(status.warnings);
    return running;
  }

  /** @param {import("../sandbox/sandbox.js").Mistake | null} mistake */
  function showMistake(mistake) {
    works = !mistake;
    editor.showMistake(mistake);
    if (mistake) status.mistake(mistake);
    else status.noErrors(stage.store.get());
  }

  /** @param {Source} edited */
  function onChange(edited) {
    saved.save(edited).catch((error) => stage.toast(error.message, { hint: "Download the code to keep it.", bad: true }));
    offer ??= fileOffer("A browser may delete drafts. Download yours to keep it.");
    if (!offer.isConnected) byId("source-search").after(offer);
    markEdited(edited, originals);
    origin.draw();
    clearTimeout(runTimer);
    runTimer = setTimeout(loadEdits, RUN_DELAY_MS);
  }

  /** Runs the edits that are waiting for a pause; resolves to whether the code has loaded. */
  function loadEdits() {
    return runTimer ? runNow() : loaded;
  }

  function runNow() {
    clearTimeout(runTimer);
    runTimer = 0;
    works = false;
    status.waiting("Running…");
    status.clearOutput();
    return (loaded = runAndWarn(editor.source()));
  }

  async function loadedScenario() {
    if (await loadEdits()) return joinUntil(stage.store.get());
    throw new Error("The code has an error, so there is no run to show. You can still share the link.");
  }

  markEdited(editor.source(), originals);
  byId("source-notes").after(listOtherDrafts(saved, firstSource));
  createSearchRow(stage, loadEdits);
  stage.store.watch(["whatif"], (state) => works && status.noErrors(state));
  stage.store.watch(["scenario", "until"], (state) => origin.linkTo(`/${joinUntil({ ...state, scenario: originalScenario(state) })}`));
  connectShareButton(stage, {
    own: { source: async () => editor.source(), call: sandbox.call, loaded: loadedScenario },
    ownFiles: (link) => sandboxFiles(sandbox.call, link, loadedScenario),
  });
  byId("compare-original").addEventListener("click", async () => {
    await loadEdits(); // or the run of the last edit would replace the comparison
    await compareWithOriginal(stage, sandbox,
      (text) => (lacks("server") ? runOriginal(firstSource.main, text) : loadRun(siteOrigin(), text)));
  });
  byId("download").addEventListener("click", () => download(editor.source(), originals).catch(() =>
    stage.toast("The page could not make the .zip.", { hint: "Check the connection and reload. The address keeps your code.", bad: true })));
  listenForFiles();
}

/** The steps and a phone's first screen wait for a whole run. Until then the scenarios are unknown, and the code may fail.
 * @param {Stage} stage @param {string} fragment of the opened link */
function startReading(stage, fragment) {
  const { store } = stage;
  let hasRun = false;
  store.set({ awaitedStep: readStep(fragment) }); // the address keeps it meanwhile
  store.watch(["trace"], ({ trace }) => {
    if (hasRun || !trace.done) return;
    hasRun = true;
    store.set({ awaitedStep: 0 });
    offerWatchOnStage(stage, hasCodePane() ? null : fragment);
  });
}

/** @param {Source} source @param {Source["files"]} originals */
function markEdited(source, originals) {
  const edited = inLibrary && Object.keys(source.files).length > 0;
  setText(byId("download"), isOneFile(source.main, withProtocolFiles(source, originals)) ? "Download .py" : "Download .zip");
  show(byId("edited"), edited);
  show(byId("compare-original"), edited);
}

/** The scenario without the parameters that only the edited code has.
 * @param {import("../store.js").State} state */
function originalScenario({ scenario, description }) {
  const added = description.parameters.filter(({ name }) => !original.parameters.some((one) => one.name === name));
  const pieces = (scenario.split("?")[1] ?? "").split("&").filter((piece) => !added.some(({ name }) => piece.startsWith(`${name}=`)));
  return `${original.slug}/?${pieces.join("&")}`;
}

/** The server runs the library's code; it receives only the scenario. @param {Stage} stage
 * @param {ReturnType<typeof createSandboxStage>["sandbox"]} sandbox
 * @param {(scenario: string) => Promise<import("../types.js").Past>} loadOriginal */
async function compareWithOriginal(stage, sandbox, loadOriginal) {
  try {
    const state = stage.store.get();
    // Only runs with an end are compared.
    const { scenario } = state.trace.header?.live
      ? await sandbox.call("nearest", { scenario: joinUntil(state).replace("&live=1", "") }) : state;
    const past = await loadOriginal(originalScenario({ ...state, scenario }));
    rerun(stage, stage.store.get().description, scenario, past);
    stage.openTab("tab-why");
  } catch (error) {
    stage.toast("The original code could not run this scenario.", { hint: /** @type {Error} */ (error).message, bad: true });
  }
}

/** @param {string} main @param {Source["files"]} files */
function isOneFile(main, files) {
  return main in files && Object.keys(files).length === 1;
}

/** Saves the protocol, its shared files and the edited services as one file. @param {Source} source @param {Source["files"]} originals */
async function download(source, originals) {
  const { main } = source;
  const files = withProtocolFiles(source, originals);
  if (isOneFile(main, files)) return saveAs(fileName(main), files[main], "text/x-python");
  const { zipOf } = await import("../editor/source-zip.js");
  return saveAs(fileName(main).replace(/py$/, "zip"), new Blob([zipOf({ main, files })]), "application/zip");
}

function listenForFiles() {
  openChosenFile(byId("open-file"), inputById("file-chooser"), location);
  // CodeMirror would insert a dropped file at the pointer.
  byId("source").addEventListener("drop", async (event) => {
    const files = [...event.dataTransfer?.files ?? []];
    if (files.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    await (await import("../import/open.js")).openImported(files, [], location);
  }, { capture: true });
}
