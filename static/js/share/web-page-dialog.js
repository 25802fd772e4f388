// "Save as a web page": asks for the form of the file, records the runs and saves it.
import { localSource } from "../connection/local-source.js";
import { request } from "../connection/request.js";
import { recordingKey } from "../standalone/recording.js";
import { button, byId, el, fill, set, setText } from "../ui/dom.js";
import { openModal, showProblem } from "../ui/modal.js";
import { toBase64 } from "../ui/packing.js";
import { saveAs } from "../ui/save-file.js";
import { loadSheet } from "../ui/style-sheet.js";
import { filesOf } from "./files.js";
import { recordRun } from "./record-run.js";
import { sandboxFiles } from "./sandbox-files.js";
import { filledShell, linkOfPage, momentOf, runsToRecord } from "./web-page.js";

/** @typedef {import("./web-page.js").Moment} Moment */
/**
 * @typedef {object} Stage
 * @property {import("../store.js").Store} store
 * @property {import("../connection/lab-socket.js").Connect} connect
 * @property {{code: string}} inRoom
 * @property {string} origin
 * @property {import("../ui/toast.js").Toast} toast
 */
/**
 * @typedef {object} OwnCode a protocol that is not the library's; the functions reject with a sentence
 * @property {() => Promise<import("../editor/package-files.js").Source>} source
 * @property {import("./sandbox-files.js").Call} [call] of the editor's sandbox
 * @property {() => Promise<unknown>} [loaded] resolves when the stage has the run of the editor's newest code
 */
/** @typedef {{changes: boolean, embed: boolean, signal: AbortSignal, say: (sentence: string) => void}} Order */

const HIDDEN =
  "The class does not see all of this run, and a web page would show it. " +
  "Save a picture of this moment, or wait until the host shows the future and no question or game is open.";

/** @param {Stage} stage @param {OwnCode} [given] */
export async function openWebPageDialog(stage, given) {
  const published = localSource()?.source;
  const own = given ?? (published && { source: async () => published });
  const now = () => momentOf(stage.store.get(), stage.inRoom.code !== "");
  const first = now();
  if (!first) return showProblem("This run cannot be saved yet", HIDDEN);
  await loadSheet(byId("share").dataset.sheet ?? "");
  const closing = new AbortController();
  const changes = option(
    "Readers may change the run (10\u00a0MB)",
    `The file then contains Python${own ? " and the protocol’s code" : ""}, so readers can add faults and set parameters.`,
  );
  const embed = option("Small form for slides", "Only the diagram and its playback, to show in a frame.");
  const status = el("p", { class: "small", role: "status" });
  const save = button({ class: "button button-main", autofocus: true }, onSave, "Save");
  const dialog = openModal(
    { id: "web-page-dialog", class: "dialog save-page", "aria-labelledby": "web-page-title", closedby: "any" },
    el("h2", { id: "web-page-title" }, "Save as a web page"),
    el(
      "p",
      {},
      "The file plays this run in any browser, without Parley or a network. ",
      first.endsHere
        ? "It ends at this moment, because the class does not see the future."
        : "It opens at this moment.",
    ),
    !first.endsHere && changes.node,
    embed.node,
    el(
      "div",
      { class: "save-page-buttons" },
      save,
      button({ class: "button" }, () => dialog.close(), "Cancel"),
    ),
    status,
  );
  dialog.addEventListener("close", () => {
    closing.abort();
    byId("share-open").focus();
  });

  async function onSave() {
    if (save.hasAttribute("aria-disabled")) return;
    const say = (/** @type {string} */ sentence) => fill(status, sentence);
    const order = { changes: changes.input.checked, embed: embed.input.checked, signal: closing.signal, say };
    setBusy(true);
    try {
      if (own?.loaded) say("Running your code…");
      await own?.loaded?.();
      // A live run plays on behind the dialog, but an edit may have replaced the run.
      const moment = /** @type {Moment} */ (own?.loaded && now()?.description !== first?.description ? now() : first);
      const page = new Blob([await webPage(stage, moment, own, order)]);
      if (closing.signal.aborted) return;
      const name = `${moment.description.slug}${order.embed ? "-embed" : ""}.html`;
      saveAs(name, page, "text/html");
      dialog.close();
      stage.toast(`Saved ${name} (${(page.size / 1e6).toFixed(1)} MB).`);
    } catch (error) {
      fill(status, el("strong", {}, "The page was not saved. "), /** @type {Error} */ (error).message);
      setBusy(false);
    }
  }

  /** @param {boolean} isBusy */
  function setBusy(isBusy) {
    set(save, { "aria-disabled": isBusy && "true" });
    setText(save, isBusy ? "Wait…" : "Save");
    for (const { input } of [changes, embed]) input.disabled = isBusy;
  }
}

/** @param {string} label @param {string} detail */
function option(label, detail) {
  const input = /** @type {HTMLInputElement} */ (el("input", { type: "checkbox" }));
  return {
    input,
    node: el("label", { class: "switch" }, input, el("span", {}, label, el("span", { class: "small muted" }, detail))),
  };
}

/** @param {string} name */
const piece = async (name) => (await request(`/web-page/${name}.txt`)).text();

/** A published folder gives only the paths of Python's files, because it has them already. */
async function pythonPiece() {
  const textsAndPaths = (await piece("python")).split(/(?<=>)@(\/python\/[\w.]+)(?=<\/script>)/);
  const filled = textsAndPaths.map(async (one, at) => (at % 2 ? toBase64(await (await request(one)).blob()) : one));
  return (await Promise.all(filled)).join("");
}

/** @param {Stage} stage @param {Moment} moment @param {OwnCode | undefined} own @param {Order} order */
async function webPage(stage, moment, own, { changes, embed, signal, say }) {
  say("Recording the run…");
  const shell = await piece(embed ? "embed" : "stage");
  const code = await codeOf(own, changes);
  /** @type {import("./web-page.js").Contents["recordings"]} */
  const recordings = {};
  for (const text of runsToRecord(moment)) {
    // A connection that is "busy" does not change from polling to a WebSocket.
    const wire = stage.connect("", () => true);
    recordings[recordingKey(text)] = await recordRun(wire, text, { signal, extend: !moment.endsHere });
  }
  say("Drawing a picture for readers without JavaScript…");
  const link = linkOfPage(moment, recordings);
  const files = own?.call
    ? sandboxFiles(own.call, link, async () => moment.scenario)
    : filesOf(stage.origin + link, moment.scenario);
  const picture = await files.load("svg", { kind: "slide", theme: "light", part: `events=${moment.count}` }).then(
    (file) => file.text(),
    () => "",
  ); // the page plays without it
  if (changes) say("Adding Python (10 MB)…");
  return filledShell(shell, moment, { recordings, picture, code, python: changes ? await pythonPiece() : "" });
}

/** Only Python needs the code, so a recording does not give it away.
 * @param {OwnCode | undefined} own @param {boolean} changes @returns {Promise<import("./web-page.js").Contents["code"]>} */
async function codeOf(own, changes) {
  if (!own) return {};
  if (!changes && !own.call) return { edited: true };
  const source = await own.source();
  if (Object.keys(source.files).length === 0) return {}; // the editor has the library's code
  return changes ? { source } : { edited: true };
}
