import assert from "node:assert/strict";
import { test } from "node:test";

import { codeOfSavedPage, linkOfSavedPage } from "../../../static/js/import/saved-page.js";
import { filledShell, momentOf } from "../../../static/js/share/web-page.js";

const SHELL = "<!--parley:head--><!--parley:picture--><!--parley:run--><!--parley:python-->";
const STATE = {
  scenario: "lock/?seed=1&live=1",
  until: 40,
  count: 3,
  trace: { events: [0, 2, 5, 5, 9].map((at) => ({ at })) },
  whatif: { other: "lock/?seed=2&live=1&until=40" },
  aim: "",
  description: { title: "<!--parley:python-->$&", presets: [] },
  spoilers: false,
  hidesSituation: false,
};

test("a class with a hidden future saves free play only up to the last whole tick", () => {
  const { scenario, count, other } = momentOf(STATE, true);
  assert.deepEqual([scenario, count, other], ["lock/?seed=1&live=1&until=4", 2, null]);
  assert.equal(momentOf(STATE, false).scenario, "lock/?seed=1&live=1&until=40");
});

test("a class saves nothing during a question or a game, even if the future shows", () => {
  assert.equal(momentOf({ ...STATE, spoilers: true, hidesSituation: true }, true), null);
});

test("a protocol's title stays text, and the import reads what was written", async () => {
  const source = { main: "lock.py", files: { "lock.py": "# </script> ü" } };
  const recordings = { [STATE.scenario]: { ends: [{ digest: "0123456789" }] } };
  const contents = { recordings, picture: "", python: "PYTHON", code: { source } };
  const page = await filledShell(SHELL, { ...momentOf(STATE, false), other: null }, contents);
  assert.ok(page.includes("<title>&lt;!--parley:python--&gt;$&amp; · Parley</title>"));
  assert.equal(page.split("PYTHON").length, 2);
  assert.equal(linkOfSavedPage(page), "/lock/?seed=1&live=1&until=40#e=3&b=01234567");
  assert.deepEqual(await codeOfSavedPage(page), { source });
  await assert.rejects(filledShell("<h1>Log in</h1>", momentOf(STATE, false), contents), /another page/);
});
