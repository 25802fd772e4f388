import assert from "node:assert/strict";
import { test } from "node:test";

import { afterPaint, drawnOnce, drawTogether, paintFirst } from "../../../static/js/ui/draw-order.js";

test("changes that come together are drawn once, also if one of them fails", () => {
  const drawn = [];
  const draw = drawnOnce((value) => drawn.push(value));
  const change = () => {
    drawTogether(() => draw(1));
    draw(2);
    throw new Error("a panel has failed");
  };
  assert.throws(() => drawTogether(change));
  draw(3);
  assert.deepEqual(drawn, [2, 3]);
});

test("a call that waits is dropped if an earlier one calls its function anew", () => {
  const rates = [];
  const animate = drawnOnce((rate) => rates.push(rate));
  const pause = drawnOnce(() => animate(0));
  drawTogether(() => {
    pause();
    animate(1);
  });
  assert.deepEqual(rates, [0]);
});

for (const isPainted of [true, false]) {
  test(`unseen work is done once, ${isPainted ? "after the paint" : "also if no paint comes"}`, (context) => {
    const [frames, done] = [[], []];
    context.mock.timers.enable({ apis: ["setTimeout"] });
    globalThis.requestAnimationFrame = (callback) => frames.push(callback);
    context.after(() => delete globalThis.requestAnimationFrame);
    const [draw, follow] = ["draw", "follow"].map((name) => afterPaint((frame) => done.push(`${name} ${frame}`)));
    paintFirst();
    follow(1);
    draw(2);
    follow(2);
    if (isPainted) frames[0]();
    assert.deepEqual(done, []);
    context.mock.timers.tick(isPainted ? 1 : 1_000);
    draw(3);
    assert.deepEqual(done, ["draw 2", "follow 2", "draw 3"]);
  });
}
