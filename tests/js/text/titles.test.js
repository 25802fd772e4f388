import assert from "node:assert/strict";
import test from "node:test";

import { propertyTitle, timerTitle, violationTitle } from "../../../static/js/text/titles.js";

const description = /** @type {any} */ ({
  properties: [{ name: "one_leader", title: "Election safety" }],
  roles: [{ name: "Server", timer_titles: { election: "election timeout" } }],
});
const nodes = [{ id: "s1", role: "Server" }];

test("a property has the name that its protocol gives it", () => {
  assert.equal(propertyTitle(description, "one_leader"), "Election safety");
  assert.equal(violationTitle(description, "one_leader"), "“Election safety” is broken");
  assert.equal(propertyTitle(null, "one_leader"), "one leader");
});

test("a timer is called as the role of its node calls it", () => {
  assert.equal(timerTitle(description, nodes, "s1.election.2"), "election timeout");
  assert.equal(timerTitle(description, nodes, "s1.next_try"), "next try timer");
  assert.equal(timerTitle(null, [], "s1.election"), "election timer");
});
