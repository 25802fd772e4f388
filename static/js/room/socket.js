// The socket of a room: joins, keeps the state of the room up to date, and after a reconnect takes
// the same seat again.
import { createReconnectingSocket } from "../connection/reconnecting-socket.js";
import { keepHostPass, openConnection } from "../connection/transport.js";
import { showUnsavedNotice } from "../ui/unsaved-notice.js";
import { foldRoom, isPlayed } from "./state.js";
import { createUnsavedCommands } from "./unsaved-commands.js";
import { CLOSE_CODES } from "../wire.js";

/** @typedef {import("../connection/reconnecting-socket.js").Command} Command */
/** @typedef {import("../connection/reconnecting-socket.js").What} What */
/** @typedef {import("../wire.js").RoomState} RoomState */
/** @typedef {import("../wire.js").RoomChange} RoomChange */
/** @typedef {import("./state.js").Role} Role */
/** @typedef {{code: string, sentence: string, hint: string}} Refusal */
/** @typedef {{seat: number, name: string, role: Role, token: string, creator: boolean, secret?: string}} Me
 *   `creator`: they created the room. `secret`: the valid one of those that the page has sent */
/** @typedef {Partial<Pick<import("../wire.js").RoomDown, typeof ABOUT_QUESTIONS[number]>>} Told */
/**
 * @typedef {object} RoomOptions
 * @property {string} origin
 * @property {(origin: string) => import("../connection/reconnecting-socket.js").Wire} [connect]
 * @property {() => {code: string, token: string, secret: string, spare?: string[], screen?: boolean, present?: boolean,
 *   run?: import("../connection/stage-socket.js").Opening}} hello
 * @property {(me: Me, state: RoomState) => void} onWelcome in, or in again
 * @property {() => void} onRestored the database was restored, and lacks changes that this page has shown. The socket
 *   is closed, and has dropped its unanswered commands
 * @property {(state: RoomState, changes: RoomChange[] | null) => void} onState by which changes;
 *   null where that is not known
 * @property {(trace: import("../types.js").FrameTrace) => boolean} onTrace whether none is missing
 * @property {(captions: import("../wire.js").RoomCaptions) => void} [onCaptions]
 * @property {(steps: import("../wire.js").RoomOwnSteps) => void} [onOwnSteps]
 * @property {(fault: import("../connection/stage-socket.js").ServerFault) => void} onFault
 * @property {(role: Role) => void} onRole
 * @property {(crowd: import("../wire.js").RoomCrowd) => void} onCrowd for hosts
 * @property {(people: import("../wire.js").RoomPerson[]) => void} onPeople
 * @property {(told: Told) => void} onTold about a question, a lesson or the offer of a game
 * @property {(game: import("../wire.js").RoomGame | null) => void} onGame as far as it is ours to know
 * @property {(kind: "host" | "cohost" | "projector", secret: string) => void} onSecret
 * @property {(refusal: Refusal, command: Command | undefined) => void} onRefusal
 * @property {(code: number, refusal: Refusal | null) => void} onOut for good
 * @property {(link: "connecting" | "open" | "lost", loss?: {wait: number, code: number}) => void}
 *   onLink "open" only once the changes that were missed have arrived
 * @property {(checking: boolean) => void} [onChecking] the page has woken; false: the same connection still works
 * @property {typeof showUnsavedNotice} [showUnsaved]
 * @property {() => number} [random]
 */
/**
 * @typedef {object} Room
 * @property {RoomOptions} options
 * @property {import("../connection/reconnecting-socket.js").Line} line
 * @property {ReturnType<typeof createUnsavedCommands>} unsaved
 * @property {RoomState | null} state
 * @property {number} epoch
 * @property {number | undefined} written when the state's last change was written, by the server's clock
 * @property {number | null} awaited the revision that brings this page up to date; Infinity before the welcome, and
 *   null once it has arrived
 * @property {"none" | "current" | "outdated"} game what the page was last told of a game
 * @property {number} clock how far the server's clock is ahead of ours, in milliseconds
 * @property {number} told the last revision that the server knows we have
 * @property {number} seenEvery after how many changes the server wants to be told; from its welcome
 * @property {number} frames of the run that have come over this connection
 * @property {number} unsaid characters in them that the server does not know to be here
 * @property {ReturnType<typeof setTimeout> | undefined} soon
 * @property {Refusal | null} refused at the door
 * @property {boolean} [hasSecret] a secret link has let the page in
 * @property {boolean} [isOld] during an update, a worker of the version before has refused the newer fields of the join
 */

const ABOUT_QUESTIONS = /** @type {const} */ (["ideas", "poll", "ballot", "tally", "results", "page", "verdict", "offer"]);
const CLOSING = ["phase", "unmask", "endgame"];
const SEEN_MS = 1_000;
/** A quarter of the server's window (`run_window_bytes`), so that it never waits for the timer. Its rate limits
 * allow for these acknowledgements: see `room_seen_chars`. */
const SEEN_CHARS = 65_536;
/** Removed or locked out; gone. @type {Set<number>} */
const FINAL = new Set([CLOSE_CODES.forbidden, CLOSE_CODES.gone]);
/** The server says the same if the page connects again. */
const VOID_LINK = { code: "NotAllowed", sentence: "This link is no longer valid.", hint: "Ask the teacher for the new one." };

/** @param {RoomOptions} options */
export function createRoomSocket(options) {
  const random = options.random ?? Math.random;
  const line = createReconnectingSocket({
    connect: () => options.connect?.(options.origin) ?? openConnection(options.origin, "room/"),
    // A change is known by its seat and this: another load of the page must not repeat a name.
    name: `${random().toString(36).slice(2, 10)}-`,
    door: true, random,
    greet: (pending, number) => {
      room.unsaved.clear();
      Object.assign(room, { frames: 0, unsaid: 0, awaited: Infinity });
      return [number(line.client, { join: joining(room) }),
        ...pending.filter((one) => !("join" in one))];
    },
    onFrame: (frame, chars) => hear(room, frame, chars),
    onLink: (link, loss) => {
      options.onLink(link === "open" ? "connecting" : link, loss);
      if (loss) room.unsaved.clear();
      if (loss && FINAL.has(loss.code)) options.onOut(loss.code, room.refused ?? voidLink(room, loss.code));
    },
    onSilence: (silent) => room.awaited === null && options.onLink(silent ? "lost" : "open"),
    onChecking: options.onChecking,
    final: (code) => FINAL.has(code),
  });
  /** @type {Room} */
  const room = {
    options, line, state: null, epoch: 0, written: undefined, clock: 0, told: 0, frames: 0, unsaid: 0, soon: undefined,
    refused: null, seenEvery: Infinity, awaited: Infinity, game: "none",
    unsaved: createUnsavedCommands(line, options.showUnsaved ?? showUnsavedNotice),
  };
  return {
    /** Returns the command's id. @param {What} what */
    command: (what) => repeated(line.client.pending, what)?.id ?? room.unsaved.command(what),
    /** Tells whether a command of this name has no answer yet. @param {string} name */
    awaits: (name) => line.client.pending.some((one) => name in one),
    now: () => Date.now() + room.clock,
    close: () => {
      clearTimeout(room.soon);
      room.unsaved.clear();
      line.close();
    },
  };
}

/** Closing a vote takes a second, in which a teacher may press the button again.
 * @param {Command[]} pending @param {What} what */
const repeated = (pending, what) =>
  pending.find((one) => CLOSING.some((name) => name in what && JSON.stringify(one[name]) === JSON.stringify(what[name])));

/** A projector or a teacher is sent out because their link was voided. @param {Room} room @param {number} code */
const voidLink = ({ hasSecret }, code) => (hasSecret && code === CLOSE_CODES.forbidden ? VOID_LINK : null);

/** @param {Room} room */
const joining = ({ options, epoch, written, state, isOld }) => ({
  ...options.hello(), epoch, revision: state?.revision ?? 0, written,
  ...(isOld && { present: undefined, run: undefined, written: undefined, spare: undefined }),
});

/** @param {Room} room @param {any} frame @param {number} chars */
function hear(room, frame, chars) {
  const { options, line } = room;
  if (frame.welcome?.restored) return restored(room);
  if (frame.welcome) welcomed(room, frame.welcome);
  if (frame.changes) changed(room, frame.changes.changes);
  if (frame.resync) resynced(room, frame.resync);
  noteUpToDate(room);
  if (frame.pong) room.clock = frame.pong.now - Date.now();
  if (frame.trace) traced(room, frame.trace, chars);
  if (frame.captions) options.onCaptions?.(frame.captions);
  if (frame.own_steps) options.onOwnSteps?.(frame.own_steps);
  if (frame.error) options.onFault(frame.error);
  if (frame.role) options.onRole(frame.role.role);
  if ("game" in frame) takeGame(room, frame.game);
  if (frame.ack) line.settle(frame.ack.id);
  if (frame.crowd) options.onCrowd(frame.crowd);
  if (frame.people) {
    line.settle(frame.people.id);
    options.onPeople(frame.people.people);
  }
  if (frame.link) {
    line.settle(frame.link.id);
    options.onSecret(frame.link.kind, frame.link.secret);
  }
  for (const name of ABOUT_QUESTIONS) {
    if (!frame[name]) continue;
    line.settle(frame[name].id);
    options.onTold({ [name]: frame[name] });
  }
  if (frame.later) setTimeout(() => again(room, frame.later.id), frame.later.retry_ms);
  if (frame.refusal) refused(room, frame.refusal);
  room.unsaved.proceed();
}

/** A waiting command names questions and seats by numbers that now mean others. @param {Room} room */
function restored({ line, unsaved, options }) {
  unsaved.clear();
  line.rest();
  line.close();
  options.onRestored();
}

/** @param {Room} room */
function noteUpToDate(room) {
  const { state, awaited } = room;
  if (awaited === null || !state || state.revision < awaited) return;
  room.awaited = null;
  // A new connection is told of a game, but not that there is none any more.
  if (room.game === "outdated" && !isPlayed(state)) takeGame(room, null);
  room.options.onLink("open");
}

/** @param {Room} room @param {import("../wire.js").RoomGame | null} game */
function takeGame(room, game) {
  room.game = game ? "current" : "none";
  room.options.onGame(game);
}

/** A server of the version before does not say who created the room: there its host may delete it.
 * @param {Room} room @param {any} frame */
function welcomed(room, { id, epoch, revision, written, state, now, seat, name, role, token, secret, projector, host_pass: pass, limits, creator = role === "host" }) {
  if (room.game === "current" && revision !== room.state?.revision) room.game = "outdated";
  const hadQuestion = Boolean(room.state?.question);
  if (state) room.written = written;
  room.isOld = false; // the next connection may reach an updated worker
  room.awaited = revision;
  room.hasSecret = Boolean(secret);
  Object.assign(room, { epoch, clock: now - Date.now(), state: state ?? room.state, seenEvery: limits.seen_every });
  room.line.settle(id);
  room.unsaved.clear();
  noteUpToDate(room);
  if (pass) keepHostPass(pass);
  if (projector) room.options.onSecret("projector", projector);
  if (room.state) room.options.onWelcome({ seat, name, role, token, creator, secret }, room.state);
  room.line.enter();
  // Votes are not in the log, so only the server knows whether a restore has lost this seat's.
  if (hadQuestion && role === "viewer") room.unsaved.command({ ballot: true });
}

/** @param {Room} room @param {RoomChange[]} changes */
function changed(room, changes) {
  let { state } = room;
  if (!state) return;
  for (const change of changes) {
    if (change.revision !== state.revision + 1) continue;
    state = foldRoom(state, change);
    room.written = change.at;
  }
  room.state = state;
  seen(room);
  room.options.onState(state, changes);
}

/** @param {Room} room @param {any} frame */
function resynced(room, { epoch, state, written, now }) {
  Object.assign(room, { epoch, state, written, clock: now - Date.now() });
  seen(room);
  room.options.onState(state, null);
}

/** @param {Room} room @param {import("../types.js").FrameTrace} frame @param {number} chars */
function traced(room, frame, chars) {
  room.frames += 1;
  room.unsaid += chars;
  if (!room.options.onTrace(frame)) return room.line.again();
  seen(room);
}

/** Tells how far we are: at once where much has come, else soon; what comes meanwhile must not put
 * that off, or a steady trickle looks like somebody who does not read. @param {Room} room */
function seen(room) {
  const much = room.unsaid >= SEEN_CHARS
    || (room.state?.revision ?? 0) - room.told >= room.seenEvery;
  if (much) tell(room);
  else room.soon ??= setTimeout(() => tell(room), SEEN_MS);
}

/** @param {Room} room */
function tell(room) {
  clearTimeout(room.soon);
  room.soon = undefined;
  room.told = room.state?.revision ?? 0;
  room.unsaid = 0;
  room.line.say({ seen: room.told, frames: room.frames });
}

/** @param {Room} room @param {string} id */
function again({ line }, id) {
  const found = line.client.pending.find((one) => one.id === id);
  if (found) line.say(found);
}

/** Busy is no answer: the same is asked again, under the same name.
 * @param {Room} room @param {Refusal & {id: string}} refusal */
function refused(room, refusal) {
  if (refusal.code === "Busy") return room.unsaved.refused(refusal);
  const command = room.line.settle(refusal.id);
  const atDoor = command && "join" in command;
  if (!atDoor) return room.options.onRefusal(refusal, command);
  if (refusal.code === "Malformed" && !room.isOld) {
    room.isOld = true;
    return room.line.again();
  }
  room.refused = refusal;
  room.unsaved.clear();
  room.line.close();
  room.options.onOut(0, refusal);
}
