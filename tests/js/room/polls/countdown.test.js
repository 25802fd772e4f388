import assert from "node:assert/strict";
import { test } from "node:test";

import { createClock } from "../../../../static/js/room/polls/countdown.js";

test("the clock shows minutes and two digits of seconds, and stops at 0:00", () => {
  Object.assign(globalThis, { Element: class {} });
  /** @type {any} */
  const face = {
    textContent: "",
    get firstChild() {
      return { textContent: this.textContent };
    },
    getAttribute() {},
    setAttribute() {},
    removeAttribute() {},
  };
  const countDownTo = createClock(face, () => 10_000);
  const shown = [75_000, 18_500, 4_000, null].map((deadline) => {
    countDownTo(deadline);
    return face.textContent;
  });
  assert.deepEqual(shown, ["1:05", "0:09", "0:00", ""]);
});
