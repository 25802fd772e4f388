// Python on a page without a server. It may start in the background; the page speaks of it only while somebody waits.
import { createSandbox } from "../sandbox/sandbox.js";
import { labWire } from "../sandbox/wires.js";
import { button, el, fill, setText, show } from "../ui/dom.js";

/** @typedef {import("../connection/reconnecting-socket.js").Wire} Wire */
/** @typedef {ReturnType<typeof createPython>} Python */

const GOES_ON = "The page goes on by itself.";

/**
 * @param {Element} notices gets the sentence that says what the page waits for
 * @param {string} scenario a run of the protocol, which Python compiles while it starts
 * @param {import("../sandbox/sandbox.js").Source} [source] of a protocol that is not in the library
 */
export function createPython(notices, scenario, source) {
  const notice = el("p", { id: "python-wait", class: "notice", role: "status", hidden: true });
  notices.append(notice);
  const failure = el("div", { class: "notice", role: "alert" });
  const sandbox = createSandbox({ onProgress: (sentence) => setText(notice, `${sentence} ${GOES_ON}`) });
  /** @type {Promise<void> | undefined} */
  let starting;
  let isReady = false;
  const readiness = new EventTarget();

  async function launch() {
    const loaded = source && (await sandbox.load(source));
    if (loaded && "mistake" in loaded) throw new Error(loaded.mistake.sentence, { cause: loaded.mistake });
    await sandbox.call("nearest", { scenario });
    isReady = true;
    readiness.dispatchEvent(new Event("ready"));
  }

  /** After a failure, the next call tries again. */
  function start() {
    starting ??= launch().catch((error) => {
      starting = undefined;
      throw error;
    });
    return starting;
  }

  async function waitForStart() {
    if (isReady) return;
    show(notice, true);
    await start().finally(() => show(notice, false));
  }

  /** @type {import("../sandbox/interpreter.js").Call} */
  async function call(name, args, options) {
    await waitForStart();
    return sandbox.call(name, args, options);
  }

  /** The reader's change waits meanwhile, so it need not be made again. @param {any} error @returns {Promise<void>} */
  async function offerRetry(error) {
    if (!error.cause?.mayRetry) throw error;
    const retry = () => readiness.dispatchEvent(new Event("retry"));
    fill(failure, el("p", {}, error.message), button({ class: "button button-small" }, retry, "Try again"));
    notices.append(failure);
    await new Promise((resolve) => {
      for (const type of ["retry", "ready"]) readiness.addEventListener(type, resolve, { once: true });
    });
    failure.remove();
    return waitForStart().catch(offerRetry);
  }

  /** @returns {Promise<Wire>} an open connection for a stage */
  async function connectStage() {
    await waitForStart().catch(offerRetry);
    const wire = sandbox.connect("");
    await new Promise((resolve) => wire.addEventListener("open", resolve, { once: true }));
    return wire;
  }

  return {
    source,
    call,
    connectStage,
    /** Resolves when Python runs. It does not start Python. @type {Promise<unknown>} */
    ready: new Promise((resolve) => readiness.addEventListener("ready", resolve)),
    connectLab: () => labWire(call),
    /** Resolves with whether Python runs. A failure is reported when somebody needs Python. */
    startInBackground: () =>
      start().then(
        () => true,
        () => false,
      ),
  };
}
