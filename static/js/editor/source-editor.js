// The editor for a protocol's files, and the shared files and services that they import. It runs
// nothing: it reports each edit, and shows the error that it is given.
import { EditorView, isolateHistory, openSearchPanel } from "../../vendor/codemirror/codemirror.js";
import { fetchOriginal } from "../connection/source-files.js";
import { el } from "../ui/dom.js";
import { changesOf, comparedWith } from "./changes.js";
import { relatedCode } from "./completion-and-help.js";
import { fileGroups } from "./file-groups.js";
import { essayFolding, openFile } from "./open-file.js";
import { isShared } from "./import-lines.js";
import { reachableFiles } from "./imported-services.js";
import { setMistake } from "./mistake-line.js";
import { editedSource, FILES_MAX, protocolFiles, withProtocolFiles } from "./package-files.js";
import { createPythonView, goToLine, pythonState } from "./python-view.js";
import { importedSharedFiles } from "./shared-files.js";
import { createSourceBar } from "./source-bar.js";

/** @typedef {import("./package-files.js").Source} Source */
/** @typedef {import("./mistake-line.js").Mistake} Mistake */
/** A file has `scroll` once it has been shown. Creating a `state` parses the text, so an unchanged file has none before.
 * @typedef {{text: string, state?: EditorView["state"], scroll?: ReturnType<EditorView["scrollSnapshot"]>}} OpenFile */

/** The pause in typing after which newly imported files are downloaded. */
const DOWNLOAD_DELAY_MS = 400;

/**
 * Appends the editor to `root`. `originals` must have the library's files of the protocol, the
 * `ruleFiles` (those with its handlers) and every service and shared file of `source`, unless it is new; the
 * editor downloads the other imported files. `onChange` is called after every keystroke that changes a file, and
 * when a file arrives after an edit, because the link may have to carry it. `onFailure` is called when a file's download first fails.
 * @param {HTMLElement} root
 * @param {{source: Source, originals: Record<string, string>, ruleFiles: string[],
 *   onChange: (source: Source) => void, onFailure: (path: string, error: Error) => void}} options
 */
export function createSourceEditor(root, { source, originals, ruleFiles, onChange, onFailure }) {
  const { main } = source;
  const opened = withProtocolFiles(source, originals);
  const own = Object.keys(protocolFiles(main, opened));
  /** A new file has no original. */
  const known = { ...originals };
  /** @type {Map<string, OpenFile>} */
  const files = new Map();
  const requested = new Set();
  /** Every edit tries these again, but the user is told only once. */
  const failed = new Set();
  /** @type {Mistake | null} */
  let mistake = null;
  let selected = "";
  let downloadTimer = 0;
  let wasEdited = false;

  const fileAt = (/** @type {string} */ path) => /** @type {OpenFile} */ (files.get(path));
  const textOf = (/** @type {string} */ path) => files.get(path)?.text ?? "";
  const stateOf = (/** @type {string} */ path) => fileAt(path).state ?? newState(path, textOf(path));
  const editedPaths = () => [...files.keys()].filter((path) => textOf(path) !== known[path]);
  const currentSource = () => editedSource(main, Object.fromEntries([...files.keys()].map((path) => [path, textOf(path)])), known);
  const withShared = () => [...own, ...importedSharedFiles(own, textOf)];
  const groups = () => fileGroups(own, ruleFiles, textOf);
  const changes = () => [...files].flatMap(([path, { state }]) =>
    (state ? changesOf(state, known[path] ?? "").map((change) => ({ ...change, path })) : []));

  const followEdits = EditorView.updateListener.of(({ state, docChanged }) => {
    fileAt(selected).state = state;
    if (!docChanged) return;
    fileAt(selected).text = state.doc.toString();
    wasEdited = true;
    drawBar();
    clearTimeout(downloadTimer);
    downloadTimer = setTimeout(downloadImports, DOWNLOAD_DELAY_MS);
    onChange(currentSource());
  });

  /** @param {string} path @param {string} text */
  function addFile(path, text) {
    const state = text === known[path] ? undefined : newState(path, text);
    files.set(path, { state, text: state?.doc.toString() ?? text }); // CodeMirror unifies the ends of lines
  }

  /** @param {string} path @param {string} text */
  function newState(path, text) {
    const comparison = path in known ? comparedWith(known[path]) : [];
    const related = own.includes(path) || isShared(path)
      ? relatedCode(() => withShared().filter((other) => other !== path).map(textOf).join("\n")) : [];
    return pythonState(text, `Source of ${path}`, [comparison, related, essayFolding, followEdits]);
  }

  function downloadImports() {
    // A link can name any number of imports; each would be a request in the reader's name.
    const missing = reachableFiles(withShared(), textOf).slice(0, FILES_MAX)
      .filter((path) => !files.has(path) && !requested.has(path));
    for (const path of missing) {
      requested.add(path);
      fetchOriginal(path).then((original) => {
        if (original === null) return; // Python reports the import when the code runs
        known[path] = original;
        addFile(path, original);
        drawBar();
        if (wasEdited) onChange(currentSource());
        downloadImports();
      }, (error) => {
        requested.delete(path);
        if (!failed.has(path)) onFailure(path, error);
        failed.add(path);
      });
    }
  }

  function drawBar() {
    const edited = editedPaths();
    const { rules, other, shared, services } = groups();
    // An edited service or shared file keeps its tab without an import, because the link still carries it.
    const unused = [...edited, selected].filter((path) => !rules.includes(path) && !other.includes(path));
    const tabs = (/** @type {string[]} */ paths) => [...new Set(paths)].filter((path) => files.has(path)).map((path) => ({
      path, selected: path === selected, edited: edited.includes(path), hasMistake: mistake?.file === path,
    }));
    bar.draw({
      rules: tabs(rules), other: tabs(other), shared: tabs([...shared, ...unused.filter(isShared)]),
      services: tabs([...services, ...unused.filter((path) => !isShared(path))]),
    }, changes());
  }

  /** Marks the line and the tab, and leaves the cursor where it is. @param {Mistake | null} next */
  function showMistake(next) {
    mistake = next;
    view.dispatch({ effects: setMistake.of(mistake?.file === selected ? mistake : null) });
    drawBar();
  }

  /** @param {string} path */
  function select(path) {
    if (path === selected) return;
    fileAt(selected).scroll = view.scrollSnapshot();
    selected = path;
    view.setState(stateOf(path));
    const { scroll } = fileAt(path);
    if (scroll) view.dispatch({ effects: scroll });
    else openFile(view, opensAtRules(path));
    showMistake(mistake);
  }

  /** A person's own protocol opens at its top. @param {string} path */
  function opensAtRules(path) {
    const isOwnProtocol = path === main && Object.keys(protocolFiles(main, originals)).length === 0;
    return !isOwnProtocol && groups().rules.includes(path);
  }

  /** Puts the cursor on a line, if the editor has that file. @param {string} path @param {number} line */
  function goTo(path, line) {
    if (!files.has(path)) return;
    select(path);
    goToLine(view, line);
  }

  /** @param {import("./source-bar.js").FileChange} change */
  function restore(change) {
    goTo(change.path, change.line);
    view.dispatch({ changes: change.restore, annotations: isolateHistory.of("full") });
  }

  /** A hidden editor cannot scroll, so a page that starts without the code calls this when it first shows it. */
  function scrollToOpening() {
    if (firstChange) view.dispatch({ effects: EditorView.scrollIntoView(firstChange.restore.from, { y: "center" }) });
    else openFile(view, opensAtRules(selected));
  }

  const imports = Object.entries(originals).filter(([path]) => path.startsWith("services/") || isShared(path));
  for (const [path, text] of Object.entries({ ...Object.fromEntries(imports), ...opened })) addFile(path, text);
  const [firstChange] = changes();
  selected = firstChange?.path ?? Object.values(groups()).flat()[0];
  const bar = createSourceBar({ select, goTo, restore, search: () => openSearchPanel(view) });
  const host = el("div", { class: "code-field", role: "tabpanel", "aria-label": "Source" });
  root.append(el("div", { class: "source-editor" }, bar.element, host));
  const view = createPythonView(host, stateOf(selected));
  scrollToOpening();
  drawBar();
  downloadImports();

  return {
    bar: bar.element, source: currentSource, editedPaths, changes, showMistake, goTo, scrollToOpening,
    isInLibrary: (/** @type {string} */ path) => path === main || path in known,
    focus: () => view.focus(),
  };
}
