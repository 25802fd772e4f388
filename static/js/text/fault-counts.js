// The kinds of faults as searches, budgets and challenges count them.
import { FAULT_WORDS } from "./fault-words.js";
import { plural } from "./format.js";

/** @type {{[kind: string]: [one: string, many: string]}} */
const WORDS = {
  ...Object.fromEntries(Object.entries(FAULT_WORDS).map(([kind, { noun, nouns }]) => [kind, [noun, nouns]])),
  twin: ["twin", "twins"],
  recover: ["recovery", "recoveries"],
  wipe: ["empty disk", "empty disks"],
  clock: ["fast or slow clock", "fast or slow clocks"],
  duplicate: ["extra copy", "extra copies"],
  timer: ["early timeout", "early timeouts"],
  delay: ["late message", "late messages"],
  overtake: ["message out of order", "messages out of order"],
  partition: ["network partition", "network partitions"],
};

/** What a search can let happen, in the order of its form. */
export const SEARCHED = ["traitor", "drop", "crash", "recover", "duplicate", "timer", "powerloss", "wipe", "twin"];

/** @param {string} kind */
export const faultsWord = (kind) => WORDS[kind]?.[1] ?? kind;

/** “2 lost messages”. @param {string} kind @param {number} count */
export const countFaults = (kind, count) => plural(count, ...(WORDS[kind] ?? [kind, kind]));
