// Names a pressed key, so that a shortcut works on every keyboard layout.

/** @typedef {Pick<KeyboardEvent, "key" | "code" | "shiftKey" | "ctrlKey" | "metaKey" | "altKey">} Pressed */

/** What these keys type on a US keyboard, without and with Shift. */
const PUNCTUATION = new Map([
  ["BracketLeft", "[{"], ["BracketRight", "]}"], ["Comma", ",<"], ["Period", ".>"], ["Slash", "/?"],
]);
const OTHER_SCRIPT = /^(?!\p{Script=Latin})[\p{L}\p{M}]+$/u;
const SYMBOL = /^[\p{P}\p{S}]$/u;

/** A pressed key as one word: `Ctrl+Shift+z`, `Shift+ArrowLeft`, `<`. @param {Pressed} event */
export function keyName(event) {
  const { shiftKey, ctrlKey, metaKey, altKey } = event;
  const key = OTHER_SCRIPT.test(event.key) ? byPosition(event) : event.key;
  // `[` needs Option on many Macs, and AltGr on many PCs, which Windows reports as Ctrl and Alt.
  if (altKey) return SYMBOL.test(key) && !metaKey ? key : `Alt+${key}`;
  const name = key.length === 1 ? key.toLowerCase() : key;
  const shift = shiftKey && /[a-z]/i.test(key) ? "Shift+" : "";
  return (ctrlKey || metaKey ? "Ctrl+" : "") + shift + name;
}

/** @param {Pressed} event */
const byPosition = ({ key, code, shiftKey }) =>
  /^Key(.)$/.exec(code)?.[1] ?? PUNCTUATION.get(code)?.[Number(shiftKey)] ?? key;
