/**
 * Names a run by its differences from the run that it was made from: "drop Order 1→3", "crash 2
 * at tick 5". Reads the grammar of links; the server decides what it means.
 */
import { FAULT_WORDS } from "./fault-words.js";

import { plural } from "./format.js";
import { hasEnd } from "./live-text.js";
import { readName } from "./message-names.js";

/** @typedef {Partial<Pick<import("../store.js").Description, "strategies" | "lies" | "roles">>} Titles of a protocol */

/** The interventions in a scenario's text. @param {string} text @returns {string[]} */
export const interventionsOf = (text) =>
  (text.split("?")[1] ?? "").split("&").flatMap((part) =>
    (part.startsWith("do=") ? [part.slice(3)] : []));

/** What two runs must share to be compared: all but the interventions. @param {string} text */
export function comparableStart(text) {
  const [slug, query = ""] = text.split("?");
  return [slug, ...query.split("&").filter((part) => part && !part.startsWith("do="))].join("&");
}

/** @param {string} text */
const message = (text) => {
  const { from, to, kind } = readName(text);
  const [, nth = ""] = /\.(\d+)(?:\*|$)/.exec(text) ?? [];
  return `${kind}${nth && ` ${nth}`} ${from}→${to}`;
};

/** `group~group` or `group/group`. @param {string} groups */
const sides = (groups) => groups.replace("~", "→").replaceAll("/", "|");

/** The node, and the title of what follows its id; that name itself if it has no title.
 * @param {string} rest `node:name`, or more @param {(name: string) => string | undefined} titleOf */
function titled(rest, titleOf) {
  const [node, name] = rest.split(/[:.]/);
  const title = titleOf(name);
  return title ? `${node} “${title}”` : `${node} ${name ?? ""}`.trim();
}

/** @type {{[kind: string]: (rest: string, at: string, titles: Titles) => string}} */
const SHORT = {
  drop: (rest) => `drop ${message(rest)}`,
  delay: (rest) => `delay ${message(rest.split(":")[0])} by ${rest.split(":")[1]}`,
  deliver: (rest, at) => `deliver ${message(rest)} at tick ${at}`,
  lag: (rest) => `link ${sides(rest).replace(":", " takes ").replace(":", " for ")}`,
  copy: (rest) => `duplicate ${message(rest.split(":")[0])}`,
  say: (rest) => `${message(rest.split(":")[0])} ${/:(nothing$|.*=)/.test(rest) ? `says ${saying(rest.split(":")[1])}` : "is a lie"}`,
  crash: (rest, at) => `crash ${rest} ${at.includes("~") ? `after ${message(at)}` : `at tick ${at}`}`,
  powerloss: (rest, at) => `${FAULT_WORDS.powerloss.noun} of ${rest} ${at.includes("~") ? `after ${message(at)}` : `at tick ${at}`}`,
  wipe: (rest, at) => `empty the disk of ${rest} at tick ${at}`,
  clock: (rest, at) => `clock of ${rest.replace(":", " at ")} % from tick ${at}`,
  recover: (rest, at) => `restart ${rest} at tick ${at}`,
  pause: (rest, at) => `pause ${rest} at tick ${at}`,
  traitor: (rest, at, { strategies = [], lies = [] }) =>
    `traitor ${titled(rest, (name) => [...strategies, ...lies].find((one) => one.name === name)?.title)}${at && ` at tick ${at}`}`,
  twin: (rest, at) => `twins ${sides(rest).replace(":", " for ")} at tick ${at || 0}`,
  cut: (rest, at) => `partition ${sides(rest)} at tick ${at}`,
  hold: (rest, at) => `delay across ${sides(rest)} at tick ${at}`,
  heal: (_, at) => `heal at tick ${at}`,
  fire: (rest, at, { roles = [] }) =>
    `fire ${titled(rest, (name) => roles.map((role) => role.timer_titles[name]).find(Boolean))} at tick ${at}`,
  choose: (rest) => `choose ${rest.replace(":", " ")}`,
  request: (rest, at, { roles = [] }) => {
    const requests = roles.flatMap((role) => role.requests);
    return `ask ${titled(rest, (name) => requests.find((one) => one.name === name)?.label)} at tick ${at}`;
  },
};

/** @param {string} args */
const saying = (args) => args.split(",").map((one) => one.split("=").at(-1)).join(", ");

/** An intervention in a few words. @param {string} text @param {Titles} [titles] */
export function shortIntervention(text, titles = {}) {
  const [, kind = "", rest = "", at = ""] = /^(\w+):?([^@]*)@?(.*)$/.exec(text) ?? [];
  return SHORT[kind]?.(rest, at, titles) ?? text;
}

/** The same among the interventions of its run, where a traitor's new strategy may be a repair.
 * @param {string} text @param {string[]} all @param {Titles} [titles] */
function shortAmong(text, all, titles) {
  const [kind, node, strategy, at = "0"] = text.split(/[:@]/);
  const [before] = (kind === "traitor" ? all : [])
    .filter((one) => one.startsWith(`traitor:${node}:`))
    .map((one) => ({ strategy: one.split(/[:@]/)[2], tick: Number(one.split("@")[1] ?? 0) }))
    .filter(({ tick }) => tick < Number(at))
    .sort((a, b) => b.tick - a.tick);
  const isRepair = strategy === "person" && before && before.strategy !== strategy;
  return isRepair ? `${node} ${FAULT_WORDS.truthful.verb} at tick ${at}` : shortIntervention(text, titles);
}

/** All that a run has otherwise than the one it began from.
 * @param {string} text @param {string} root @param {Titles} [titles] @returns {string[]} */
export function differences(text, root, titles) {
  const [mine, theirs] = [interventionsOf(text), interventionsOf(root)];
  const [inMine, inTheirs] = [new Set(mine), new Set(theirs)];
  const more = mine.filter((one) => !inTheirs.has(one)).map((one) => shortAmong(one, mine, titles));
  const less = theirs.filter((one) => !inMine.has(one)).map((one) => `no ${shortAmong(one, theirs, titles)}`);
  return [...more, ...less];
}

/** How many changes a page's title names; it counts the others. */
const TITLE_CHANGES_MAX = 4;

/** A run's name in the page's title: its preset, or how it differs from the preset that it was made
 * from, or else from the defaults. The changes come first, because a tab shows only the beginning.
 * @param {string} text @param {string} root
 * @param {Titles & {presets: {title: string, query: string}[], parameters: {name: string, default: unknown}[]}} description */
export function runTitle(text, root, { presets, parameters, ...titles }) {
  const preset = presets.find(({ query }) => query === text) ?? presets.find(({ query }) => query === root);
  const defaults = parameters.map(({ name, default: value }) =>
    `${name}=${typeof value === "boolean" ? Number(value) : value}`);
  const base = preset?.query ?? `?${defaults.join("&")}&seed=1`;
  const isContinued = !hasEnd(text);
  const [mine, theirs] = [text, base].map((one) => comparableStart(one).split("&").slice(1).filter((part) => !isContinued || !/^(live|until)=/.test(part)));
  const removed = preset ? theirs.filter((one) => !text.includes(`${one.split("=")[0]}=`)) : [];
  const changes = [
    ...mine.filter((one) => !theirs.includes(one)), ...removed.map((one) => `no ${one}`),
    ...differences(text, base, titles),
  ];
  const more = changes.splice(TITLE_CHANGES_MAX).length;
  if (more) changes.push(plural(more, "more change"));
  return [changes.join(", "), preset?.title].filter(Boolean).join(" · ") || "Default settings";
}
