import assert from "node:assert/strict";
import { test } from "node:test";

import { arrowBetween, boxesFor, HEIGHT, WIDTH } from "../../../../static/js/room/game/accusation-layout.js";

test("no box covers another, and every arrow stays in the picture and outside all boxes", () => {
  for (let count = 2; count <= 16; count += 1) {
    const boxes = boxesFor(count);
    assert.equal(boxes.length, count);
    for (const [from, a] of boxes.entries()) {
      for (const [to, b] of boxes.entries()) {
        if (from === to) continue;
        const which = `${from} and ${to} of ${count}`;
        assert.ok(Math.abs(a.x - b.x) > a.width || Math.abs(a.y - b.y) > a.height, which);
        const [start, control, end] = arrowBetween(boxes, from, to);
        for (let t = 0; t <= 1; t += 1 / 16) {
          const [x, y] = /** @type {const} */ (["x", "y"]).map((axis) =>
            (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * control[axis] + t ** 2 * end[axis]);
          assert.ok(x > 0 && x < WIDTH && y > 0 && y < HEIGHT, which);
          assert.ok(boxes.every((box) => Math.abs(x - box.x) > box.width / 2 || Math.abs(y - box.y) > box.height / 2), which);
        }
      }
    }
  }
});
