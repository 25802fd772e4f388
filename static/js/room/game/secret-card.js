// Tells a player whether they are a traitor, but only while a finger, Space or Enter holds the button.
// The card has one size and colour for everybody, so that a neighbour learns nothing from a glance.
import { secretText } from "./text.js";
import { el, setText } from "../../ui/dom.js";

const HOLD = "Hold to see your secret";
const KEYS = [" ", "Enter"];

export function createSecretCard() {
  const role = el("strong", {});
  const task = el("span", {});
  const hold = el("button", { type: "button", "data-key": "secret" });
  const root = el("div", { class: "game-secret" }, el("p", { "aria-live": "polite" }, role, " ", task), hold);
  let traitor = false;
  let shown = false;

  /** @param {boolean} on */
  function show(on) {
    shown = on;
    const [first, second] = on ? secretText(traitor) : ["Your secret", "Hide your screen from your neighbours."];
    setText(role, first);
    setText(task, second);
    setText(hold, on ? "Release to hide" : HOLD);
  }

  hold.addEventListener("pointerdown", () => show(true));
  hold.addEventListener("keydown", (event) => {
    if (!KEYS.includes(event.key)) return;
    event.preventDefault();
    show(true);
  });
  for (const type of ["pointerup", "pointercancel", "pointerleave", "keyup", "blur"]) {
    hold.addEventListener(type, (event) => {
      event.preventDefault(); // releasing Space would click
      show(false);
    });
  }
  // Screen readers and voice control cannot hold a button: their click, which has no count, toggles.
  hold.addEventListener("click", ({ detail }) => detail === 0 && show(!shown));
  hold.addEventListener("contextmenu", (event) => event.preventDefault()); // opened by a long touch
  show(false);
  return { root, setTraitor: (/** @type {boolean} */ is) => { traitor = is; } };
}
