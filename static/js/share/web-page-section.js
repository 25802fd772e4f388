// "Save as a web page" in the share dialog: asks for the form of the file, records the runs and saves it.
import { localSource } from "../connection/local-source.js";
import { request } from "../connection/request.js";
import { askedNotes } from "../player/note-pictures.js";
import { recordingKey } from "../standalone/recording.js";
import { splitUntil } from "../text/live-text.js";
import { button, el, fill, set, setText, show } from "../ui/dom.js";
import { toBase64 } from "../ui/packing.js";
import { saveAs } from "../ui/save-file.js";
import { filesOf } from "./files.js";
import { option, row, withoutChallenge } from "./pieces.js";
import { withProgress } from "./progress.js";
import { recordRun } from "./record-run.js";
import { sandboxFiles } from "./sandbox-files.js";
import { filledShell, linkOfPage, momentOf, runsToRecord } from "./web-page.js";

/** @typedef {import("./web-page.js").OpenedRun} OpenedRun */
/** @typedef {import("./types.js").Stage} Stage */
/** @typedef {import("./types.js").OwnCode} OwnCode */
/** @typedef {{changes: boolean, embed: boolean, signal: AbortSignal, say: (sentence: string) => void,
 *   onTick: (tick: number, last?: number) => void}} Order */

const SAVE = "Save as a web page";
const LONG_TICKS = 3_000;
const LONG = "This run is long. For a shorter one, write a smaller number after “until=” in the address.";
const HIDDEN =
  "The class does not see all of this run, and a web page would show it. " +
  "Save a picture of this moment, or wait until the teacher shows the future and no question or game is open.";
const CHALLENGE_LEFT_OUT =
  "This page leaves out the challenge. To keep it, turn on “Readers may change the run” and turn off “Small form for slides”.";

/** @param {import("./types.js").Shared} shared */
export function webPageSection(shared) {
  const { stage, closed } = shared;
  const published = localSource()?.source;
  const own = shared.own ?? (published && { source: async () => published });
  const now = () => momentOf(stage.store.get(), stage.inRoom.code !== "");
  const first = momentOf(shared.state, stage.inRoom.code !== "");
  if (!first) return row("This run cannot be saved as a web page yet", HIDDEN);
  const changes = option(
    `Readers may change the run (${own ? 12 : 10}\u00a0MB)`,
    `The file then contains Python${own ? " and the protocol’s code" : ""}, so readers can add faults and set parameters.`,
  );
  const embed = option("Small form for slides", "Only the diagram and its playback, to show in a frame.");
  const leftOut = withoutChallenge(CHALLENGE_LEFT_OUT, first);
  for (const { input } of [changes, embed]) {
    input.addEventListener("change", () => leftOut && show(leftOut, embed.input.checked || !changes.input.checked));
  }
  const status = el("p", { class: "small", role: "status" });
  const progress = el("div");
  const save = button({ class: "button button-main", id: "save-page" }, onSave, SAVE);
  const opens = first.endsHere
    ? "It ends at this moment, because the class does not see the future."
    : `It opens at ${shared.state.step ? `step ${shared.place().stepNumber}` : "this moment"}.`;
  return el(
    "div",
    { class: "save-page" },
    row("Web page", `One file that plays this run in any browser, without Parley or a network. ${opens}`, save),
    !first.endsHere && changes.node,
    embed.node,
    leftOut,
    status,
    progress,
  );

  async function onSave() {
    if (save.hasAttribute("aria-disabled")) return;
    const say = (/** @type {string} */ sentence) => fill(status, sentence);
    const order = { changes: changes.input.checked, embed: embed.input.checked, say };
    setBusy(true);
    try {
      if (own?.loaded) say("Running your code…");
      await own?.loaded?.();
      // A live run plays on behind the dialog, but an edit may have replaced the run.
      const moment = /** @type {OpenedRun} */ (
        own?.loaded && now()?.description !== first?.description ? now() : first
      );
      const stepNumber = moment === first && !moment.endsHere ? shared.place().stepNumber : 0;
      const count = stepNumber ? shared.place().count : moment.count;
      const noted = { ...moment, count, notes: { ...shared.notes, sees: stage.store.get().sees, stepNumber } };
      const page = new Blob([
        await withProgress(progress, closed, (watcher) => webPage(stage, noted, own, { ...order, ...watcher })),
      ]);
      const name = `${moment.description.slug}${order.embed ? "-embed" : ""}.html`;
      saveAs(name, page, "text/html");
      shared.close();
      stage.toast(`Saved ${name} (${(page.size / 1e6).toFixed(1)} MB).`);
    } catch (error) {
      fill(status, el("strong", {}, "The page was not saved. "), /** @type {Error} */ (error).message);
      setBusy(false);
    }
  }

  /** @param {boolean} isBusy */
  function setBusy(isBusy) {
    set(save, { "aria-disabled": isBusy && "true" });
    save.classList.toggle("button-main", !isBusy);
    setText(save, isBusy ? "Wait…" : SAVE);
    for (const { input } of [changes, embed]) input.disabled = isBusy;
  }
}

/** @param {string} name */
const piece = async (name) => (await request(`/web-page/${name}.txt`)).text();

/** A published folder gives only the paths of Python's files, because it has them already.
 * @param {boolean} hasOwnCode */
async function pythonPiece(hasOwnCode) {
  const text = await piece(hasOwnCode ? "python" : "python-without-own-code");
  const textsAndPaths = text.split(/>@(\/python\/[\w.]+)(?=<\/script>)/);
  const filled = textsAndPaths.map(async (one, at) =>
    at % 2 ? `>${await toBase64(await (await request(one)).blob())}` : one,
  );
  return (await Promise.all(filled)).join("");
}

/** @param {Stage} stage @param {OpenedRun} moment @param {OwnCode | undefined} own @param {Order} order */
async function webPage(stage, moment, own, { changes, embed, signal, say, onTick }) {
  say(`Recording the run…${splitUntil(moment.scenario).until > LONG_TICKS ? ` ${LONG}` : ""}`);
  const shell = await piece(embed ? "embed" : "stage");
  const code = await codeOf(own, changes);
  /** @type {import("./web-page.js").Contents["recordings"]} */
  const recordings = {};
  for (const text of runsToRecord(moment)) {
    // A connection that is "busy" does not change from polling to a WebSocket.
    const wire = stage.connect("", () => true);
    recordings[recordingKey(text)] = await recordRun(wire, text, { signal, onTick, extend: !moment.endsHere });
  }
  await stage.session.loadNoteSteps();
  const { notes, noteSteps } = stage.store.get();
  if (notes.size > 0 && noteSteps?.scenario === recordingKey(moment.scenario)) {
    recordings[noteSteps.scenario].noted = { notes: askedNotes(notes), steps: noteSteps.steps };
  }
  say("Drawing a picture for readers without JavaScript…");
  const link = linkOfPage(moment, recordings);
  const files = own?.call
    ? sandboxFiles(own.call, link, async () => moment.scenario)
    : filesOf(stage.origin + link, moment.scenario);
  const picture = await files
    .load("svg", { kind: "slide", theme: "light", part: `events=${moment.count}` }, { signal, onTick })
    .then(
      (file) => file.text(),
      () => "",
    ); // the page plays without it
  signal.throwIfAborted();
  if (changes) say("Adding Python…");
  const python = changes ? await pythonPiece("source" in code) : "";
  return filledShell(shell, moment, { recordings, picture, code, python });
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
