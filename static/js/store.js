// The state of a page, and who is told when it changes. A panel watches the parts of the state that
// it shows.

/** @typedef {import("./types.js").Trace} Trace */
/** @typedef {import("./types.js").Story} Story */
/** @typedef {import("./types.js").Selection} Selection */
/** @typedef {import("./types.js").PropertyLine} PropertyLine */
/** @typedef {{name: string, title: string, text: string, hint: string, query: string,
 *   beside: string, action: import("./wire.js").SuggestedAction | null, has_captions?: boolean}} Preset */
/** @typedef {import("./types.js").Description
 *   & {properties: PropertyLine[], presets: Preset[]}} Description */

/**
 * @typedef {object} Branches texts without the `until` of a live run
 * @property {string} root the original
 * @property {string} current the run that is shown
 * @property {import("./types.js").Past} [original] the events of `root`, if they are in memory
 */

/**
 * @typedef {object} State
 * @property {Description} description
 * @property {string} scenario the canonical text of the run that is wanted; that of a live run has no `until`
 * @property {number} until the last tick of a live run; 0 for any other run. A link needs `joinUntil(state)`
 * @property {Trace} trace
 * @property {Story} story
 * @property {number} count how many events lie before the playhead
 * @property {import("./run/state.js").State} now the state after them
 * @property {number} tick now; in a live run it may be between two events
 * @property {boolean} playing also while a live run waits for the user
 * @property {boolean} pausedIdle a live run has paused by itself, because the user did nothing
 * @property {{tick: number, share: number | null, canStop: boolean} | null} arrived how much of a run is here, while more is awaited
 * @property {number | null} missingViews an event near the playhead whose state views have not been sent
 * @property {number | null} missingShort the tick of the playhead's short version, if that has not been sent
 * @property {boolean} full the link has reached a limit
 * @property {number} speed
 * @property {Selection | null} selection
 * @property {string | null} hovered the message whose arrow or cell is under the pointer
 * @property {boolean} spoilers whether what is still to come shows
 * @property {boolean} tellsFuture whether texts may tell it. Free play hides its arrows, but leaves this as it is
 * @property {boolean} causality whether past and future of what is looked at are told apart
 * @property {import("./run/clocks.js").ClockKind} clocks shown at the ends of arrows
 * @property {boolean} textbookClocks whether they count only sends, receipts and local events
 * @property {import("./run/causal-steps.js").Axis} axis what the time axis goes by
 * @property {"connecting" | "open" | "lost"} link
 * @property {boolean} fresh the person has not changed this run yet
 * @property {boolean} unanswered a change was sent, and the stage does not show its run yet
 * @property {boolean} canUndo
 * @property {boolean} canRedo
 * @property {Branches} branches
 * @property {boolean} compared whether a comparison is on, also while it shows the original
 * @property {"ticks" | "events"} rows what has a line of its own in the diagram
 * @property {ReadonlySet<number>} unfolded stretches of the run that are not folded
 * @property {import("./branches/diff/diff.js").Comparison} whatif this run against the one before
 * @property {boolean} hidesSituation a question or a game is open, whose answer it could give away
 * @property {import("./wire.js").RoomHold | null} [held] a class sees the run only up to the teacher's faults
 * @property {string} [premise] names those faults, in place of the situation
 * @property {string} sees the page shows only what this node sees; else empty
 * @property {{do: string[], note: string} | null} addedRequest what Parley has requested after the last action, and the sentence about it
 * @property {boolean} [playsToMoment] a tour plays up to an answer or a solution
 * @property {boolean} showsWholeRun the user has moved the playhead or asked for it, so no short version replaces it
 * @property {boolean} [asksForShort] the user has pressed “Show the short version”, and has not moved the playhead since
 * @property {boolean} stepping the user steps through the paused run, so each event is explained
 * @property {[large: string, small: string]} seenSentences the narration for that node
 * @property {import("./interventions/shared-tick.js").LatestActions | null} [latestActions] an action on another node shares their tick
 * @property {boolean} [hidesTwins] a challenge, a task or a game does not allow them
 * @property {boolean} [hidesLies] the same for named lies
 * @property {string[] | null} [allowedFaults] the kinds of faults that a challenge counts and allows
 * @property {string[] | null} [taskActions] during a tour's task, the only kinds of actions that a selection offers
 * @property {typeof import("./run/latest-annotation.js").explainedAt} [stepSituation] leaves out what a tour has not introduced
 * @property {string} stepView the name of the only state view to show, during a lesson's step; else empty
 * @property {boolean} offersActions whether the page lets its user play freely; see run/permissions.js
 * @property {{title: string, lines: import("./run/account.js").Line[]}} account as it is shown now
 * @property {string} title of the link's sender; else empty
 * @property {import("./text/link-notes.js").Notes["notes"]} notes of the link's sender, by keys that begin with their ticks
 * @property {{scenario: string, steps: import("./wire.js").CaptionStep[]}} [noteSteps] as Python has last made them
 * @property {boolean} [awaitsNoteSteps] they have been asked for
 * @property {(picked: Selection) => void} [pickForStep] while a step is written, it gets what the user selects in the diagram
 * @property {() => void} [undoNotes] if the latest change was one of the notes
 * @property {() => void} [redoNotes]
 * @property {boolean} [ownsWords] the user has written the title and the notes, so they stay when the run changes
 * @property {string} [names] of a drawn diagram's processes, and its labels, as a fragment has them
 * @property {number} [movingCount] while a step plays, how many events have happened in its motion
 * @property {number} [stepRepeats] how often the user has played a step again
 * @property {number} [awaitedStep] the number of a step that was asked for, until it is shown
 * @property {number | null} watchEnd while Watch runs, the count at which it ends
 * @property {(import("./wire.js").CaptionStep & {closeUp: import("./diagram/layout/view.js").CloseUp | null,
 *   story: import("./wire.js").CaptionStep[]}) | null} [step] the step that Watch shows, with all steps of its story
 * @property {string} aim the challenge, as the address has it; empty where there is none
 */

/** @typedef {keyof State} Key */

/** @param {State} initial */
export function createStore(initial) {
  let state = initial;
  /** @type {Set<{keys: Key[], tell: (state: State) => void}>} */
  const watchers = new Set();
  const differs = (/** @type {Partial<State>} */ patch) => (/** @type {Key} */ key) =>
    patch[key] !== state[key];

  /** @param {Partial<State>} patch */
  function set(patch) {
    const keys = /** @type {Key[]} */ (Object.keys(patch)).filter(differs(patch));
    if (keys.length === 0) return;
    state = { ...state, ...patch };
    for (const watcher of [...watchers]) {
      if (watcher.keys.some((key) => keys.includes(key))) watcher.tell(state);
    }
  }

  /** Tells now, and at every change of one of the keys.
   * @param {Key[]} keys @param {(state: State) => void} tell */
  function watch(keys, tell) {
    watchers.add({ keys, tell });
    tell(state);
  }

  /** Resolves with the first state that passes the test, and then stops watching.
   * @param {Key[]} keys that the test reads @param {(state: State) => unknown} passes @returns {Promise<State>} */
  function when(keys, passes) {
    return new Promise((resolve) => {
      const watcher = { keys, tell };
      function tell() {
        if (!passes(state)) return;
        watchers.delete(watcher);
        resolve(state);
      }
      watchers.add(watcher);
      tell();
    });
  }

  return { get: () => state, set, watch, when };
}

/** @typedef {ReturnType<typeof createStore>} Store */
