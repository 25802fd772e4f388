// Types that the scripts of a room share. There is no code here.

/** @typedef {import("./state.js").SplitState} RoomState */
/** @typedef {import("./socket.js").Me} Me */
/** @typedef {{scenario: string, count: number, game?: boolean, words?: string}} Run for a class; with `game`, it waits
 *   for players. `words`: its title and notes, as a link has them */
/**
 * @typedef {object} Place what is known of the room and of who is here
 * @property {string} code
 * @property {string} mode the page: viewer, host or screen
 * @property {Me | null} me
 * @property {RoomState | null} state
 * @property {import("../wire.js").RoomCrowd} crowd for hosts alone
 * @property {import("../wire.js").RoomPerson[]} people for hosts alone, once they were asked for
 * @property {Set<string>} known every run that the room has shown, as in its state
 * @property {import("../wire.js").RoomGame | null} game the class plays the run
 * @property {import("../wire.js").RoomOwnSteps} [ownSteps] the teacher's own that were shown last
 * @property {"none" | "ready" | "sending" | "showing"} [myWords] on a host's page: what can be done with its title and notes
 * @property {boolean} exploring
 * @property {string} mine the joined text of the run that was explored last; empty where it was only the room's
 * @property {string} offered the joined text of the run that was offered to the host
 * @property {string} shown the `scenario` of this stage
 * @property {import("./socket.js").Told} told what was said about questions last
 * @property {string} over why it is over; empty while it is not
 * @property {boolean} [revealing] the run plays towards the event that answers the question
 * @property {boolean} [checking] the page has woken, and the server has not answered since
 * @property {boolean} [idle] on a host's page: another host has acted since this one, so the page only follows
 * @property {boolean} stalled the live run should play, but nobody extends it
 * @property {"connecting" | "open" | "lost"} link
 * @property {number} [lostBy] the code of the last close, until the page is back
 */
/** @typedef {import("./lead-and-follow.js").Stage & {diagram: {update: (patch: any) => void, turn: () => void},
 *   toast: import("../ui/toast.js").Toast, origin: string, openTab: (tab: string) => void, closePanel: () => void,
 *   own: Pick<ReturnType<typeof import("../connection/stage-socket.js").createStageSocket>, "retry" | "rest" | "extend">,
 *   open: (text: string) => void, history: ReturnType<typeof import("../player/undo-history.js").createHistory>,
 *   shared: ReturnType<typeof import("../player/shared-run.js").followSharedRun>, notePictures: {load: () => Promise<void>},
 *   select: (selection: null) => void, branches: ReturnType<typeof import("../branches/start.js").createBranches>,
 *   broke: (fault: import("../connection/stage-socket.js").ServerFault) => void}} Stage */

/**
 * @typedef {object} Parts
 * @property {Stage} stage
 * @property {Place} place
 * @property {{command: (what: import("../connection/reconnecting-socket.js").What) => string,
 *   awaits: (name: string) => boolean, now: () => number}} socket
 * @property {import("./stage-in-room.js").Reins} reins
 */
/** @typedef {Parts & {put: (patch: Partial<Place>) => void}} PollParts */
/** @typedef {Parts & {explore: () => void}} LessonParts `explore` gives a viewer a copy of the run */
export {};
