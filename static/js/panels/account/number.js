// The number of a fault, in the account and on the slider.
import { el } from "../../ui/dom.js";

/** @param {{number: number}} row */
export const faultNumber = ({ number }) => el("span", { class: "fault-number" }, String(number));
