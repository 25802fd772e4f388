// The keyboard shortcuts: one table of what each key does, for the keyboard and for the help dialog.
import { SPEEDS } from "../player/playback.js";
import { nextClock } from "../run/clocks.js";
import { keyEvents } from "../run/key-events.js";
import { keyName } from "../ui/keyboard-layouts.js";
import { isSpaceAfterClick } from "../ui/pointer-focus.js";
import { lacks } from "../ui/site.js";

/** @typedef {import("../store.js").Store} Store */

/**
 * @typedef {object} Reach
 * @property {() => void} toggle
 * @property {(count: number) => void} seek
 * @property {(by: number) => void} step
 * @property {(speed: number) => void} speed
 * @property {(key: string) => void} byKey acts on what is selected
 * @property {() => void} request
 * @property {() => void} wayOut
 * @property {() => void} undo
 * @property {() => void} redo
 * @property {() => void} present
 * @property {() => void} future shows or hides what is still to come
 * @property {() => boolean} byKeyEvent how a presenter's remote steps
 * @property {() => void} help
 * @property {() => void} release
 * @property {() => void} ghosts
 * @property {() => void} flip
 * @property {() => void} map
 * @property {() => void} axis by ticks or by causal steps
 */

/** @param {string} keys @param {string} shown @param {string} words
 * @param {(event: {key: string}) => void} run @returns {Binding} */
export const bind = (keys, shown, words, run) =>
  ({ keys: keys.split(" ").map((key) => (key === "Space" ? " " : key)), shown, words, run });

/** @param {Store} store @param {Reach} reach @returns {Binding[]} */
export function stageShortcuts(store, reach) {
  return [...playbackShortcuts(store, reach), ...remote(store, reach), ...looks(store, reach),
    ...lacks("python") ? [] : deeds(reach), ...others(reach)];
}

/** @param {Store} store @param {import("./playback-controls.js").Player} player */
export function playbackShortcuts(store, { toggle, seek, step, speed }) {
  const length = () => store.get().trace.events.length;
  const part = (/** @type {string} */ digit) => Math.round((Number(digit) / 10) * length());
  const leap = (/** @type {number} */ by) => seek(keyEventFrom(store, by));
  return [
    bind("Space k", "Space K", "play or pause", toggle),
    bind("ArrowLeft ,", "← ,", "one event back", () => step(-1)),
    bind("ArrowRight .", "→ .", "one event forward", () => step(1)),
    bind("Shift+ArrowLeft", "Shift+←", "ten events back", () => step(-10)),
    bind("Shift+ArrowRight", "Shift+→", "ten events forward", () => step(10)),
    bind("[", "[", "to the previous key event: a round, fault, decision or violation", () => leap(-1)),
    bind("]", "]", "to the next key event", () => leap(1)),
    bind("Home", "Home", "to the start", () => seek(0)),
    bind("End", "End", "to the end", () => seek(Infinity)),
    bind("0 1 2 3 4 5 6 7 8 9", "0 … 9", "jump to 0–90 % of the run", ({ key }) => seek(part(key))),
    bind("<", "<", "slower", () => speed(speedAfter(store.get().speed, -1))),
    bind(">", ">", "faster", () => speed(speedAfter(store.get().speed, 1))),
  ];
}

/** What the buttons of a presenter's remote send. @param {Store} store @param {Reach} reach */
function remote(store, { seek, step, byKeyEvent }) {
  const go = (/** @type {number} */ by) => () =>
    (byKeyEvent() ? seek(keyEventFrom(store, by)) : step(by));
  return [
    bind("PageUp", "PgUp", "a presenter's remote: back", go(-1)),
    bind("PageDown", "PgDn", "a presenter's remote: forward", go(1)),
  ];
}

/** @param {Store} store @param {Reach} reach */
const looks = (store, { present, future, map, axis }) => [
  bind("m", "M", "switch between diagram and map", map),
  bind("a", "A", "causal order (hides waiting), or ticks", axis),
  bind("f", "F", "Present: full screen, in large type", present),
  bind("s", "S", "hide or show the future", future),
  bind("v", "V", "show or hide causes and effects",
    () => store.set({ causality: !store.get().causality })),
  bind("n", "N", "Lamport clocks, vector clocks, or none",
    () => store.set({ clocks: nextClock(store.get().clocks) })),
];

/** @param {Reach} reach */
function deeds({ byKey, request, wayOut, undo, redo }) {
  const hand = (/** @type {string} */ key) => () => byKey(key);
  return [
    bind("d", "D", "drop the selected message", hand("D")),
    bind("l", "L", "delay it", hand("L")),
    bind("c", "C", "duplicate it", hand("C")),
    bind("Enter", "Enter", "deliver it now", hand("Enter")),
    bind("x", "X", "crash or restart the selected node", hand("X")),
    bind("t", "T", "make it lie", hand("T")),
    bind("o", "O", "cut its power, if the protocol has power losses", hand("O")),
    bind("e", "E", "restart it with an empty disk, if the protocol has that fault", hand("E")),
    bind("w", "W", "change the speed of its clock, if the protocol has that fault", hand("W")),
    bind("p", "P", "partition the network", hand("P")),
    bind("r", "R", "in free play, send the usual request", request),
    bind("h", "H", "press the button beside a problem, such as “Heal the network”", wayOut),
    bind("Ctrl+z", "Ctrl+Z", "undo", undo),
    bind("Ctrl+Shift+z Ctrl+y", "Ctrl+Shift+Z", "redo", redo),
  ];
}

/** @param {Reach} reach */
function others({ help, release, ghosts, flip }) {
  return [
    bind("b", "B", "switch between the original and the changed run", flip),
    bind("g", "G", "compare with the original, or stop that", ghosts),
    bind("?", "?", "this help", help),
    bind("Escape", "Esc", "deselect, or leave Present", release),
  ];
}

/** @param {Store} store @param {number} by -1 or 1 */
export function keyEventFrom(store, by) {
  const { trace, count } = store.get();
  const marks = keyEvents(trace.events);
  if (by > 0) return marks.find((mark) => mark > count) ?? trace.events.length;
  return marks.findLast((mark) => mark < count) ?? 0;
}

/** @param {number} speed @param {number} by */
export function speedAfter(speed, by) {
  const here = SPEEDS.indexOf(speed);
  return SPEEDS[Math.min(Math.max(here + by, 0), SPEEDS.length - 1)] ?? 1;
}

/**
 * @typedef {object} Binding
 * @property {string[]} keys
 * @property {string} shown
 * @property {string} words
 * @property {(event: {key: string}) => void} run
 */

/** @typedef {(usual: Binding[]) => Binding[]} ChangeKeys */

/** Single characters are what a person using speech or a tremor may want to switch off.
 * @param {string} word */
export function isSingleCharacter(word) {
  return word.length === 1 && word !== " ";
}

const TYPED = new Set(["text", "number", "search", "url", "email", "tel", "password"]);
const PRESSED = new Set(["BUTTON", "A", "INPUT", "SUMMARY"]);

/** Whether a key belongs to the element it was pressed in. PageUp and PageDown never do to a slider:
 * a presenter's remote sends them, wherever the focus was left.
 * @param {{tagName: string, type?: string, isContentEditable?: boolean}} target
 * @param {string} word */
export function isForElement(target, word) {
  const { tagName, type = "" } = target;
  if (target.isContentEditable || tagName === "TEXTAREA" || tagName === "SELECT") return true;
  if (tagName === "INPUT" && TYPED.has(type)) return true;
  if (tagName === "INPUT" && type === "radio" && word.startsWith("Arrow")) return true;
  if (tagName === "INPUT" && type === "range") return /^(Arrow|Home|End)/.test(word);
  return PRESSED.has(tagName) && (word === " " || word === "Enter") && !isSpaceAfterClick(word);
}

/**
 * @param {EventTarget} target @param {Binding[]} bindings
 * @param {{single: () => boolean, busy: (key: string) => boolean}} when
 */
export function listenToKeys(target, bindings, { single, busy }) {
  const table = new Map(bindings.flatMap((one) => one.keys.map((key) => [key, one])));
  target.addEventListener("keydown", (raised) => {
    const event = /** @type {KeyboardEvent} */ (raised);
    const word = keyName(event);
    const binding = table.get(word);
    const at = /** @type {HTMLElement} */ (event.composedPath()[0]); // the code editor is in a shadow root
    if (!binding || event.defaultPrevented || busy(word) || isForElement(at, word)) return;
    if (isSingleCharacter(word) && !single()) return;
    event.preventDefault();
    binding.run(event);
  });
}
