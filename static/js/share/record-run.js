// Records a run from the frames of a stage's connection, as protocols/frontends/stage/recording.py does from the simulation.
// The lengths are those of playground/features/web_page/recorded_runs.py.
import { parseIntervention } from "../text/intervention-text.js";
import { interventionsOf } from "../text/run-names.js";

/** @typedef {import("../types.js").FrameTrace} FrameTrace */
/** @typedef {import("../standalone/recording.js").Recording} Recording */

const EXTENSION_TICKS = 20;
/** Of a live run at normal speed. */
const MINUTE_TICKS = 240;
/** A link may name an intervention at a tick that nobody would wait for. */
const BEYOND_LINK_MAX_TICKS = 5 * MINUTE_TICKS;
const LOST = "The connection was lost while the run was recorded. Try again.";

/** A live run is recorded for a minute after its last intervention. @param {Recording} recording */
function lastTick({ header, ends }) {
  const ticks = interventionsOf(header.text).map((text) => parseIntervention(text).tick ?? 0);
  return Math.min(Math.max(0, ...ticks) + MINUTE_TICKS, ends[0].until + BEYOND_LINK_MAX_TICKS);
}

/**
 * Rejects with a sentence for the user. It closes the connection.
 * @param {import("../connection/reconnecting-socket.js").Wire} wire a new one, which is not open yet
 * @param {string} scenario
 * @param {{signal: AbortSignal, extend: boolean, onTick?: (tick: number, last: number) => void}} options
 *   `extend`: whether a live run goes on beyond its `until`
 * @returns {Promise<Recording>}
 */
export function recordRun(wire, scenario, { signal, extend, onTick }) {
  const recording = /** @type {Recording} */ (
    /** @type {unknown} */ ({ header: null, events: [], account: [], ends: [] })
  );
  /** @type {object} */
  let command = { open: { scenario, have: 0, digest: "" } };
  /** @type {FrameTrace["report"]} */
  let report;
  let sent = 0;
  const send = () => wire.send(JSON.stringify({ id: `record-${++sent}`, ...command }));

  /** @param {FrameTrace} frame @returns {boolean} whether the recording is complete */
  function add({ header, keep, events, done, digest, until = 0, account, explaining, ...frame }) {
    report = frame.report ?? report;
    recording.header = header ?? recording.header;
    recording.events.length = keep;
    // The first run on a connection has no earlier one to refer to.
    for (const event of /** @type {Recording["events"]} */ (events)) recording.events.push(event);
    if (account)
      recording.account = recording.account.filter(({ tick }) => tick < account.first).concat(account.changes);
    onTick?.(recording.events.at(-1)?.at ?? 0, until || recording.header.until);
    if (!(done && report) || explaining) return false;
    recording.ends.push({ until, count: recording.events.length, digest, report });
    if (!(extend && until > 0 && report.end?.reason === "horizon" && until < lastTick(recording))) return true;
    command = { extend: until + EXTENSION_TICKS };
    send();
    return false;
  }

  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    signal.addEventListener("abort", () => reject(signal.reason));
    wire.addEventListener("open", send);
    wire.addEventListener("close", () => reject(new Error(LOST)));
    wire.addEventListener("message", (event) => {
      const { trace, refusal, error } = JSON.parse(/** @type {MessageEvent} */ (event).data);
      if (trace ? add(trace) : refusal?.full && recording.ends.length > 0) resolve(recording);
      else if (refusal ?? error) reject(new Error((refusal ?? error).sentence));
    });
  }).finally(() => wire.close());
}
