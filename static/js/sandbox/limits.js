// The limits of a visitor's protocol, and the sentence for each. Until a sandbox gets a source, it runs only the
// library's code, as the server does. Then only START_SECONDS and the limits whose names begin with LIBRARY apply.

/** For any request. The server allows a job 75 seconds, and Python on a slow phone takes ten times as long. */
export const LIBRARY_SECONDS = 900;
/** Of each worker. The server allows a job as much. */
export const LIBRARY_MEMORY_MAX_MB = 768;

// Python's watchdog finds an endless loop in a visitor's code and names its line. It cannot interrupt a single call
// into C, which SILENT_SECONDS ends. So the other limits of time can leave room for a slow device.
/** Without any message from a worker. While Python executes statements, the worker sends ALIVE each second. */
export const SILENT_SECONDS = 10;
export const ALIVE = "alive";
/** For loading a source, and for each frame of a run. A laptop needs up to 3 seconds for the library's protocols. */
export const REQUEST_SECONDS = 180;
/** For all frames of one run. */
export const RUN_SECONDS = 600;
/** For a search, a measurement or the check of an exercise. The user can end these earlier. */
export const JOB_SECONDS = LIBRARY_SECONDS;
/** For starting Python, without the download. */
export const START_SECONDS = 600;
/** Of each worker. */
export const MEMORY_MAX_MB = 512;
/** Printed since the last command or load. The rest is left out, so that a loop that prints reaches the watchdog. */
export const OUTPUT_MAX_CHARS = 100_000;
/** Of one reply, such as a frame or an exported picture. */
export const REPLY_MAX_BYTES = 4_000_000;
/** Of all replies to one request, and of all frames of one run. */
export const TOTAL_MAX_BYTES = 40_000_000;
/** Messages from a worker during one request: so many at once, and so many more each second. */
export const MESSAGES_BURST = 200;
export const MESSAGES_PER_SECOND = 20;
/** Of one run. The simulation ends a run soon after 50,000, so only forged frames reach this. */
export const EVENTS_MAX = 60_000;
/** The same for a live run, which the simulation ends soon after 230,000 at the latest. */
export const LIVE_EVENTS_MAX = 240_000;
/** Of all frames of a live run. An hour of the library's busiest free play has half as many. */
export const LIVE_TOTAL_MAX_BYTES = 100_000_000;
/** Messages of the protocol that are in flight at once. Drawing more would block the page. */
export const IN_FLIGHT_MAX = 600;
/** Lines of the account at one tick, and summed over all its changes. */
export const ACCOUNT_LINES_MAX = 5_000;
export const ACCOUNT_LINES_PER_RUN_MAX = 10_000_000;
/** Shapes of all state views. A grid of 64 by 64 cells must fit. */
export const SHAPES_AT_ONCE_MAX = 30_000;
export const SHAPES_PER_FRAME_MAX = 150_000;
export const SHAPES_PER_RUN_MAX = 1_000_000;
/** Cells that the views of one run put on the lifelines. */
export const MARKS_MAX = 10_000;
/** In a description, an event without its views, a node's state or a line of results, nested ones included. */
export const VALUES_MAX = 20_000;
/** Of a list of presets, properties, events of a frame and so on. */
export const ITEMS_MAX = 500;
/** Of a list or a dictionary in a node's state or in a message. */
export const UNTYPED_ITEMS_MAX = 5_000;
export const TEXT_MAX_CHARS = 10_000;
/** Levels of nested lists and objects. */
export const DEPTH_MAX = 64;

const REASONS = new Map([
  ["memory", `it needed more than ${MEMORY_MAX_MB} MB of memory`],
  ["silence", `Python did not answer for ${SILENT_SECONDS} seconds. Either one call in the code does not return, or this device was busy`],
  ["messages", "it sent too many messages to the page"],
  ["in flight", `it had more than ${IN_FLIGHT_MAX} messages in flight at once. For larger runs, use “parley FILE.py”`],
  ["size", "it produced more data than the page can show"],
  ["access", "it tried to use the browser, the network or a file. A protocol can only compute"],
  ["crash", "Python crashed. Look for a recursion that never ends"],
]);

/** These also depend on the device, so the same run may succeed at another attempt. */
const OF_THE_DEVICE = ["silence", "crash"];

export const outputLeftOut = () => `\n[The code printed more than ${OUTPUT_MAX_CHARS.toLocaleString("en")} characters. The rest is left out.]\n`;

/** The error of a request after which the worker is replaced. @param {string} because */
export const stopped = (because, mayRetry = false) =>
  new Error(`The protocol was stopped because ${because}.`, { cause: { stopped: true, mayRetry } });

/** @param {string} reason a key of REASONS; any other counts as a crash @returns {Error} */
export const stoppedFor = (reason) =>
  REASONS.has(reason) ? stopped(`${REASONS.get(reason)}`, OF_THE_DEVICE.includes(reason)) : stoppedFor("crash");

/** @param {number} seconds */
export const outOfTime = (seconds) =>
  stopped(`it ran for more than ${seconds / 60} minutes. This device may be busy, or too slow for a run of this size`, true);

/** As `stoppedFor`, but the reader has no code to repair. @param {string} reason "time", or a key of REASONS */
export function libraryStoppedFor(reason) {
  const because = { time: `it ran for more than ${LIBRARY_SECONDS / 60} minutes`, memory: "it ran out of memory" }[reason] ?? "it crashed";
  return new Error(`Python was stopped because ${because}. Try a smaller run, for example with fewer nodes.`, { cause: { stopped: true, mayRetry: true } });
}
