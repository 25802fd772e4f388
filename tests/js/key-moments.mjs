// Reads runs, one JSON object a line, and prints the story that the browser tells of each: for
// tests/story/test_key_moments.py, which knows the story that Python tells.
import { readFileSync } from "node:fs";

import { consequenceOf, keyMoments, titleOf } from "../../static/js/run/key-moments.js";

for (const line of readFileSync(0, "utf8").trim().split("\n")) {
  const { trace, count } = JSON.parse(line);
  const moments = keyMoments(trace, count);
  const told = moments.map((one) => [one.key, one.text, consequenceOf(trace, moments, one, count)]);
  process.stdout.write(`${JSON.stringify([titleOf(trace, moments, count), told])}\n`);
}
