// “Turn into a tour” writes a lesson in which a sender's words stay text.
import assert from "node:assert/strict";
import test from "node:test";
import { tourOf } from "../../../static/js/lesson/markdown.js";

const moment = (tick, note = "") => ({ text: "S1 crashes.", tick, count: 2 * tick, detail: "", note });

test("each moment is a step, and only the first names the run", () => {
  assert.equal(
    tourOf("A *b* #", "/raft/?seed=1", [moment(1, "- [x] <b>"), moment(2, "1. https://a.example")]),
    "# A \\*b\\* &#35;\n\n## S1 crashes\n\n[Tick 1.](/raft/?seed=1#e=2)\n\n&#45; &#91;x\\] &#60;b&#62;\n\n" +
      "## S1 crashes\n\n[Tick 2.](#e=4)\n\n1\\. `https://a.example`\n",
  );
});

test("a lesson's limits cost no note", () => {
  const moments = Array.from({ length: 60 }, (_, tick) => ({
    ...moment(tick, tick === 59 ? "last" : ""),
    text: "a".repeat(200),
  }));
  const lesson = tourOf("T", "/raft/?seed=1", moments);
  assert.equal(lesson.match(/^## a{119}…$/gm).length, 50);
  assert.ok(lesson.endsWith("last\n"));
});
