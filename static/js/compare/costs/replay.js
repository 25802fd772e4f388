// “Replay both” and its slider.
import { byId, inputById, set, setText, show } from "../../ui/dom.js";
import { prefersLessMotion } from "../../ui/reduced-motion.js";
import { rowAt } from "./time-scale.js";

/** @typedef {import("./time-scale.js").Stop} Stop */

const STOP_MS = 750;

/** @param {(row: number) => void} reveal shows both runs down to a row of the time scale */
export function createReplay(reveal) {
  const slider = inputById("delay");
  /** @type {Stop[]} */
  let stops = [];
  let position = 0;
  /** The requested animation frame, or 0 while it is paused. */
  let frame = 0;

  /** @param {number} next the number of a stop, or a place between two */
  function moveTo(next) {
    position = next;
    const words = `Message delay ${stops[Math.floor(position)].delay} of ${stops.at(-1)?.delay}`;
    const isAtEnd = position === stops.length - 1;
    set(slider, { max: stops.length - 1, "aria-valuetext": words });
    slider.value = String(Math.floor(position));
    setText(byId("delay-words"), words);
    setText(byId("replay-word"), frame ? "Pause" : isAtEnd ? "Replay both" : "Play both");
    set(byId("replay-icon"), { href: frame ? "#i-pause" : "#i-play" });
    reveal(rowAt(stops, position));
  }

  /** @param {number} next */
  function pauseAt(next) {
    cancelAnimationFrame(frame);
    frame = 0;
    moveTo(next);
  }

  function play() {
    const last = stops.length - 1;
    const began = performance.now() - (position === last ? 0 : position) * STOP_MS;
    const step = () => {
      const next = (performance.now() - began) / STOP_MS;
      if (next >= last) return pauseAt(last);
      frame = requestAnimationFrame(step);
      moveTo(prefersLessMotion() ? Math.floor(next) : next);
    };
    step();
  }

  byId("replay").addEventListener("click", () => (frame ? pauseAt(position) : play()));
  slider.addEventListener("input", () => pauseAt(slider.valueAsNumber));
  return {
    /** @param {Stop[]} next of other runs @param {number | null} delay to show them at; null: their end */
    open(next, delay) {
      stops = next;
      show(byId("replay-controls"), stops.length > 1); // both sides can be empty
      pauseAt(stops.findLastIndex((stop) => stop.delay <= (delay ?? Infinity)));
    },
    /** @returns {number | null} the delay that is shown then, or null at the end */
    pause() {
      pauseAt(Math.floor(position));
      return position === stops.length - 1 ? null : stops[position].delay;
    },
    row: () => rowAt(stops, position),
  };
}
