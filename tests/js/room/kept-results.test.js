import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { listKeptResults } from "../../../static/js/room/kept-results.js";
import { teacherKeys } from "../../../static/js/room/teacher-keys.js";

const NGINX = readFileSync(new URL("../../../deploy/nginx.conf.template", import.meta.url), "utf8");
const BODY_BYTES = 1024 * Number(/client_max_body_size (\d+)k/.exec(NGINX)?.[1]);

test("a browser with 1,000 keys lists its results behind nginx, and forgets the old keys", async (t) => {
  const keys = Array.from({ length: 1_000 }, (_, n) => ({
    code: String(n % 999).padStart(8, "0"),
    secret: String(n).padStart(64, "s"),
    seen: 0,
  }));
  const stored = new Map([["parley.teacher-keys", JSON.stringify(keys)]]);
  const localStorage = { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) };
  Object.defineProperty(globalThis, "localStorage", { value: localStorage, configurable: true });
  t.mock.method(globalThis, "fetch", async (/** @type {string} */ _, /** @type {{body: string}} */ { body }) => {
    if (body.length > BODY_BYTES) return new Response("", { status: 413 });
    const kept = /** @type {typeof keys} */ (JSON.parse(body))
      .filter(({ code }) => Number(code) % 400 === 0)
      .map((key) => ({ ...key, creator: key.secret.endsWith("999"), created: Number(key.code), expired: 0 }));
    return Response.json({ kept, open: [], seconds: 60 });
  });

  const listed = (await listKeptResults()).map(({ created, creator }) => [created, creator]);
  assert.deepEqual(listed, [
    [800, false],
    [400, false],
    [0, true],
  ]);
  assert.equal(teacherKeys().length, 4);
});
