import assert from "node:assert/strict";
import { test } from "node:test";
import { request } from "../../../static/js/connection/request.js";
import { post } from "../../../static/js/lesson/load.js";

const [LONG, SHORT] = ["x".repeat(400_000), "x".repeat(20_000)];

test("a proxy's refusal of a size blames the tour only if it is a tour that is too long", async ({ mock }) => {
  mock.method(globalThis, "fetch", async () => new Response(new Blob(["<html>"]), { status: 413 }));
  for (const path of ["/learn/read", "/room/ABCD/lesson"]) await assert.rejects(post(path, LONG), /Split the tour/);
  await assert.rejects(post("/learn/read", SHORT), /too long for this server/);
  await assert.rejects(post("/room/ABCD/steps", LONG), /too long for this server/);
  await assert.rejects(request("/raft/storyboard.svg"), /too long for this server/);
});
