// Tells a player whether they are a traitor, while a finger holds the button or until a key presses it again.
// The card has one size and colour for everybody, so that a neighbour learns nothing from a glance.
import { secretText } from "./text.js";
import { el, setText } from "../../ui/dom.js";

const HOLD = "Hold to see your secret";
/** Some screen readers click with a pointer that goes down and up within this time. */
const INSTANT_MS = 20;

export function createSecretCard() {
  const role = el("strong", {});
  const task = el("span", {});
  const hold = el("button", { type: "button", "data-key": "secret" });
  const root = el("div", { class: "game-secret" }, el("p", { "aria-live": "polite" }, role, " ", task), hold);
  let traitor = false;
  let gameNumber = 0;
  let staysShown = false;
  let pressedAt = 0;

  /** @param {boolean} isHeld */
  function draw(isHeld) {
    const [first, second] = isHeld || staysShown ? secretText(traitor) : ["Your secret", "Hide your screen from your neighbours."];
    setText(role, first);
    setText(task, second);
    setText(hold, staysShown ? "Press to hide" : isHeld ? "Release to hide" : HOLD);
  }

  /** @param {number} number of the game @param {boolean} isTraitor */
  function setRole(number, isTraitor) {
    if (number === gameNumber && isTraitor === traitor) return;
    [gameNumber, traitor, staysShown] = [number, isTraitor, false];
    draw(false);
  }

  hold.addEventListener("pointerdown", ({ timeStamp }) => {
    pressedAt = timeStamp;
    draw(true);
  });
  for (const type of ["pointerup", "pointercancel", "pointerleave", "blur"]) hold.addEventListener(type, () => draw(false));
  // The click of a key or of voice control has no count.
  hold.addEventListener("click", ({ detail: clicks, timeStamp }) => {
    staysShown = !staysShown && (clicks === 0 || timeStamp - pressedAt < INSTANT_MS);
    draw(false);
  });
  hold.addEventListener("contextmenu", (event) => event.preventDefault()); // opened by a long touch
  draw(false);
  return { root, setRole };
}
