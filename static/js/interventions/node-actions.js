// What can be done to a node.
import {
  additionOf, faultTick, fittingLie, inForce, lateHelp, liesStartNow, parsedInForce, undoAction, whyNoSuchFault,
  withUndo,
} from "./intervention.js";
import { crash, recover, since } from "./one-click-actions.js";
import { sideActions } from "./partition-actions.js";
import { hasLies } from "./traitor/named-lies.js";
import { isSwitchedOn, stopLying, turnsOf, turnTo, undoLies } from "./traitor/switch.js";
import { twinActions, whenField } from "./traitor/twin-actions.js";
import { situationAt } from "../run/latest-annotation.js";
import { identity } from "../run/twins.js";
import { formatValue, nodeTitle } from "../text/format.js";
import { REAL_SPEED } from "../text/intervention-text.js";
import { readOccurrence } from "../text/message-names.js";
import { timerTitle } from "../text/titles.js";

/** @typedef {import("./intervention.js").Action} Action */
/** @typedef {import("./intervention.js").Field} Field */
/** @typedef {import("./intervention.js").View} View */
/** @typedef {import("../types.js").WireEvent} WireEvent */

/** @typedef {{name: string, label: string, args: import("../wire.js").Argument[]}} Request */

const SHOWN_TIMERS = 4;
/** Nodes that get a button each; more are chosen from a list. */
const TARGETS_MAX = 8;
/** Beside more requests, a button for each peer would crowd the others out. */
const SPLIT_REQUESTS_MAX = 2;
/** In percent of real speed. A link can name any other. */
const CLOCK_SPEEDS = [10, 25, 50, 90, REAL_SPEED, 110, 200, 400];

/** @param {string} id @param {View} view @returns {Action[]} */
export function nodeActions(id, view) {
  // Requests, random choices and timers belong to one copy of a twin. A fault hits both.
  const faults = [crash, recover, powerLoss, wipe, clock, traitor, desk, pause, partition, twinActions];
  const actions = [
    ...requests(id, view), ...coins(id, view), ...faults.flatMap((make) => make(identity(id), view)), ...timers(id, view),
  ];
  // These come last, so that “Undo restart” never stands where “Restart” stood a moment ago.
  const isUndo = (/** @type {Action} */ action) => /^undo-(crash|recover|powerloss|wipe|clock|pause|heal)$/.test(action.id);
  return promptedFirst([...actions.filter((one) => !isUndo(one)), ...actions.filter(isUndo)], view);
}

/** @param {Action[]} actions @param {View} view @returns {Action[]} */
function promptedFirst(actions, { trace, count }) {
  const prompt = situationAt(trace.events, count)?.prompt;
  const prompted = actions.filter(({ answers }) => prompt && answers === prompt);
  return [...prompted.map((one) => ({ ...one, isPrompted: true })), ...actions.filter((one) => !prompted.includes(one))];
}

/** @param {string} id @param {View} view */
const partition = (id, view) => sideActions([id], view);

/** @param {string} id @param {View} view @returns {Action[]} */
function powerLoss(id, view) {
  if (!view.description.menu.includes("powerloss")) return [];
  const action = { id: "powerloss", label: "Cut the power", key: "O", reason: since(id, view, "down"),
    help: lateHelp(view, id), change: additionOf(`powerloss:${id}@${view.next}`) };
  return withUndo(action, "Undo power loss", inForce(view.trace, { kind: "powerloss", node: id }));
}

/** @param {string} id @param {View} view @returns {Action[]} */
function wipe(id, view) {
  if (!view.description.menu.includes("wipe")) return [];
  const action = { id: "wipe", label: "Restart with an empty disk", key: "E", help: lateHelp(view),
    change: additionOf(`wipe:${id}@${view.next}`) };
  return withUndo(action, "Undo empty disk", inForce(view.trace, { kind: "wipe", node: id }));
}

/** @param {string} id @param {View} view @returns {Action[]} */
function clock(id, view) {
  const { trace, description, now, next } = view;
  if (!description.menu.includes("clock")) return [];
  const held = inForce(trace, { kind: "clock", node: id });
  const current = now.nodes[id]?.clockSpeed ?? REAL_SPEED;
  const choices = CLOCK_SPEEDS.filter((speed) => speed !== current).map((speed) => ({
    value: String(speed),
    label: speed === REAL_SPEED ? "real speed" : `${speed < REAL_SPEED ? "slow" : "fast"}: ${speed} % of real speed`,
  }));
  /** @type {Action} */
  const action = {
    id: "clock", label: "Change clock speed", key: "W", help: lateHelp(view, id),
    fields: [{ name: "speed", label: "Speed", type: "choice", value: String(current === REAL_SPEED ? 25 : REAL_SPEED), choices }],
    change: ({ speed }) => ({ add: `clock:${id}:${speed}@${next}`, remove: inForce(trace, { kind: "clock", node: id, tick: next }) }),
  };
  return withUndo(action, "Undo clock change", held);
}

/** @param {string} id @param {View} view @returns {Action[]} */
function pause(id, view) {
  const { trace, description } = view;
  const from = faultTick(view);
  const asleep = since(id, view, "down") ?? since(id, view, "paused");
  /** @type {Action} */
  const action = {
    id: "pause", label: "Pause",
    reason: whyNoSuchFault(description, "pause") ?? asleep,
    help: lateHelp(view, id),
    fields: [{ name: "ticks", label: "For how many ticks", type: "ticks", value: "10" }],
    change: ({ ticks }) => mergedPause(trace, id, from, from + Number(ticks)),
  };
  return withUndo(action, "Undo pause", inForce(trace, { kind: "pause", node: id }));
}

/** The pauses of a node must not overlap, so a new pause is merged with those that it overlaps.
 * @param {View["trace"]} trace @param {string} id @param {number} from @param {number} to */
function mergedPause(trace, id, from, to) {
  const remove = [];
  const ticks = [from, to];
  for (const { text, tick, until } of parsedInForce(trace, { kind: "pause", node: id })) {
    if (tick === null || until === null || tick >= to || until <= from) continue;
    remove.push(text);
    ticks.push(tick, until);
  }
  return { add: `pause:${id}@${Math.min(...ticks)}-${Math.max(...ticks)}`, remove };
}

/** @param {string} id @param {View} view @returns {Action[]} */
function traitor(id, view) {
  const hasStrategies = !whyNoSuchFault(view.description, "traitor");
  if (!(hasStrategies || hasLies(id, view))) return [];
  const held = turnsOf(id, view.trace);
  const stop = isSwitchedOn(id, view) ? stopLying(id, view) : null;
  const label = liesStartNow(view, id) ? "Undo all its lies" : "Make it honest again";
  return [
    ...hasStrategies ? [chooseStrategy(id, held.length > 0, view)] : tellLie(id, view),
    ...stop ? [{ id: "stop-lying", label: "Stop lying", change: () => stop }] : [],
    ...held.length ? [undoAction("traitor", label, hasStrategies ? held : undoLies(id, view).remove)] : [],
  ];
}

/** @param {string} id @param {boolean} isTraitor @param {View} view @returns {Action} */
const chooseStrategy = (id, isTraitor, view) => ({
  id: "traitor", label: isTraitor ? "Choose another strategy" : "Make it lie",
  key: isTraitor ? undefined : "T",
  fields: [strategyField(view.description), whenField(id, view)],
  change: ({ strategy, when }) => turnTo(id, strategy, Boolean(when), view),
});

/** @param {string} id @param {View} view @returns {Action[]} */
function tellLie(id, view) {
  const lie = fittingLie(id, view);
  if (!lie || isSwitchedOn(id, view)) return [];
  const change = () => turnTo(id, lie.name, liesStartNow(view, id), view);
  return [{ id: "traitor", label: "Make it lie", key: "T", help: lie.title, change }];
}

/** @param {string} id @param {View} view @returns {Action[]} */
function desk(id, { trace, description }) {
  if (whyNoSuchFault(description, "traitor") || inForce(trace, { kind: "twin", node: id }).length > 0) return [];
  const key = inForce(trace, { kind: "traitor", node: id }).length ? "T" : undefined;
  return [{
    id: "desk", label: "Edit what it sends", key, help: "each message to each receiver",
    opens: "desk", change: () => ({ add: null, remove: [] }),
  }];
}

/** @param {View["description"]} description @returns {Field} */
function strategyField({ strategies = [], default_strategy: usual }) {
  const choices = strategies.map(({ name, title, doc }) => ({ value: name, label: title, note: doc }));
  const value = usual || (choices[0]?.value ?? "");
  return { name: "strategy", label: "Strategy", type: "choice", value, choices };
}

/** @param {string} id @param {View} view @returns {Action[]} */
function requests(id, view) {
  const node = view.trace.header?.nodes.find((one) => one.id === id);
  /** @type {Request[]} */
  const declared = view.description.roles.find((one) => one.name === node?.role)?.requests ?? [];
  const ignored = declared.length > 0 ? ignoredBy(id, view) : {};
  const actions = declared.map((request) => ask(id, settled(request, node?.choices?.[request.name]), ignored[request.name], view));
  if (actions.length === 0 || actions.length > SPLIT_REQUESTS_MAX) return actions;
  return [...oneForEachPeer(actions[0], node?.role, view.trace), ...actions.slice(1)];
}

/** Splits a node's first request into one action for each choice, if it asks only for another node of the same role.
 * @param {Action} action @param {string | undefined} role @param {View["trace"]} trace @returns {Action[]} */
function oneForEachPeer(action, role, trace) {
  const [field, ...further] = action.fields ?? [];
  const choices = field?.choices ?? [];
  const isPeer = (/** @type {{value: string}} */ { value }) =>
    trace.header?.nodes.some((node) => node.id === value && node.role === role);
  const fits = further.length === 0 && choices.length > 0 && choices.length <= TARGETS_MAX && choices.every(isPeer);
  if (!fits || action.reason) return [action];
  return choices.map(({ value, label }) => ({
    id: `${action.id}-${value}`,
    label: `${action.label.replace(/ ?…$/, "")} ${label}`,
    target: value, answers: action.answers,
    change: () => action.change({ [field.name]: value }),
  }));
}

/** The requests that the node would ignore at the playhead. @param {string} id @param {View} view */
function ignoredBy(id, { trace: { events, header }, count }) {
  for (let seq = header?.live ? count - 1 : -1; seq >= 0; seq -= 1) {
    const event = events[seq];
    if (event?.ignored && event.node === id) return event.ignored;
  }
  return {};
}

/** The request with the choices that its arguments have in this run.
 * @param {Request} request @param {{[arg: string]: string[]} | undefined} own @returns {Request} */
function settled(request, own) {
  const args = request.args.map((arg) => ({ ...arg, choices: own?.[arg.name] ?? arg.choices }));
  return { ...request, args };
}

/** @param {string} id @param {Request} request @param {import("../wire.js").IgnoredRequest | undefined} ignored
 * @param {View} view @returns {Action} */
function ask(id, { name, label, args }, ignored, view) {
  const fields = args.map((arg) => argumentField(arg, ignored?.instead[arg.name], view.trace));
  return {
    id: `request-${name}`, label, answers: `request:${name}`,
    reason: since(id, view, "down") ?? since(id, view, "paused") ?? (ignored?.why_not.replace(/\.$/, "") || undefined),
    fields: fields.length ? fields : undefined,
    change: (values) => {
      const said = args.map((arg) => `${arg.name}=${values[arg.name]}`).join(",");
      return additionOf(`request:${id}:${name}${said && `:${said}`}@${view.next}`)();
    },
  };
}

/** Where all choices are nodes, they are listed by their titles.
 * @param {import("../wire.js").Argument} argument @param {string | undefined} preferred
 * @param {View["trace"]} trace @returns {Field} */
function argumentField({ name, choices, lo, hi }, preferred, trace) {
  if (hi) return { name, label: name, type: "ticks", value: preferred ?? String(choices[0]), least: lo };
  const areNodes = choices.every((value) => trace.header?.nodes.some(({ id }) => id === value));
  const options = choices.map((value) => ({
    value: String(value), label: areNodes ? nodeTitle(trace, value) : formatValue(value),
  }));
  return { name, label: name, type: "choice", value: preferred ?? options[0]?.value ?? "", choices: options };
}

/** The timers that are set at the playhead.
 * @param {string} id @param {View} view @returns {Action[]} */
function timers(id, { trace, description, now, next }) {
  if (whyNoSuchFault(description, "timer")) return [];
  return (now.nodes[id]?.timers ?? []).slice(-SHOWN_TIMERS).map(({ name, due }) => ({
    id: `fire-${name}`, label: `Trigger the ${timerTitle(description, trace.header?.nodes ?? [], name)} now`,
    help: `(otherwise at tick ${due})`, answers: `fire:${readOccurrence(name).name}`,
    change: () => ({ add: `fire:${name}@${next}`, remove: inForce(trace, { kind: "fire", occurrence: name }) }),
  }));
}

/** @param {string} id @param {View} view @returns {Action[]} */
function coins(id, { trace, count }) {
  const isMine = (/** @type {WireEvent} */ { kind, node }) => kind === "coin-tossed" && node === id;
  const last = trace.events.slice(0, count).findLast(isMine);
  const next = trace.events.slice(count).find(isMine);
  return [last, next].flatMap((coin) => (coin ? turn(coin, trace) : []));
}

/** Where there is one other side there is nothing to choose.
 * @param {WireEvent} event @param {View["trace"]} trace @returns {Action[]} */
function turn({ at, coin = "", outcome, options = [] }, trace) {
  const held = inForce(trace, { kind: "choose", occurrence: coin });
  if (held.length) return [undoAction(coin, `Undo the changed ${word(coin)} of tick ${at}`, held)];
  const others = options.filter((one) => one !== outcome);
  const [first = ""] = others;
  const choices = others.map((value) => ({ value, label: value }));
  return [{
    id: `choose-${coin}`, help: `now ${outcome}`,
    label: `Change the ${word(coin)} of tick ${at}${others.length > 1 ? "" : ` to ${first}`}`,
    fields: others.length > 1
      ? [{ name: "side", label: "To", type: "choice", value: first, choices }] : undefined,
    change: ({ side = first }) => ({ add: `choose:${coin}:${side}`, remove: [] }),
  }];
}

/** `3.coin.2` is a “coin”. @param {string} coin */
const word = (coin) => readOccurrence(coin).name.replaceAll("_", " ");
