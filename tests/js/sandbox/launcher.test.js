import assert from "node:assert/strict";
import { test } from "node:test";
import { createLauncher } from "../../../static/js/sandbox/launcher.js";

const iPhone = (system, browser) =>
  `Mozilla/5.0 (iPhone; CPU iPhone OS ${system} like Mac OS X) AppleWebKit/605.1.15 ${browser} Mobile/15E148`;
const mac = (version) =>
  `Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 Version/${version} Safari/605.1.15`;

/** The page has no frame, so a start that passes the check of the browser ends there, before any download. */
function failureOfStart(userAgent, maxTouchPoints, features = { DecompressionStream }) {
  globalThis.window = { navigator: { userAgent, maxTouchPoints }, ...features };
  globalThis.document = { getElementById: () => null };
  return createLauncher(() => {})().catch((error) => error);
}

test("iOS 18.0 to 18.5 is told to update before Python is downloaded", async () => {
  for (const userAgent of [
    iPhone("18_0", "Version/18.0"),
    iPhone("18_3_2", "CriOS/135.0"),
    iPhone("18_5", "Version/18.5"),
    "Mozilla/5.0 (iPad; CPU OS 18_4 like Mac OS X)",
    mac("18.5"),
  ]) {
    const { message, cause } = await failureOfStart(userAgent, 5);
    assert.match(message, /Update this device to 18.6/, userAgent);
    assert.equal(cause.mayRetry, false);
  }
});

test("other systems pass", async () => {
  for (const [userAgent, touchPoints] of [
    [iPhone("17_5", "Version/17.5"), 5],
    [iPhone("18_6", "Version/26.0"), 5],
    [mac("18.6"), 5],
    [mac("18.5"), 0],
    ["Mozilla/5.0 (Linux; Android 10; K) Chrome/140.0.0.0 Mobile Safari/537.36", 5],
  ]) {
    assert.match((await failureOfStart(userAgent, touchPoints)).message, /This file is incomplete/, userAgent);
  }
});

test("Safari before 16.4 is too old", async () => {
  assert.match((await failureOfStart(mac("16.3"), 0, {})).message, /too old/);
});
