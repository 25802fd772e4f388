/**
 * The shapes of the wire. Generated from playground/runs/wire/ and
 * playground/features/rooms/model/ by `python manage.py wirejs`; do not edit.
 */

/** The version of the wire that this file describes. */
export const WIRE_VERSION = 1;
/** No run has more events. */
export const COUNT_MAX = 280000;
/** The server refuses a larger command. */
export const FRAME_MAX_BYTES = 32768;
/** A run with more ticks may come in parts. */
export const LONG_TICKS = 1000;
/** The events whose views one `views` command brings. */
export const WINDOW_EVENTS = 128;
/** Every kind of event. */
export const KINDS = /** @type {readonly string[]} */ ([
  "node-started",
  "message-sent",
  "message-delivered",
  "message-dropped",
  "message-duplicated",
  "message-withheld",
  "timer-set",
  "timer-fired",
  "timer-cancelled",
  "request-made",
  "node-crashed",
  "node-recovered",
  "node-paused",
  "node-resumed",
  "node-turned",
  "clock-changed",
  "network-cut",
  "network-held",
  "network-healed",
  "round-started",
  "coin-tossed",
  "property-violated",
  "property-satisfied",
  "property-pending",
  "run-ended",
]);
/** Every code of a refusal. */
export const CODES = /** @type {readonly string[]} */ ([
  "Malformed",
  "NotEnabled",
  "LimitReached",
  "BadParameter",
]);
/** What a command may ask for: exactly one of these keys. */
export const COMMANDS = /** @type {readonly string[]} */ ([
  "open",
  "add",
  "remove",
  "extend",
  "move",
  "views",
  "short",
  "steps",
  "ping",
]);
/** What a frame down may be: exactly one of these keys. */
export const FRAMES = /** @type {readonly string[]} */ ([
  "hello",
  "trace",
  "ack",
  "refusal",
  "pong",
  "error",
]);
/** The codes with which the server closes a socket. */
export const CLOSE_CODES = /** @type {const} */ ({
  restart: 4012,
  forbidden: 4403,
  gone: 4404,
  stalled: 4408,
  address: 4421,
  flood: 4429,
  bug: 4500,
  full: 4503,
});
/**
 * Shapes, drawn in this order, with the fields of protocols/views/graphics/shapes.py.
 *
 * @typedef {object} ViewShapes
 * @property {([number, number, number, number, ""|"none"|"panel"|"raised"|"hover"|"line"|"lane"|"edge"|"muted"|"text"|"accent"|"bad"|"traitor"|"hue-0"|"hue-1"|"hue-2"|"hue-3"|"hue-4"|"hue-5"|"wash-0"|"wash-1"|"wash-2"|"wash-3"|"wash-4"|"wash-5", ""|"none"|"panel"|"raised"|"hover"|"line"|"lane"|"edge"|"muted"|"text"|"accent"|"bad"|"traitor"|"hue-0"|"hue-1"|"hue-2"|"hue-3"|"hue-4"|"hue-5"|"wash-0"|"wash-1"|"wash-2"|"wash-3"|"wash-4"|"wash-5", number, number, number, ""|"2 2"|"4 2"])[]} [boxes]
 * @property {([number, number, number, number, ""|"none"|"panel"|"raised"|"hover"|"line"|"lane"|"edge"|"muted"|"text"|"accent"|"bad"|"traitor"|"hue-0"|"hue-1"|"hue-2"|"hue-3"|"hue-4"|"hue-5"|"wash-0"|"wash-1"|"wash-2"|"wash-3"|"wash-4"|"wash-5", number, ""|"2 2"|"4 2"])[]} [lines]
 * @property {([number, number, string, ""|"none"|"panel"|"raised"|"hover"|"line"|"lane"|"edge"|"muted"|"text"|"accent"|"bad"|"traitor"|"hue-0"|"hue-1"|"hue-2"|"hue-3"|"hue-4"|"hue-5"|"wash-0"|"wash-1"|"wash-2"|"wash-3"|"wash-4"|"wash-5", ""|"none"|"panel"|"raised"|"hover"|"line"|"lane"|"edge"|"muted"|"text"|"accent"|"bad"|"traitor"|"hue-0"|"hue-1"|"hue-2"|"hue-3"|"hue-4"|"hue-5"|"wash-0"|"wash-1"|"wash-2"|"wash-3"|"wash-4"|"wash-5", number, number])[]} [paths]
 * @property {([number, number, string, ""|"none"|"panel"|"raised"|"hover"|"line"|"lane"|"edge"|"muted"|"text"|"accent"|"bad"|"traitor"|"hue-0"|"hue-1"|"hue-2"|"hue-3"|"hue-4"|"hue-5"|"wash-0"|"wash-1"|"wash-2"|"wash-3"|"wash-4"|"wash-5", boolean, "start"|"middle"|"end", number, number])[]} [texts]
 */

/**
 * Shapes with their origin `at` a point; without `shapes`, the group has only moved.
 *
 * A group with a spoken `name` can be selected within its `size`: it is a cell, or else a fold.
 * `cell` has a text for comparing runs, and the numbers of the events that wrote the cell and made
 * it final. Cells lie above other groups.
 *
 * A block of a Dag has `related`: a line of text and the keys of groups, for each set of blocks
 * that pointing shows. Its edges have `ends`: its own key, then a parent's for each subpath.
 *
 * @typedef {object} ViewGroup
 * @property {[number, number]} at
 * @property {ViewShapes} [shapes]
 * @property {string} [name]
 * @property {[number, number]} [size]
 * @property {[string, number|null, number|null]} [cell]
 * @property {[string, string[]][]} [related]
 * @property {string[]} [ends]
 */

/**
 * Why a view or the button has stopped: its author's mistake, or a limit, which has no file.
 *
 * @typedef {object} ViewStop
 * @property {string} sentence
 * @property {string} file
 * @property {number} line
 */

/**
 * What an event changes in a view. A null group is removed, and a view of size 0 is hidden.
 *
 * `written`: a cell came, went, or changed its text or state. `omitted`: the change is not sent,
 * so the view is unknown until it comes `whole`. `stopped` holds until the next change.
 *
 * Screen readers get a table, and then the `notes`. `rows` and `columns` are its keys in order;
 * those of the headers are empty. `cells` has what changes, by row and column; null removes it.
 * Each entry of a cell has words, and the key of the group that shows them if there is one.
 * A number stands for the entry that the cell had at that index.
 *
 * @typedef {object} ViewChange
 * @property {string} [question]
 * @property {[number, number]} [size]
 * @property {Record<string, ViewGroup|null>} [groups]
 * @property {string[]} [rows]
 * @property {string[]} [columns]
 * @property {Record<string, Record<string, ([string, string]|number)[]|null>|null>} [cells]
 * @property {string[]} [notes]
 * @property {boolean} [written]
 * @property {ViewStop} [stopped]
 * @property {boolean} [omitted]
 * @property {boolean} [whole]
 */

/**
 * Replaces the `views` of the events from the number `start` on, one item for each.
 *
 * @typedef {object} LaterViews
 * @property {number} start
 * @property {Record<string, ViewChange>[]} changes
 */

/**
 * A message's phase. With `replaces_label`, equal arrows in a band of it have no label.
 *
 * @typedef {object} Phase
 * @property {string} name
 * @property {string} detail
 * @property {0|1|2|3|4|5|null} hue
 * @property {boolean} replaces_label
 */

/**
 * How a message is drawn. `colour` is what its hue stands for, such as "term 2".
 *
 * @typedef {object} ArrowLook
 * @property {string} label
 * @property {string} colour
 * @property {0|1|2|3|4|5|null} hue
 * @property {"request"|"reply"|"quiet"} weight
 * @property {Phase} [phase]
 */

/**
 * A cell on a lifeline, at the event `seq`: a decisive moment, or part of a violation.
 *
 * A decisive moment without `text` is a dot. `plural` is the label after “all 4”, or empty if the
 * label does not begin with a verb. `wrote` is the step that wrote a violation's cell, if a later
 * step has made it final. `is_fact`: no node knows it, so it is drawn across the lifelines.
 *
 * @typedef {object} CellMark
 * @property {number} seq
 * @property {number} [wrote]
 * @property {boolean} [is_fact]
 * @property {string} text
 * @property {0|1|2|3|4|5|null} hue
 * @property {"held"|"final"|"missing"|"gone"} state
 * @property {string} label
 * @property {string} plural
 * @property {boolean} broken
 */

/**
 * A state view. With `per`, each node of that role has one, with the id `name:node`.
 *
 * `wide`: the protocol's views get more room, as a chain needs.
 *
 * @typedef {object} ViewDescription
 * @property {string} name
 * @property {string} question
 * @property {string} per
 * @property {boolean} wide
 */

/**
 * The button for a usual request, from this event on.
 *
 * `do`: the interventions of the next clicks, without their ticks. If it is empty, `why_not` says
 * why the request is not possible now. `stopped`: its author's mistake, which ends the button.
 * `title`: the label with its recipient and arguments.
 *
 * @typedef {object} RequestButton
 * @property {string} label
 * @property {string[]} do
 * @property {string} why_not
 * @property {string} [title]
 * @property {ViewStop} [stopped]
 */

/**
 * The requests that the lie of this traitor needs in a live run, and the sentence about them.
 *
 * Unless it needs them `always`, the page makes them only if the node would not lie otherwise.
 *
 * @typedef {object} Presses
 * @property {string} node
 * @property {string[]} do
 * @property {string} note
 * @property {boolean} always
 */

/**
 * A request that the node would ignore with the first choice of each argument.
 *
 * `instead` has arguments with which the node acts. If there are none, `why_not` is a sentence.
 * An event's `ignored` has all such requests of its node from that event on, in a live run.
 *
 * @typedef {object} IgnoredRequest
 * @property {string} why_not
 * @property {Record<string, string>} instead
 */

/**
 * The button beside a situation. It adds `do`, which have no tick, at the playhead, removes the
 * interventions in `remove`, and sets `parameters`, which are written as in a link.
 *
 * @typedef {object} WayOut
 * @property {string} label
 * @property {string[]} do
 * @property {string[]} remove
 * @property {string} parameters
 */

/**
 * How things stand from this event on. `stopped`: a mistake in the protocol's own method.
 *
 * A problem has its `kind`, the `broken` properties, and in `asked` the key of its Causes.
 * `subjects` are the nodes, or `node.field`, that it sets against each other.
 * Where traitors have done no harm, `collusion` has interventions with which they do.
 * `prompt` is the action at a node that the sentence asks for: "fire:" and the name of a timer, or
 * "request:" and the name of a request.
 *
 * @typedef {object} Situation
 * @property {""|"Waiting"|"Stuck"|"Lost"|"Inconsistent"|"Broken"} word
 * @property {string} text
 * @property {WayOut|null} way_out
 * @property {string[]} [kind]
 * @property {string[]} [broken]
 * @property {number} [asked]
 * @property {string[]} [subjects]
 * @property {string[]} [collusion]
 * @property {string} [prompt]
 * @property {ViewStop} [stopped]
 */

/**
 * The names of two messages of the node, and why no honest node sends both.
 *
 * @typedef {object} ProofOfGuilt
 * @property {string} node
 * @property {string[]} messages
 * @property {string} text
 */

/**
 * Who is guilty from this event on. Without `proofs`, the messages prove nobody guilty.
 *
 * @typedef {object} Guilt
 * @property {string} text
 * @property {ProofOfGuilt[]} proofs
 * @property {ViewStop} [stopped]
 */

/**
 * The causes of the problem after the event with the seq `asked`.
 *
 * Each of the `faults` is a list of interventions, or has only a key of the link such as `loss`.
 * `tried` says which faults the replays have left out in turn; with "none", `faults` has all and
 * claims nothing. `way_out` is null where the situation's own is the one to offer.
 * `text` names the faults in full. `parts` is the short line, in which each number is a fault's.
 *
 * @typedef {object} Causes
 * @property {number} asked
 * @property {"all"|"latest"|"bug"|"none"} tried
 * @property {string[][]} faults
 * @property {string} text
 * @property {(string|number)[]} parts
 * @property {WayOut|null} way_out
 */

/**
 * The button that ends a lasting fault. It adds `do`, which have no tick, at the playhead.
 *
 * @typedef {object} Repair
 * @property {string} label
 * @property {string[]} do
 */

/**
 * A fault, or something that the faults above it have led to. It begins with the event `seq`.
 *
 * Only a fault has a `number` (else 0). A timing is a moved timer or a chosen coin, and is shown
 * only if it is new or has a note. Both have `changes`, which are their interventions and repairs,
 * and a `key` that a sender's note can name. `word`, such as “Waiting now”, stands before the
 * `text`, and `detail` after it; each may be empty. A verdict is no stop of Watch.
 * `warning` is the end of `detail`, where that says what the protocol does not tolerate.
 * `parts` is a `detail` that names faults, with their numbers as numbers.
 * `find_harm`: the protocol does not tolerate this traitor, but no property shows that yet.
 * `is_over`: the situation no longer shows this problem. `is_unexpected`: the row of the first
 * traitor with a named lie, in a protocol that assumes none.
 *
 * @typedef {object} AccountLine
 * @property {string} key
 * @property {"fault"|"timing"|"outcome"|"problem"|"violation"|"verdict"} sort
 * @property {number} number
 * @property {string} word
 * @property {string} text
 * @property {string} detail
 * @property {number} tick
 * @property {number} seq
 * @property {string[]} changes
 * @property {Repair|null} repair
 * @property {boolean} find_harm
 * @property {boolean} [is_over]
 * @property {boolean} [is_unexpected]
 * @property {string} [warning]
 * @property {(string|number)[]} [parts]
 */

/**
 * What leads to the harm that begins after the event `seq`. All events are given by their seq.
 *
 * If the harm's sentence names further subjects later, that tick has a new one with a later `seq`.
 * `harm` is the situation's word, then its first `broken` property or else its `kind`.
 * `events` are those to draw, with the send and the end of each message; a run with a twin has
 * none, nor has a harm whose story does not fit.
 * `causes` has the number of each fault that causes the harm, with an event at which it
 * acts. `sides` are the steps in conflict. `bug` is the step at which the deliberate bug acts, if
 * that is certain, and `without_bug` says what the correct handler does there. The steps in
 * `quorums` get the label of their quorum.
 *
 * @typedef {object} ShortVersion
 * @property {number} seq
 * @property {string[]} harm
 * @property {number[]} events
 * @property {[number, number][]} causes
 * @property {number[]} sides
 * @property {number|null} bug
 * @property {number[]} quorums
 * @property {string} [without_bug]
 */

/**
 * A sentence that a step's picture shows near the height of the event `seq`.
 *
 * @typedef {object} StepRemark
 * @property {number} seq
 * @property {string} text
 */

/**
 * What a caption or a note declares of its step: see Declared in link_notes.py.
 *
 * @typedef {object} DeclaredPicture
 * @property {number|null} start
 * @property {string} messages
 * @property {string[]} cells
 * @property {string} view
 * @property {string} end
 * @property {"diagram"|"view"|"map"} picture
 * @property {boolean} whole
 * @property {boolean} fields
 */

/**
 * The step `number` of the `total` in which somebody explains a run.
 *
 * It shows the ticks from `start` to `tick`, with the playhead at `count`. `events` are those to
 * draw, with the send and the end of each message. `others` are the sends of the messages that the
 * author has left out, without heartbeats. The steps in `quorums` get the label of their quorum.
 * `view` is the id of the state view, or empty for the page's own choice, and `cells` are the keys
 * of its groups to ring. `picture` is the main one. `remarks` tell of what is not drawn. A
 * `whole` step shows the whole story. The step of a note has its `key` and no text, and `misfit`
 * says why it does not fit the run, if it does not.
 *
 * @typedef {object} CaptionStep
 * @property {number} number
 * @property {number} total
 * @property {string} text
 * @property {number} start
 * @property {number} tick
 * @property {number} count
 * @property {number[]} events
 * @property {number[]} others
 * @property {number[]} quorums
 * @property {string} view
 * @property {string[]} cells
 * @property {"diagram"|"view"|"map"} picture
 * @property {StepRemark[]} remarks
 * @property {boolean} whole
 * @property {DeclaredPicture} declared
 * @property {string} key
 * @property {string} misfit
 */

/**
 * The answer to the command `steps` with the number `asked`.
 *
 * @typedef {object} NoteSteps
 * @property {number} asked
 * @property {CaptionStep[]} steps
 */

/**
 * The account from this tick on: the first `keep` lines of the one before, and then `lines`.
 *
 * Each of the `causes` holds until a later change has another one with the same `asked`.
 * `short` comes in the tick in which a harm begins, and holds while that harm is shown.
 * Before the playhead, `omits_short` may stand in its place.
 * `captions` are the steps that end with this tick; only an unchanged preset has them.
 *
 * @typedef {object} AccountChange
 * @property {number} tick
 * @property {string} title
 * @property {number} keep
 * @property {AccountLine[]} lines
 * @property {Causes[]} causes
 * @property {ShortVersion} [short]
 * @property {boolean} [omits_short]
 * @property {CaptionStep[]} [captions]
 */

/**
 * The answer to the command `short`: what the account's change of this tick has left out.
 *
 * @typedef {object} LaterShort
 * @property {number} tick
 * @property {ShortVersion} [short]
 */

/**
 * All changes of the account from the tick `first` to the tick `last`.
 *
 * @typedef {object} AccountPart
 * @property {number} first
 * @property {number} last
 * @property {AccountChange[]} changes
 */

/**
 * A classic fault, from this event on. If `do` is empty, `why_not` says why.
 *
 * It `replays` something, such as “transaction 2”, from the tick `at`: `do` then replaces the
 * other faults of the list, and all faults and repairs from the tick `undo_since` on. Otherwise
 * `do` has no ticks, and happens at the playhead. `occurred`: it was made, and had its outcome.
 * `parameters` are those that the replay sets, as a link writes them.
 *
 * @typedef {object} TryThis
 * @property {string} label
 * @property {string[]} do
 * @property {string} why_not
 * @property {string} replays
 * @property {number|null} at
 * @property {number|null} undo_since
 * @property {boolean} occurred
 * @property {string} [parameters]
 * @property {ViewStop} [stopped]
 */

/**
 * A request, a decisive step or a violation: a stop of a run without faults.
 *
 * A request has the event's sentence, and in `changes` itself as the link writes it.
 * `major`: the node has a new status that others may want.
 *
 * @typedef {object} EventMoment
 * @property {string} key
 * @property {"request"|"outcome"|"violation"} sort
 * @property {string} text
 * @property {string[]} [changes]
 * @property {boolean} [major]
 */

/**
 * A timer's own `deadline`, whatever an intervention plans, and its `longest` time in ticks.
 *
 * @typedef {object} Countdown
 * @property {number} deadline
 * @property {number} longest
 */

/**
 * `order` is relative to the selected event. A clock that is not shown is empty.
 *
 * `key` names it in a link, and `text` is the sender's label.
 *
 * @typedef {object} FigureEvent
 * @property {string} key
 * @property {number} seq
 * @property {string} text
 * @property {string} letter
 * @property {number} process
 * @property {number} row
 * @property {"send"|"receipt"|"local"|"crash"|"restart"} kind
 * @property {string} sentence
 * @property {string} lamport
 * @property {string} vector
 * @property {""|"selected"|"before"|"after"|"concurrent"} order
 */

/**
 * `send` and `receipt` are indexes of events. `label` says how the message crosses the cut.
 *
 * The middle of its arrow lies `bend` rows below the straight line. `key` names it in a link, and
 * `text` is the sender's label.
 *
 * @typedef {object} FigureMessage
 * @property {string} key
 * @property {number} seq
 * @property {string} text
 * @property {number} send
 * @property {number} receiver
 * @property {number|null} receipt
 * @property {number} end_row
 * @property {number} bend
 * @property {""|"orphan"|"in transit"} crossing
 * @property {string} label
 */

/**
 * A question about the diagram, its short answer, and paragraphs that give the reason.
 *
 * @typedef {object} FigureAnswer
 * @property {string} question
 * @property {string} answer
 * @property {string[]} reasons
 */

/**
 * The big sentence. `word` comes before it, and is empty unless the cut is inconsistent.
 *
 * `is_hint`: it says what the user can do, so an export leaves it out.
 *
 * @typedef {object} FigureHeadline
 * @property {string} word
 * @property {string} text
 * @property {boolean} is_hint
 */

/**
 * The button that makes the cut consistent, and the cut that it leads to.
 *
 * @typedef {object} CutRepair
 * @property {string} label
 * @property {number[]} cut
 */

/**
 * A drawn diagram with its answers. `events` are in the order of their letters.
 *
 * `cut` has the number of included events of each process, and `cut_rows` where it is drawn.
 * The page gets it without the sender's words, and with slots for them: see names.py.
 *
 * @typedef {object} Figure
 * @property {string[]} processes
 * @property {FigureEvent[]} events
 * @property {FigureMessage[]} messages
 * @property {number[]|null} cut
 * @property {number[]} cut_rows
 * @property {string} size
 * @property {FigureHeadline} headline
 * @property {CutRepair|null} repair
 * @property {FigureAnswer[]} answers
 */

/**
 * The nodes that a node has counted, how many it needs, and the label that says so.
 *
 * @typedef {object} Quorum
 * @property {string[]} have
 * @property {number} needed
 * @property {string} text
 */

/**
 * What a node waits for, from whom, and since which tick.
 *
 * @typedef {object} Waiting
 * @property {string} what
 * @property {string[]} of
 * @property {number} since
 * @property {Quorum} [quorum]
 */

/**
 * What a node is since that tick; with `lasts`, a bar on its lifeline shows it.
 *
 * @typedef {object} Status
 * @property {string} name
 * @property {string} detail
 * @property {""|"waiting"|"holding"} lasts
 * @property {string} reason
 * @property {string} colour
 * @property {0|1|2|3|4|5|null} hue
 * @property {boolean} filled
 * @property {boolean} [office]
 * @property {number} since
 */

/**
 * What the event's node, a twin's copy, did not send because `to` talks to the other copy.
 *
 * It is not drawn if that copy sends `to` an arrow of the same label and colour in this tick.
 *
 * @typedef {object} WithheldMessage
 * @property {string} to
 * @property {ArrowLook} arrow
 */

/**
 * One event. Its seq is its place in the list, from 0.
 *
 * `unjudged` has the reason for each property that has nothing to judge from here on. An event that
 * satisfies a property repeats it. `untagged`: the `text` of a property's verdict without the tag that
 * it begins with, such as “Violated:”. Older recordings lack it.
 *
 * `fault`: what a crash or restart does to the disk; `speed`: of the node's clock from now on, in
 * percent; `dues`: the new ticks of the timers that this speed moves.
 *
 * `sides`: the nodes that talk to the first and to the second copy of a twin from now on; `copy_of`:
 * the node whose state and past a second copy inherits.
 *
 * `lie`: the named lie that has changed, withheld or added the message. It `replaces` an honest
 * message of another kind, or `follows` one as a further message; both are that message's name.
 * `honest_label`: what the honest message's arrow would say. `could_lie`: the lie that would change
 * this honest message. `fitting_lie`: the lie for the node's status from now on, or empty; a
 * node that has lies repeats it when it becomes a traitor.
 *
 * `instead`: the words below the label of any lie, such as “instead of “done””. `quorum`: the one that
 * decides this step.
 *
 * `instance`: the name of an instance of the algorithm, beside its first message.
 *
 * `quiet`: a stretch of quiet ticks begins or goes on, and these are its words so far. `loud`: the
 * stretch has ended before that tick.
 *
 * For a newcomer in a class, an entry of the kind `skipped` stands for an event that it cannot see, or
 * for so many `times`. The first event then has `whole_from`: the first count at which the state is
 * right. The digest is still that of the real events.
 *
 * `note`: the words at the lifeline for a request, a random choice or a timer. A timer without a note
 * has its title. With the empty note, the event has no symbol either.
 *
 * `status`: what the node is from now on; `waits`: what it waits for, null: for nothing more;
 * `recalls`: the name of the earlier event that `why` refers to; `arrow`: the look of a message that
 * is sent, withheld or duplicated; `views`: the changes of state views, by their ids; `marks`: cells
 * that the diagram shows from now on;
 * `between`: the names of the events that a violation sets against each other; `text` says it in plain
 * words. These and `why`, `rule` and `reason` are no part of the digest.
 *
 * @typedef {object} WireEvent
 * @property {number} at
 * @property {string} kind
 * @property {string|null} [node]
 * @property {string} [message]
 * @property {string} [from]
 * @property {string} [to]
 * @property {Record<string, any>} [body]
 * @property {Record<string, any>} [honest]
 * @property {string} [lie]
 * @property {string} [replaces]
 * @property {string} [follows]
 * @property {"you"|"partition"|"crash"|"loss"|"late"} [by]
 * @property {string|null} [cause]
 * @property {Record<string, any>} [state]
 * @property {string|null} [why]
 * @property {string|null} [rule]
 * @property {string} [timer]
 * @property {number} [due]
 * @property {number} [time]
 * @property {number} [round]
 * @property {string} [request]
 * @property {Record<string, any>} [args]
 * @property {string} [strategy]
 * @property {string[][]} [sides]
 * @property {string} [copy_of]
 * @property {number} [until]
 * @property {"powerloss"|"wipe"} [fault]
 * @property {number} [speed]
 * @property {Record<string, number>} [dues]
 * @property {string[][]} [groups]
 * @property {boolean} [oneway]
 * @property {string} [property]
 * @property {string} [reason]
 * @property {string} [coin]
 * @property {string[]} [options]
 * @property {string} [outcome]
 * @property {Status|null} [status]
 * @property {Waiting|null} [waits]
 * @property {string} [recalls]
 * @property {string[]} [between]
 * @property {ArrowLook} [arrow]
 * @property {WithheldMessage[]} [withheld]
 * @property {string} [honest_label]
 * @property {string} [instead]
 * @property {Quorum} [quorum]
 * @property {string} [could_lie]
 * @property {string} [fitting_lie]
 * @property {Presses[]} [presses]
 * @property {Record<string, ViewChange>} [views]
 * @property {CellMark[]} [marks]
 * @property {string} [note]
 * @property {RequestButton} [button]
 * @property {RequestButton[]} [further_buttons]
 * @property {Record<string, IgnoredRequest>} [ignored]
 * @property {Situation} [situation]
 * @property {EventMoment} [moment]
 * @property {string} [survived]
 * @property {Record<string, string>} [unjudged]
 * @property {Guilt} [guilt]
 * @property {TryThis[]} [tries]
 * @property {string} [instance]
 * @property {Countdown} [countdown]
 * @property {string} [quiet]
 * @property {number} [loud]
 * @property {number} [times]
 * @property {number} [whole_from]
 * @property {string} [untagged]
 * @property {string} text
 */

/**
 * A node; `choices`: the choices of its requests' arguments that depend on the parameters.
 *
 * The second copy of a twin follows its node, and has that node's id as `twin_of`.
 *
 * @typedef {object} HeaderNode
 * @property {string} id
 * @property {string} role
 * @property {string} title
 * @property {string} [twin_of]
 * @property {Record<string, Record<string, string[]>>} [choices]
 */

/**
 * An intervention: its text in the link, as a sentence, and its kind (the word before `:`).
 *
 * @typedef {object} Change
 * @property {string} text
 * @property {string} sentence
 * @property {string} kind
 */

/**
 * Delays in ticks, the loss as the link writes it, and whether channels keep the order.
 *
 * @typedef {object} Network
 * @property {number} lo
 * @property {number} hi
 * @property {string} loss
 * @property {boolean} fifo
 */

/**
 * The implementation mistake that is switched on, and the scenario without it.
 *
 * @typedef {object} Broken
 * @property {string} plate
 * @property {string} sentence
 * @property {string} mended
 */

/**
 * A parameter with its value in free play, as a link writes it, and its label.
 *
 * @typedef {object} ForRequests
 * @property {string} parameters
 * @property {string} label
 */

/**
 * What is known of a run before it runs; `mutation` only if a mistake is switched on.
 *
 * `only_crashes`: nodes can lie, but with these parameters the protocol tolerates only crashes.
 * `given_state`: the warning that the given initial state is, or may be, unreachable.
 * `unreachable`: why no run reaches that state, if the protocol can tell.
 * `starts_paused`: free play waits at tick 0, so that the user chooses what happens first.
 * `for_requests`: the run has no request button, but would have one with this parameter.
 * `figure`: what the page shows of a diagram that the user draws.
 *
 * @typedef {object} Header
 * @property {string} text
 * @property {string} slug
 * @property {Record<string, any>} parameters
 * @property {Network} network
 * @property {number} seed
 * @property {number} until
 * @property {boolean} [live]
 * @property {boolean} [only_crashes]
 * @property {HeaderNode[]} nodes
 * @property {number} rounds
 * @property {number} round_ticks
 * @property {Change[]} do
 * @property {Broken} [mutation]
 * @property {string} [given_state]
 * @property {string} [unreachable]
 * @property {boolean} [starts_paused]
 * @property {ForRequests} [for_requests]
 * @property {Figure} [figure]
 */

/**
 * Numbers of messages by what became of them, and of sends by kind.
 *
 * @typedef {object} Counts
 * @property {number} sent
 * @property {number} delivered
 * @property {number} dropped
 * @property {number} duplicated
 * @property {number} in_flight
 * @property {Record<string, number>} by_kind
 */

/**
 * The result of a property at the end; `at` and `seq` say where it was decided.
 *
 * `judged` is there, and false, if the status is “holds” but the property has nothing to judge.
 * `unjudged_with` has the traitors whose records a safety property needs. It held until then.
 *
 * @typedef {object} PropertyLine
 * @property {string} name
 * @property {string} title
 * @property {string} sentence
 * @property {"safety"|"liveness"|"witness"} type
 * @property {"holds"|"violated"|"pending"|"witnessed"} status
 * @property {number|null} at
 * @property {number|null} seq
 * @property {string|null} reason
 * @property {boolean} [judged]
 * @property {string[]} [unjudged_with]
 */

/**
 * A node at the end of the run.
 *
 * @typedef {object} NodeReport
 * @property {string} role
 * @property {string} title
 * @property {boolean} faulty
 * @property {boolean} up
 * @property {Record<string, any>} state
 */

/**
 * The faults of this run against those that the protocol claims to tolerate.
 *
 * Those `at_will` only delay something, in a protocol that assumes nothing about time.
 *
 * @typedef {object} Budget
 * @property {Record<string, number>} used
 * @property {string[]} at_will
 * @property {Record<string, number|string>} tolerated
 * @property {boolean} inside
 * @property {string[]} broken
 */

/**
 * An intervention that had no effect.
 *
 * @typedef {object} Ineffective
 * @property {string} text
 * @property {string} sentence
 */

/**
 * When the run ended and why: quiescence, horizon or limit:<name>.
 *
 * @typedef {object} End
 * @property {number} at
 * @property {string} reason
 */

/**
 * What the run has led to, as one sentence, and whether that violates a property.
 *
 * @typedef {object} Result
 * @property {boolean} broken
 * @property {string} text
 */

/**
 * What is known of a run once it has ended.
 *
 * If a limit has cut it short, the interventions that have not taken effect are `unreached`, and
 * none is `ineffective`.
 *
 * @typedef {object} Report
 * @property {Counts} counts
 * @property {PropertyLine[]} properties
 * @property {Record<string, NodeReport>} nodes
 * @property {Budget} budget
 * @property {Ineffective[]} ineffective
 * @property {Ineffective[]} [unreached]
 * @property {End} end
 * @property {Result} result
 */

/**
 * A heading and its paragraphs.
 *
 * @typedef {object} EssayPart
 * @property {string} heading
 * @property {string[]} paragraphs
 */

/**
 * A declared parameter; `lo` and `hi` for numbers, `choices` for choices.
 *
 * `labels`: a choice's text where it differs from what stands in the link. `added`: a link leaves
 * out the default value. A choice with an `example` also takes an initial state as a text, and
 * `nodes` names the parameter that follows from such a text, if any. The `named` choices stand
 * for such texts.
 *
 * @typedef {object} ParameterDescription
 * @property {string} name
 * @property {string} label
 * @property {"int"|"choice"|"switch"|"decimal"} type
 * @property {number|string|null} [lo]
 * @property {number|string|null} [hi]
 * @property {any[]|null} [choices]
 * @property {Record<string, string>} [labels]
 * @property {any} default
 * @property {string} help
 * @property {boolean} [added]
 * @property {string} [example]
 * @property {string} [nodes]
 * @property {string[]} [named]
 */

/**
 * A field of a node's state; a durable one survives a crash. `display`: how to show it.
 *
 * A ghost is a history variable: only the property checks read it. With `flushed_of`, the field
 * holds what is on the disk of that buffered field.
 *
 * @typedef {object} StateField
 * @property {string} name
 * @property {boolean} durable
 * @property {any} default
 * @property {string} display
 * @property {string} [flushed_of]
 */

/**
 * An argument of a request, with the values it may take: also those from `lo` to `hi`.
 *
 * @typedef {object} Argument
 * @property {string} name
 * @property {any[]} choices
 * @property {number} [lo]
 * @property {number} [hi]
 */

/**
 * A request that a person can make to a node.
 *
 * @typedef {object} RequestDescription
 * @property {string} name
 * @property {string} label
 * @property {Argument[]} args
 */

/**
 * A kind of node; `chips` are the fields whose changes are drawn on the lifeline.
 *
 * `timer_titles`: each timer's name in a sentence.
 *
 * @typedef {object} RoleDescription
 * @property {string} name
 * @property {string} title
 * @property {StateField[]} fields
 * @property {RequestDescription[]} requests
 * @property {string[]} timers
 * @property {Record<string, string>} timer_titles
 * @property {string[]} chips
 */

/**
 * How the nodes stand on the map: ring, star, clique, layers, or empty; `rows` name roles.
 *
 * @typedef {object} Layout
 * @property {"ring"|"star"|"clique"|"layers"|""} shape
 * @property {string[][]} rows
 */

/**
 * A field of a message. A lie is drawn from its domain; a signed field can only be replayed.
 *
 * `sealed` names the field that lists who signed this one; empty if nobody does.
 *
 * @typedef {object} FieldDescription
 * @property {string} name
 * @property {any[]|null} domain
 * @property {boolean} signed
 * @property {string} sealed
 */

/**
 * A kind of message, its legend, and how the diagram labels and tints it.
 *
 * @typedef {object} MessageDescription
 * @property {string} kind
 * @property {string} doc
 * @property {string} label
 * @property {string|null} tint
 * @property {FieldDescription[]} fields
 */

/**
 * A strategy for a traitor. `title` is the first sentence of `doc`, without a full stop.
 *
 * @typedef {object} StrategyDescription
 * @property {string} name
 * @property {string} title
 * @property {string} doc
 */

/**
 * A named lie of the nodes with these roles. `replays`: as for `@lie_of`.
 *
 * @typedef {object} LieDescription
 * @property {string} name
 * @property {string} title
 * @property {string} doc
 * @property {string[]} roles
 * @property {boolean} replays
 */

/**
 * A scenario's canonical text, and the words that lead to it.
 *
 * @typedef {object} ScenarioLink
 * @property {string} label
 * @property {string} query
 */

/**
 * Roles without the traitor switch, and what a selected node says instead.
 *
 * @typedef {object} NoLieDescription
 * @property {string[]} roles
 * @property {string} hint
 * @property {ScenarioLink|null} scenario
 */

/**
 * What is checked at the end of every tick; `title` is its textbook name.
 *
 * @typedef {object} PropertyDescription
 * @property {string} name
 * @property {string} title
 * @property {"safety"|"liveness"|"witness"} type
 * @property {string} sentence
 */

/**
 * A formula for a measure, growing with the parameter `over`; `about`: the runs that it holds
 * for.
 *
 * @typedef {object} FormulaDescription
 * @property {number} number
 * @property {string} measure
 * @property {string} text
 * @property {string} over
 * @property {string} about
 */

/**
 * A classic implementation mistake that can be switched on; `breaks` are names of
 * properties.
 *
 * @typedef {object} MutationDescription
 * @property {string} name
 * @property {string} label
 * @property {string} sentence
 * @property {string[]} breaks
 */

/**
 * The change that a scenario suggests: the button's label, and the changed run.
 *
 * @typedef {object} SuggestedAction
 * @property {string} label
 * @property {string} query
 */

/**
 * A run worth seeing; `query` is its canonical text, `hint` the first thing to try, and
 * `action` does it.
 *
 * `beside` names the preset to compare it with; empty where there is none. It opens at the end of
 * tick `at`; 0 leaves that to the page. Its captions come with its account.
 *
 * @typedef {object} Preset
 * @property {string} name
 * @property {string} title
 * @property {string} text
 * @property {"normal"|"tolerated"|"beyond"|"bug"} group
 * @property {string} hint
 * @property {string} beside
 * @property {number} at
 * @property {SuggestedAction|null} action
 * @property {string} query
 * @property {any[]} do
 * @property {Record<string, any>} parameters
 * @property {boolean} [has_captions]
 */

/**
 * A task for a person to solve by editing a run; `asks`: whether it has a solution is the
 * question.
 *
 * `link`: the run that it begins with, and behind the # the goal and what must not happen.
 *
 * @typedef {object} Challenge
 * @property {string} name
 * @property {string} title
 * @property {string} text
 * @property {"easy"|"middling"|"hard"} level
 * @property {boolean} asks
 * @property {string} link
 */

/**
 * A named fault, as interventions; protocols of one purpose share the names.
 *
 * `look`: what to look at, from tick `at` on, or 0; `given`: parameters that show it best.
 *
 * @typedef {object} Accident
 * @property {string} name
 * @property {string} title
 * @property {string[]} do
 * @property {string} look
 * @property {string} given
 * @property {number} at
 */

/**
 * Everything about a protocol that does not depend on the run.
 *
 * `tolerates`: what it tolerates with default parameters, such as "1 traitor of 4"; `budget`: the
 * same by kinds of fault, each a number of nodes or "any". `free_play`: the canonical text of its
 * normal case; `default_strategy`: what the traitor switch applies, empty without traitors.
 * `traitor_starts`: when that traitor begins to lie in a live run; "start" replays the run.
 * `first_scenario`: the run at an address without a query. `raw_fields`: whether the lifelines
 * show the `chips` of the roles unasked. `drawn`: the user draws its runs. `evidence`: signed
 * messages can prove a traitor guilty. `tolerant_scenario`: in which another protocol of this
 * family withstands a traitor. `introduction`: the run whose captions are “How it works”.
 * `own`: a person has written it, so the page only offers its short version.
 *
 * @typedef {object} Description
 * @property {string} slug
 * @property {string} title
 * @property {string} subtitle
 * @property {string} family
 * @property {EssayPart[]} essay
 * @property {string[]} sources
 * @property {"synchronous"|"partial-synchrony"|"asynchronous"} timing
 * @property {string} links
 * @property {string} tolerates
 * @property {Record<string, number|string>} budget
 * @property {string[]} menu
 * @property {ParameterDescription[]} parameters
 * @property {Network} network
 * @property {number} until
 * @property {RoleDescription[]} roles
 * @property {Layout} layout
 * @property {MessageDescription[]} messages
 * @property {StrategyDescription[]} strategies
 * @property {string} default_strategy
 * @property {LieDescription[]} [lies]
 * @property {NoLieDescription[]} [no_lies]
 * @property {ScenarioLink} [tolerant_scenario]
 * @property {"now"|"start"} traitor_starts
 * @property {PropertyDescription[]} properties
 * @property {ViewDescription[]} views
 * @property {boolean} raw_fields
 * @property {boolean} [drawn]
 * @property {boolean} [own]
 * @property {boolean} [evidence]
 * @property {FormulaDescription[]} formulas
 * @property {MutationDescription[]} mutations
 * @property {string} free_play
 * @property {string} first_scenario
 * @property {string} [introduction]
 * @property {Preset[]} presets
 * @property {Challenge[]} challenges
 * @property {string[]} compare
 * @property {Accident[]} accidents
 */

/**
 * A run (`slug/?query`, canonical) after `count` events; null: where the stage would open it.
 *
 * `versus` is the run to compare it with. `link` is the path that opens all this on the stage.
 * With `sees`, the page shows only what that node sees.
 *
 * @typedef {object} LessonMoment
 * @property {string} scenario
 * @property {number|null} count
 * @property {string|null} versus
 * @property {string} link
 * @property {string} [sees]
 */

/**
 * A piece of text with at most one target.
 *
 * `node` and `message` point into the step's run. `moment` is a run to show. `href` is a path on
 * this server, or an http(s) address.
 *
 * A span that `starts` something is a space. The spans after it are a line of their own, which is
 * indented by `depth` levels, or a table's cell. A `block` of code keeps its lines.
 *
 * @typedef {object} LessonSpan
 * @property {string} text
 * @property {boolean} [strong]
 * @property {boolean} [emphasis]
 * @property {boolean} [code]
 * @property {boolean} [block]
 * @property {"line"|"row"|"cell"} [starts]
 * @property {number} [depth]
 * @property {string} [node]
 * @property {string} [message]
 * @property {LessonMoment} [moment]
 * @property {string} [href]
 */

/**
 * An answer, the reply to it (may be empty), and its own run if it has one.
 *
 * @typedef {object} LessonOption
 * @property {LessonSpan[]} text
 * @property {LessonSpan[]} reply
 * @property {LessonMoment|null} moment
 */

/**
 * `right` is the index of the right option.
 *
 * `outcome` shows the answer, unless each option has its own run or the text alone answers.
 * `action` is the label of what leads there, such as “Crash S2”; empty for playing on.
 *
 * @typedef {object} LessonQuestion
 * @property {LessonSpan[]} text
 * @property {LessonOption[]} options
 * @property {number} right
 * @property {string} action
 * @property {LessonMoment|null} outcome
 */

/**
 * Something to do to the run `start`. `link` identifies the task, to ask for its solution.
 *
 * `goal` is to be reached with the `allowed` faults, or by changing the `parameters`. If `goal` is
 * empty, the task is to give the parameters these values and to add the `interventions`. An empty
 * value stands for a default that the canonical query leaves out, such as `mutation=none`.
 *
 * `button` is the label of the button that sets the `parameters`, or else makes the request that
 * is the whole solution; empty if there is neither.
 *
 * @typedef {object} LessonTask
 * @property {string} label
 * @property {string} button
 * @property {string} link
 * @property {LessonMoment} start
 * @property {string} goal
 * @property {Record<string, number>} allowed
 * @property {Record<string, string>} parameters
 * @property {string[]} interventions
 */

/**
 * A task that is solved on the page `/exercises/NAME/`.
 *
 * @typedef {object} LessonExercise
 * @property {string} label
 * @property {string} name
 */

/**
 * A `##` section, which starts at `line`. It has at most one of question, task and exercise.
 *
 * `text` lacks the question's paragraph. `explanation` is shown after the answer or the solution.
 *
 * `view` is the name of a state view or “none”. `quiet` is “show” or “hide”, for quiet messages.
 * Where they are empty, the page chooses. `clocks` is “lamport”, “vector” or empty.
 * `picture` is a CaptionStep without text: the close-up to show at the step's moment.
 *
 * @typedef {object} LessonStep
 * @property {string} title
 * @property {number} line
 * @property {LessonMoment} moment
 * @property {string} view
 * @property {string} quiet
 * @property {string} clocks
 * @property {LessonSpan[][]} text
 * @property {LessonQuestion|null} question
 * @property {LessonTask|null} task
 * @property {LessonExercise|null} exercise
 * @property {LessonSpan[][]} hints
 * @property {LessonSpan[][]} explanation
 * @property {Record<string, any>} [picture]
 */

/**
 * A lesson with its answers, but without the teacher's notes.
 *
 * @typedef {object} Lesson
 * @property {string} title
 * @property {LessonSpan[][]} introduction
 * @property {LessonStep[]} steps
 */

/**
 * A mistake in a lesson's file, or a warning. Lines count from 1.
 *
 * @typedef {object} LessonError
 * @property {number} line
 * @property {string} sentence
 */

/**
 * `notes` has the teacher's notes for each step; an empty text where there are none.
 *
 * `markdown` is the file without the notes, to pass on to students. `warnings` are for the
 * teacher.
 *
 * @typedef {object} LessonFile
 * @property {Lesson} lesson
 * @property {string[]} notes
 * @property {string} markdown
 * @property {LessonError[]} warnings
 */

/**
 * One change of a task's solution, and the run with all changes so far.
 *
 * @typedef {object} SolutionStep
 * @property {string} text
 * @property {LessonMoment} moment
 */

/**
 * The first frame: the version of the wire, and every limit by name.
 *
 * @typedef {object} Hello
 * @property {number} wire
 * @property {Record<string, number>} limits
 */

/**
 * Keep your first `keep` events, then append these.
 *
 * A pair [from, count] among them stands for events of your list as the revision before left it.
 * `digest` is that of the whole list so far. The first frame of a revision has a header. The last
 * one is `done` and has a report. Each frame of a live run has its `until`; after `extend`, more
 * frames of the same revision follow. The `account` follows its events, mostly in further frames
 * without a report. It begins at tick 0 in each revision, unless the first frame has a part that
 * begins later: then the earlier ticks stay. `explaining`: more of it is to come. `partial`: the
 * run is `done` only as far as the playhead needs it. A frame with `steps` has nothing else new.
 *
 * @typedef {object} FrameTrace
 * @property {number} revision
 * @property {number} keep
 * @property {(WireEvent|[number, number])[]} events
 * @property {string} digest
 * @property {boolean} done
 * @property {Header} [header]
 * @property {Report} [report]
 * @property {number} [until]
 * @property {AccountPart} [account]
 * @property {boolean} [explaining]
 * @property {boolean} [partial]
 * @property {LaterViews} [views]
 * @property {NoteSteps} [steps]
 * @property {LaterShort} [short]
 */

/**
 * The command is accepted; its effect is in this revision.
 *
 * @typedef {object} Ack
 * @property {string} id
 * @property {number} revision
 */

/**
 * The command changed nothing. The id is empty if it could not be read.
 *
 * `full`: the link has reached one of its limits.
 *
 * @typedef {object} Refusal
 * @property {string} id
 * @property {string} code
 * @property {string} sentence
 * @property {string} hint
 * @property {boolean} [full]
 */

/**
 * The answer to a ping.
 *
 * @typedef {object} Pong
 * @property {string} id
 */

/**
 * A bug of ours, found while simulating this scenario; the socket stays open.
 *
 * @typedef {object} ServerFault
 * @property {number} revision
 * @property {string} sentence
 * @property {string} scenario
 */

/**
 * A frame from the server: exactly one of these.
 *
 * @typedef {object} Down
 * @property {Hello} [hello]
 * @property {FrameTrace} [trace]
 * @property {Ack} [ack]
 * @property {Refusal} [refusal]
 * @property {Pong} [pong]
 * @property {ServerFault} [error]
 */

/**
 * Where the run shows an answer: after `count` events, which end with the deciding event's
 * `tick`. `node`: where that event happens; empty if at no node.
 *
 * @typedef {object} RoomEvidence
 * @property {number} count
 * @property {number} tick
 * @property {string} [node]
 */

/**
 * The open question, as everybody sees it. `number` is the revision that asked it.
 *
 * `answer`, `because` and `rounds` (for each round, how many chose each option) are empty until
 * the phase is `reveal`. Only then may it have `evidence`, and a `verdict`: the account's word
 * before the reason, such as Waiting. `premise`: the beginning of `text` that names the faults.
 *
 * @typedef {object} RoomQuestion
 * @property {number} number
 * @property {number} count
 * @property {string} text
 * @property {string[]} options
 * @property {"run"|"hand"|"lesson"} made
 * @property {"vote1"|"discuss"|"vote2"|"reveal"} phase
 * @property {number|null} answer
 * @property {string} because
 * @property {number[][]} rounds
 * @property {RoomEvidence} [evidence]
 * @property {string} [premise]
 * @property {string} [verdict]
 */

/**
 * A question that a teacher could ask, with its answer, the reason and the evidence.
 *
 * @typedef {object} RoomIdea
 * @property {string} text
 * @property {string[]} options
 * @property {number} answer
 * @property {string} because
 * @property {RoomEvidence} evidence
 * @property {string[]} adds
 * @property {string} premise
 * @property {string} verdict
 */

/**
 * Questions about what follows the first `count` events of this scenario's run.
 *
 * @typedef {object} RoomIdeas
 * @property {string} id
 * @property {string} scenario
 * @property {number} count
 * @property {RoomIdea[]} ideas
 */

/**
 * What you have chosen in both rounds; null: nothing.
 *
 * @typedef {object} RoomBallot
 * @property {string} id
 * @property {number} question
 * @property {(number|null)[]} chosen
 */

/**
 * The votes so far, for hosts only: for each round, how many chose each option.
 *
 * @typedef {object} RoomTally
 * @property {string} id
 * @property {number} question
 * @property {number[][]} rounds
 * @property {number|null} answer
 */

/**
 * How many have voted in this round, but not what. Round 0: how many have solved the task of
 * the lesson's step that began at the revision `question`. During the accusations of a game,
 * `question` is its number, and nodes are counted. `away`: in a game, how many of those are not
 * connected. `closing`: a host at this worker has ended the round, and the last votes are awaited.
 *
 * @typedef {object} RoomPoll
 * @property {number} question
 * @property {number} round
 * @property {number} voted
 * @property {number} away
 * @property {boolean} closing
 */

/**
 * The questions and votes of the room as a CSV file.
 *
 * @typedef {object} RoomResults
 * @property {string} id
 * @property {string} file
 * @property {string} text
 */

/**
 * Where a class is in the stored lesson `key`, which has so many `steps`.
 *
 * `step` counts from 1; 0 is the introduction, and the table of results follows the last step.
 * `since`: the revision that began the step, and so the number of its question. `hints`: how many
 * the class sees. `explained`: the class sees the answer or the solution, and the explanation.
 *
 * @typedef {object} LessonPosition
 * @property {string} key
 * @property {number} steps
 * @property {number} since
 * @property {number} step
 * @property {number} hints
 * @property {boolean} explained
 */

/**
 * A run after `count` events; null is its end. `found`: it is a student's solution.
 *
 * @typedef {object} RoomMoment
 * @property {string} scenario
 * @property {number|null} [count]
 * @property {boolean} [found]
 */

/**
 * Whether an attempt solves the task. If so, it is stored.
 *
 * @typedef {object} RoomVerdict
 * @property {string} id
 * @property {number} since
 * @property {string} scenario
 * @property {boolean} solved
 */

/**
 * A task without the faults that solve it: the run to change, and how often each fault is
 * allowed. A task that changes `parameters` has a `button` with this label, which sets them.
 *
 * @typedef {object} RoomTask
 * @property {string} label
 * @property {string} scenario
 * @property {Record<string, number>} allowed
 * @property {Record<string, string>} parameters
 * @property {string} button
 */

/**
 * A row of the table of results. A question has its `answer` (empty if it has none) and, for
 * both rounds, the `right` and all `votes`. A task has the number who `solved` it. A
 * `withdrawn` question has neither an answer nor right votes.
 *
 * @typedef {object} RoomResult
 * @property {string} text
 * @property {string} answer
 * @property {number[]} right
 * @property {number[]} votes
 * @property {number|null} solved
 * @property {boolean} withdrawn
 */

/**
 * What only hosts know of a step. `titles`: of all steps. `hints`: how many there are.
 *
 * `runs`: further runs to show, by label. `task_link`: for /learn/solve. `found`: the shortest of
 * the students' solutions.
 *
 * @typedef {object} RoomTeaching
 * @property {string[]} titles
 * @property {string} notes
 * @property {string} answer
 * @property {number} hints
 * @property {boolean} has_explanation
 * @property {Record<string, RoomMoment>} runs
 * @property {string} task_link
 * @property {RoomMoment|null} found
 */

/**
 * The lesson's current step, as far as you may see it. `solved`: you have solved its task.
 *
 * `versus`: for the step's run, the run to compare it with. `view`: the state view that the step
 * names, if any. `sees`: for the step's run, the node whose view is shown. `picture`: for the
 * step's run, its close-up as in LessonStep.
 *
 * @typedef {object} RoomPage
 * @property {string} id
 * @property {LessonPosition} position
 * @property {string} title
 * @property {LessonSpan[][]} text
 * @property {LessonSpan[][]} hints
 * @property {LessonSpan[][]} explanation
 * @property {Record<string, string>} versus
 * @property {Record<string, string>} sees
 * @property {string} view
 * @property {Record<string, Record<string, any>>} picture
 * @property {RoomTask|null} task
 * @property {LessonExercise|null} exercise
 * @property {boolean} solved
 * @property {RoomResult[]|null} results
 * @property {RoomTeaching|null} teaching
 */

/**
 * The title of the teacher's steps with this key. Only hosts get `steps` and `words` here.
 *
 * @typedef {object} RoomOwnSteps
 * @property {string} key
 * @property {string} title
 * @property {CaptionStep[]} steps
 * @property {string} words
 */

/**
 * How many events are shown, whether it plays, how fast, and since when.
 *
 * `at` is the server's time in ms, from which a client works out how far the playhead has come.
 * `fraction`: in a live run, how far it was on the way to the next event. `whole`: no short
 * version replaces the run. `caption`: the number of the step of “Explain step by step” that is
 * shown. A playhead that the server chooses, as in a reveal, has neither.
 *
 * @typedef {object} Playhead
 * @property {number} count
 * @property {boolean} playing
 * @property {number} speed
 * @property {number} at
 * @property {number} [fraction]
 * @property {boolean} [whole]
 * @property {number} [caption]
 */

/**
 * The run halts after `count` events, at the interventions `changes` of the host.
 *
 * The events from the number `since` on are sent without what judges them.
 *
 * @typedef {object} RoomHold
 * @property {number} count
 * @property {number} since
 * @property {string[]} changes
 */

/**
 * The key of the teacher's own steps, which are stored outside the log, and their run.
 *
 * @typedef {object} ShownSteps
 * @property {string} key
 * @property {string} scenario
 */

/**
 * An entry of the log: its revision, what was done, the seat that did it, and when (ms).
 *
 * @typedef {object} RoomChange
 * @property {number} revision
 * @property {string} kind
 * @property {number} actor
 * @property {number} at
 * @property {Record<string, any>} body
 */

/**
 * A room at a revision.
 *
 * `mode` explore: viewers may leave the host's run and come back. `gathered`: the revision at
 * which the host last called everybody back; `handed`: that of the last hand-over. `kinds` has
 * only the seats whose kind a change has set. `curtain`: how many events of the run viewers and
 * projector may see; None is all. `question`: the open question, or the one just answered. `game`:
 * the revision that began the current game; 0 is none. `lobby`: the class has not begun.
 * `deadline`: the server's time in ms at which the countdown ends; 0 is none. `found`: a student
 * found the scenario. `future`: followers see the events after the playhead faintly. `map`: they
 * see the map instead of the diagram. `rules`: a game is about to start, and its rules are shown.
 * `held`: the curtain is at the host's faults. `holds`: the host wants that after each fault.
 * `own_steps`: while the class has their run, they replace its captions. `revoked`: the revision
 * that last voided secret links; the projector's link is always among them.
 *
 * @typedef {object} RoomState
 * @property {string} scenario
 * @property {number} revision
 * @property {Playhead} playhead
 * @property {"follow"|"explore"} mode
 * @property {number} gathered
 * @property {number} handed
 * @property {boolean} locked
 * @property {boolean} closed
 * @property {Record<string, "host"|"cohost"|"viewer"|"screen">} kinds
 * @property {number[]} removed
 * @property {number|null} curtain
 * @property {RoomQuestion|null} question
 * @property {number} game
 * @property {boolean} lobby
 * @property {number} deadline
 * @property {boolean} found
 * @property {boolean} future
 * @property {LessonPosition|null} lesson
 * @property {boolean} map
 * @property {boolean} rules
 * @property {RoomHold|null} held
 * @property {boolean} holds
 * @property {ShownSteps|null} own_steps
 * @property {number} revoked
 */

/**
 * A scenario, and how many viewers look at it alone.
 *
 * @typedef {object} RoomBranch
 * @property {string} scenario
 * @property {number} count
 */

/**
 * The connected viewers, and what those look at who do not follow the host, the most frequent
 * first.
 *
 * `seats`: the viewers' seats, so that a host can remove somebody. `lost`: how many have pressed
 * "I'm lost". A projector is sent neither `lost` nor `branches`, which may solve an open task.
 * `away`: the seats of the viewers who have joined and are not connected, such as locked phones.
 *
 * @typedef {object} RoomCrowd
 * @property {number} here
 * @property {number} exploring
 * @property {RoomBranch[]} branches
 * @property {number[]} seats
 * @property {number} lost
 * @property {number[]} away
 */

/**
 * A possible answer and its text.
 *
 * @typedef {object} RoomOption
 * @property {string} value
 * @property {string} label
 */

/**
 * Whether the host's run can be played. `reason`: why not; empty if it can.
 *
 * `nodes`: those that people play. `clients`: the titles of the others. `moves`: of the busiest
 * player if nobody lies. `moves_max`: after so many moves, any game ends. `too_long`: that is the
 * reason, so other parameters may help.
 *
 * @typedef {object} RoomOffer
 * @property {string} id
 * @property {string} reason
 * @property {RoomOption[]} nodes
 * @property {string[]} clients
 * @property {number} moves
 * @property {number} moves_max
 * @property {boolean} too_long
 */

/**
 * A question, once for each of `to` (titles of nodes); without any it is about the node itself.
 * `prompt`: the question in the protocol's own words, if it has any.
 *
 * @typedef {object} RoomCardAsk
 * @property {string} title
 * @property {string[]} to
 * @property {RoomOption[]} options
 * @property {string} prompt
 */

/**
 * Something that the node has received or noticed, and the tick.
 *
 * @typedef {object} RoomNoticed
 * @property {number} at
 * @property {string} said
 */

/**
 * What only this player is told: the node, whether it is a traitor, what it knows, and what it
 * is asked at tick `at`. `mine`: it is this seat's turn. `told`: what the protocol's rule says.
 * `rule`: how to play the node. `accuses`: the node that it has accused, if any. `moved`: the tick
 * of its last move; -1 before the first.
 *
 * @typedef {object} RoomPart
 * @property {string} node
 * @property {string} title
 * @property {boolean} traitor
 * @property {string[][]} knows
 * @property {RoomNoticed[]} heard
 * @property {number|null} at
 * @property {RoomCardAsk[]} asks
 * @property {boolean} mine
 * @property {number} tries
 * @property {string[]} told
 * @property {string} rule
 * @property {string} accuses
 * @property {number} moved
 */

/**
 * A node and the names of those who play it, the one whose turn it is first. `thinking`: the
 * game waits for it. The rest is for hosts who see the traitors, and for all once the game is
 * revealed.
 *
 * @typedef {object} RoomPlayer
 * @property {string} node
 * @property {string} title
 * @property {number[]} seats
 * @property {string[]} names
 * @property {boolean} thinking
 * @property {boolean} traitor
 * @property {number} slips
 */

/**
 * A node that may be a traitor, whether somebody plays it or not.
 *
 * `report` (its first message; empty if it was silent) and `accuses` (a node) are empty until the
 * vote opens.
 * `traitor` and `lied` (it has changed or withheld a message) are false until
 * the game is revealed. Only a `witness` is asked to accuse: the public run has a message to it.
 *
 * @typedef {object} RoomSuspect
 * @property {string} node
 * @property {string} title
 * @property {string} report
 * @property {string} accuses
 * @property {boolean} traitor
 * @property {boolean} lied
 * @property {boolean} witness
 */

/**
 * The game as this member may see it. `ends`: the server's time in ms at which the time is up.
 *
 * `open`: traitors and wrong answers are shown. `over`: nobody has to act any more.
 *
 * `suspects`: the playable nodes, once the game is over. `accusations`: how many have accused.
 * `question`: the number of the vote on the traitor; 0 before it opens. `votes`: after the reveal,
 * the count for each suspect and then for "Nobody"; empty without a vote. `moved_on`: since the
 * reveal, the host has shown something else than the result. `computer_traitors`: the titles of
 * the traitors that the computer plays, if the game is `open`. `clients`: the nodes that only the
 * computer can play.
 *
 * Only pages of 1.3.0, which stay open during an update, read `lies` and `scored`.
 *
 * @typedef {object} RoomGame
 * @property {number} number
 * @property {number} timeout
 * @property {number|null} ends
 * @property {boolean} over
 * @property {boolean} unmasked
 * @property {boolean} open
 * @property {RoomPlayer[]} players
 * @property {RoomPart|null} you
 * @property {RoomSuspect[]} suspects
 * @property {number} accusations
 * @property {number} question
 * @property {number[]} votes
 * @property {boolean} moved_on
 * @property {string[]} computer_traitors
 * @property {string[]} clients
 * @property {boolean} lies
 * @property {boolean} scored
 */

/**
 * The room exists. The secrets make whoever has them host or co-host; they belong in the
 * fragment of a link.
 *
 * @typedef {object} RoomCreated
 * @property {string} id
 * @property {string} code
 * @property {number} epoch
 * @property {string} host
 * @property {string} cohost
 */

/**
 * You have joined. `token` gives you the same seat after a reload. `now` is the server's time
 * in ms. `creator`: you created this room, and may take the host's role back at any time.
 * `projector`: for hosts, the secret of the projector's link. `host_pass`: with it as `pass` in
 * its address, a host's socket for runs or searches gets into a full server.
 *
 * Without a `state` you have it already: the changes since your revision follow. `written`: the
 * `at` of the change `revision`. `restored`: the room lacks changes that you have, so drop your
 * state and the commands that you made in it. `secret`: the valid one of your secrets, if any.
 *
 * @typedef {object} RoomWelcome
 * @property {string} id
 * @property {number} wire
 * @property {string} code
 * @property {number} epoch
 * @property {number} revision
 * @property {"host"|"cohost"|"viewer"|"screen"} role
 * @property {number} seat
 * @property {string} name
 * @property {string} token
 * @property {number} now
 * @property {Record<string, number>} limits
 * @property {boolean} creator
 * @property {number} written
 * @property {boolean} restored
 * @property {string} secret
 * @property {string} [projector]
 * @property {string} [host_pass]
 * @property {RoomState} [state]
 */

/**
 * The changes since the frame before, without a gap; the last one is `revision`.
 *
 * @typedef {object} RoomChanges
 * @property {number} revision
 * @property {RoomChange[]} changes
 */

/**
 * You have missed too many changes: take this state in place of yours.
 *
 * @typedef {object} RoomResync
 * @property {number} epoch
 * @property {number} now
 * @property {RoomState} state
 * @property {number} written
 */

/**
 * Your role has changed.
 *
 * @typedef {object} RoomRole
 * @property {"host"|"cohost"|"viewer"|"screen"} role
 */

/**
 * The secret that was asked for. Hosts get the projector's new one unasked, without an id.
 *
 * @typedef {object} RoomLink
 * @property {string} id
 * @property {"host"|"cohost"|"projector"} kind
 * @property {string} secret
 */

/**
 * A seat, as hosts see it. `has_led`: it was made host, so it knows the projector's link.
 *
 * @typedef {object} RoomPerson
 * @property {number} seat
 * @property {string} name
 * @property {"host"|"cohost"|"viewer"|"screen"} role
 * @property {boolean} has_led
 */

/**
 * Every seat that was not removed, in order.
 *
 * @typedef {object} RoomPeople
 * @property {string} id
 * @property {RoomPerson[]} people
 */

/**
 * The answer to a ping: the revision that was sent to you, and the server's time in ms.
 *
 * @typedef {object} RoomPong
 * @property {string} id
 * @property {number} revision
 * @property {number} now
 */

/**
 * Too many people are joining: send the same again after `retry_ms`, on this socket.
 *
 * @typedef {object} RoomLater
 * @property {string} id
 * @property {number} retry_ms
 */

/**
 * The first steps of a scenario, as far as the class may know them. The run's frames have none.
 *
 * `end`: the playhead of the last step, whether or not it is among them. `own`: the key of the
 * teacher's own steps; empty for the captions of the scenario's author.
 *
 * @typedef {object} RoomCaptions
 * @property {string} scenario
 * @property {CaptionStep[]} steps
 * @property {number} end
 * @property {string} own
 */

/**
 * A frame from the server: exactly one of these.
 *
 * @typedef {object} RoomDown
 * @property {RoomCreated} [created]
 * @property {RoomWelcome} [welcome]
 * @property {RoomChanges} [changes]
 * @property {RoomResync} [resync]
 * @property {RoomRole} [role]
 * @property {RoomCrowd} [crowd]
 * @property {RoomPeople} [people]
 * @property {RoomIdeas} [ideas]
 * @property {RoomPoll} [poll]
 * @property {RoomBallot} [ballot]
 * @property {RoomTally} [tally]
 * @property {RoomResults} [results]
 * @property {RoomPage} [page]
 * @property {RoomVerdict} [verdict]
 * @property {Ack} [ack]
 * @property {RoomLink} [link]
 * @property {Refusal} [refusal]
 * @property {RoomLater} [later]
 * @property {RoomPong} [pong]
 * @property {RoomOffer} [offer]
 * @property {RoomGame|null} [game]
 * @property {FrameTrace} [trace]
 * @property {RoomCaptions} [captions]
 * @property {RoomOwnSteps} [own_steps]
 * @property {ServerFault} [error]
 */
