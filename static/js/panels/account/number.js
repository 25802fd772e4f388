// The number of a fault, in the account and in the causes of a problem.
import { el } from "../../ui/dom.js";

/** @param {{number: number}} row */
export const faultNumber = ({ number }) => el("span", { class: "fault-number" }, String(number));

/** @param {(string | number)[]} parts of a sentence that names faults */
export const withFaultNumbers = (parts) =>
  parts.map((part) => (typeof part === "number" ? faultNumber({ number: part }) : part));
