import assert from "node:assert/strict";
import { test } from "node:test";

import { blankView } from "../../../static/js/diagram/layout/view.js";
import { actionView, messageControl, crashControl } from "../../../static/js/diagram/controls/quick-actions.js";
import { load } from "../runs.js";

test("only the faults that the viewer may add have a control", () => {
  const view = { ...blankView(), ...load("bully") };
  const { name } = view.story.messages[0];
  const changes = (faults) => {
    const now = actionView({ ...view, faults });
    return [crashControl("1", now), messageControl(name, now)].map((action) => action?.change({}).add);
  };
  assert.deepEqual(changes(null), ["crash:1@0", `drop:${name}`]);
  assert.deepEqual(changes(["drop"]), [undefined, `drop:${name}`]);
  assert.deepEqual(changes(["crash"]), ["crash:1@0", undefined]);
  assert.equal(actionView({ ...view, controls: false }), null);
});
