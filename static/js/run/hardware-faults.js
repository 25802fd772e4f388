// Tells the faults of disks and clocks apart from ordinary crashes and restarts.
import { REAL_SPEED } from "../text/intervention-text.js";

/** The event's kind; a crash or restart that loses something on the disk has a kind of its own.
 * @param {{kind: string, fault?: string}} event */
export function exactKind({ kind, fault }) {
  if (!fault) return kind;
  if (kind === "node-recovered") return "disk-empty";
  return fault === "powerloss" ? "power-lost" : "disk-lost";
}

/** “clock at 25 %”; empty for a correct clock. @param {number} [speed] in percent */
export const clockText = (speed = REAL_SPEED) => (speed === REAL_SPEED ? "" : `clock at ${speed}\u00a0%`);
