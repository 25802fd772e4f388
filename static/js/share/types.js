// Types that the parts of the share dialog have in common. There is no code here.

/** @typedef {import("../text/link-notes.js").Notes} Notes */
/** @typedef {import("./addresses.js").Files} Files */
/**
 * @typedef {object} Stage
 * @property {import("../store.js").Store} store
 * @property {import("../connection/lab-socket.js").Connect} connect
 * @property {{code: string}} inRoom
 * @property {string} origin
 * @property {import("../ui/toast.js").Toast} toast
 * @property {() => string} link
 * @property {Pick<ReturnType<typeof import("../player/session.js").createSession>,
 *   "writeAddress" | "loadNoteSteps">} session
 * @property {Pick<ReturnType<typeof import("../player/shared-run.js").followSharedRun>,
 *   "write" | "isOutdated" | "leftOut" | "keep">} shared
 */
/**
 * @typedef {object} OwnCode a protocol that is not the library's; the functions reject with a sentence
 * @property {() => Promise<import("../editor/package-files.js").Source>} source
 * @property {import("./sandbox-files.js").Call} [call] of the editor's sandbox
 * @property {() => Promise<unknown>} [loaded] resolves when the stage has the run of the editor's newest code
 */
/**
 * @typedef {object} Teaching a button that closes the dialog and uses the run elsewhere
 * @property {string} id
 * @property {string} label
 * @property {string} detail
 * @property {(state: import("../store.js").State) => unknown} act gets the state with the dialog's title and notes
 */
/**
 * @typedef {object} ShareOptions
 * @property {import("../store.js").State} [state] at the click; a live run plays on
 * @property {string} [address] of the run in that state
 * @property {Promise<boolean>} [copying] whether the address is on the clipboard
 * @property {OwnCode} [own]
 * @property {(link: string) => Files} [ownFiles] for code that the server does not have
 * @property {Teaching[]} [teaching]
 */
/**
 * @typedef {object} Shared
 * @property {Stage} stage
 * @property {import("../store.js").State} state when the dialog was opened
 * @property {OwnCode} [own]
 * @property {boolean} hasCode the link carries code, which the server never gets
 * @property {Notes} notes with the title as typed so far
 * @property {string} shortLink opens the same place without the sender's words, for the QR code; "" if `link` will do
 * @property {() => Required<import("./addresses.js").Place>} place where the link opens; `stepNumber` is 0 for no step
 * @property {() => string} link for others, with the notes; in a saved web page it has no host
 * @property {() => Files} files with the notes
 * @property {import("./addresses.js").PictureOptions} options of the diagram, as chosen in the dialog
 * @property {ReturnType<typeof import("./buttons.js").createButtons>} buttons
 * @property {AbortSignal} closed
 * @property {() => void} close
 * @property {(name: string) => void} showTab
 */
/** @typedef {{nodes: import("../ui/dom.js").Child[], shown?: () => void}} Tab `shown` is called each time it opens */

export {};
