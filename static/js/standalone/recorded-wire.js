// The stage's connection on a page without a server. Recordings answer as long as they can. The first command that
// they cannot answer waits for Python, which then answers all later ones. If Python starts in the background, it takes
// over as soon as it runs, so that the first click does not wait while it catches up.
import { createLocalWire, refusalOf } from "../connection/local-wire.js";
import { splitUntil } from "../text/live-text.js";
import { asFinished, endOfLink, endReaching, frameFrom, openingFrame, recordingKey, textOf } from "./recording.js";

/** @typedef {import("../connection/reconnecting-socket.js").Wire} Wire */
/** @typedef {import("../connection/reconnecting-socket.js").Command} Command */
/** @typedef {import("./recording.js").Recording} Recording */
/** @typedef {import("./recording.js").Shown} Shown */
/** @typedef {(key: string) => Promise<Recording | undefined>} FindRecording by `recordingKey` */

const ONLY_RECORDED = new Error("This page has only a recording, so the run cannot be changed here.");
/** The id of the command with which Python catches up. The page's own ids have a number. */
const CATCH_UP = "catch-up";

/**
 * @param {FindRecording} find
 * @param {() => Promise<Wire>} [connectPython] resolves with an open connection; without it, changes are refused
 * @param {Promise<unknown>} [pythonReady]
 * @returns {Wire}
 */
export function recordedWire(find, connectPython, pythonReady) {
  /** @type {Shown | undefined} */
  let shown;
  let revision = 0;
  /** The commands that wait for Python. @type {Command[]} */
  let waiting = [];
  /** @type {Wire | undefined} */
  let python;
  let isStarting = false;
  let queue = Promise.resolve();
  const { wire, emit, isOpen } = createLocalWire(
    (command) => inTurn(() => perform(command).catch((error) => emit(refusalOf(command.id, error)))),
    () => python?.close(),
  );

  /** @param {() => Promise<void>} task */
  function inTurn(task) {
    queue = queue.then(task);
  }

  /** @param {Command} command */
  async function perform(command) {
    if (python) return python.send(JSON.stringify(command));
    if (command.open) waiting = []; // it replaces all commands before it
    if (waiting.length === 0 && (command.open ? await open(command) : extend(command) || steps(command))) return;
    if (!connectPython) throw ONLY_RECORDED;
    waiting.push(command);
    startHandOver();
  }

  function startHandOver() {
    if (isStarting || !connectPython || !isOpen()) return;
    isStarting = true;
    connectPython().then((started) => inTurn(() => handOver(started)), refuseWaiting);
  }

  /** @param {Command} command @returns {Promise<boolean>} whether the run is recorded */
  async function open({ id, open: { scenario, digest } }) {
    const found = await find(recordingKey(scenario));
    if (!found) return false;
    const recording = connectPython ? found : asFinished(found);
    // The run to compare with is asked for at the length of the shown run, which need not be one of its ends.
    const end = connectPython ? endOfLink(recording, scenario) : endReaching(recording, splitUntil(scenario).until);
    if (!end) return false;
    const frame = openingFrame({ recording, end }, shown, digest);
    shown = { recording, end };
    revision += 1;
    emit({ ack: { id, revision } });
    emit({ trace: { ...frame, revision } });
    return true;
  }

  /** @param {Command} command @returns {boolean} whether it is an extension that the recording has */
  function extend({ id, extend: wanted }) {
    if (!shown || wanted === undefined) return false;
    const { recording, end: before } = shown;
    const end = endReaching(recording, Math.max(wanted, before.until));
    if (!end || (end === before && wanted > before.until)) return false;
    shown = { recording, end };
    emit({ ack: { id, revision } });
    if (end !== before) emit({ trace: { ...frameFrom(shown, before.count), revision } });
    return true;
  }

  /** @param {Command} command @returns {boolean} whether it asks for the steps of the notes that were recorded */
  function steps({ id, steps: wanted }) {
    const noted = shown?.recording.noted;
    if (!(shown && noted && JSON.stringify(wanted?.notes) === JSON.stringify(noted.notes))) return false;
    const answer = { asked: wanted.asked, steps: noted.steps };
    emit({ ack: { id, revision } });
    emit({ trace: { ...frameFrom(shown, shown.end.count), revision, steps: answer } });
    return true;
  }

  /** @param {unknown} error */
  function refuseWaiting(error) {
    isStarting = false;
    for (const { id } of waiting.splice(0)) emit(refusalOf(id, error));
  }

  /** Python first simulates the run that the page shows, so that it sends only what a change alters, and the
   * playhead stays where it is. @param {Wire} started */
  async function handOver(started) {
    if (!isOpen()) return started.close();
    python = started;
    const hidden = shown ? await catchUp(started, shown) : [];
    const isSame = shown !== undefined && hidden.at(-1)?.trace?.digest === shown.end.digest;
    const offset = isSame ? revision - 1 : revision;
    const forward = (/** @type {any} */ frame) => emit(withRevisionRaised(frame, offset));
    // A protocol that does not behave the same twice: the page gets Python's run.
    if (!isSame) for (const frame of hidden) forward(frame);
    started.addEventListener("message", (event) => forward(frameOf(event)));
    for (const command of waiting.splice(0)) started.send(JSON.stringify(command));
  }

  void pythonReady?.then(() => inTurn(async () => shown && startHandOver()));
  return wire;
}

/** @param {Event} event */
const frameOf = (event) => JSON.parse(/** @type {MessageEvent} */ (event).data);

/** Opens a run, and returns its frames. @param {Wire} python @param {Shown} shown @returns {Promise<any[]>} */
function catchUp(python, shown) {
  const open = { scenario: textOf(shown), have: 0, digest: "" };
  return new Promise((resolve) => {
    /** @type {any[]} */
    const frames = [];
    const hear = (/** @type {Event} */ event) => {
      const frame = frameOf(event);
      if (frame.trace || frame.error) frames.push(frame);
      if (!(frame.trace?.done || frame.error || frame.refusal)) return;
      python.removeEventListener("message", hear);
      resolve(frames);
    };
    python.addEventListener("message", hear);
    python.send(JSON.stringify({ id: CATCH_UP, open, near: shown.end.count }));
  });
}

/** Python counts its revisions from 1. @param {any} frame has one key @param {number} by */
function withRevisionRaised(frame, by) {
  const [[key, value]] = Object.entries(frame);
  return "revision" in value ? { [key]: { ...value, revision: value.revision + by } } : frame;
}
