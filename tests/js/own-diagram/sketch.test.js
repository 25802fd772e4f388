import assert from "node:assert/strict";
import { test } from "node:test";

import { namesOf, scenarioText } from "../../../static/js/own-diagram/scenario-text.js";
import * as edits from "../../../static/js/own-diagram/sketch.js";

const EMPTY = { processes: 3, events: [], messages: [], cut: null, selected: null, options: {} };
const optional = (name) => ({ name, added: true, default: "none" });
const DESCRIPTION = { slug: "diagram", parameters: [{ name: "n" }, optional("cut"), optional("select")] };

/** “a1” is a place, and “a1!” the event there. */
function at(text) {
  const place = { process: "abc".indexOf(text[0]), row: Number.parseFloat(text.slice(1)) };
  return text.endsWith("!") ? { ...place, id: edits.idOf(place) } : place;
}
const message = (from, to) => (sketch) => edits.addMessage(sketch, at(from), at(to));
const local = (place) => (sketch) => edits.addLocalEvent(sketch, at(place));
const select = (place) => (sketch) => ({ ...sketch, selected: edits.idOf(at(place)) });
const drawn = (...changes) => changes.reduce((sketch, change) => edits.arranged(change(sketch)), EMPTY);
const query = (...changes) =>
  scenarioText(drawn(...changes), DESCRIPTION)
    .replace(/^diagram\/\?|&seed=1|do=|request:/g, "")
    .replaceAll("&", " ");

test("messages may cross, and are numbered in the order of their sends", () => {
  assert.equal(
    query(message("a2", "b3"), message("a1", "b5")),
    "n=3 deliver:a~b.Note.2@3 deliver:a~b.Note@5 a:send:to=b@1 a:send:to=b@2",
  );
});

test("an upward arrow keeps its place among the receiver's events, which move down", () => {
  assert.equal(query(local("b3"), message("a5", "b2")), "n=3 deliver:a~b.Note@6 a:send:to=b@5 b:local@7");
});

test("a message into its own past cannot be arranged", () => {
  assert.equal(drawn(message("a2", "b3"), message("b4", "a1")), null);
});

test("a drag from a send makes a multicast, and one from a receipt a new send", () => {
  const first = message("a1", "b2");
  assert.match(query(first, message("a1!", "c2")), /a:send:to=b@1 a:send:to=c@1$/);
  assert.match(query(first, message("a1!", "b4")), /a:send:to=b@1 a:send:to=b@2$/);
  assert.match(query(first, message("b2!", "c5")), /b:send:to=c@3$/);
});

test("local events become the ends of a message", () => {
  assert.equal(query(local("a1"), local("b3"), message("a1!", "b3!")), "n=3 deliver:a~b.Note@3 a:send:to=b@1");
});

test("deleting a receipt keeps only a send that has another message", () => {
  const deleted = [select("b2"), edits.deleteSelected];
  assert.equal(query(message("a1", "b2"), ...deleted), "n=3");
  assert.equal(query(message("a1", "b2"), message("a1!", "c2"), ...deleted), "n=3 deliver:a~c.Note@2 a:send:to=c@1");
});

test("a dropped message keeps its send", () => {
  assert.equal(query(message("a1", "b2"), select("b2"), edits.dropSelected), "n=3 drop:a~b.Note a:send:to=b@1");
  assert.match(query(message("a1", "b2"), select("a1"), edits.dropSelected), / drop:a~b.Note a:send:to=b@1$/);
});

test("the cut and the selection stay with their events", () => {
  const before = [local("a1"), local("a2"), (sketch) => edits.showCut(sketch, true), select("a2")];
  assert.match(query(...before), /cut=1-0-0 select=a2 /);
  assert.match(query(...before, local("a0.6")), /cut=2-0-0 select=a3 /);
  assert.match(
    query(...before, (sketch) => edits.moveSelected(sketch, -1)),
    /cut=2-0-0 select=a1 /,
  );
});

test("removing a process removes its messages and renames the later processes", () => {
  const changes = [message("a1", "b2"), message("b3", "c4"), message("c5", "a6")];
  assert.equal(
    query(...changes, (sketch) => edits.removeProcess(sketch, 1)),
    "n=2 deliver:b~a.Note@6 b:send:to=a@5",
  );
});

const crash = (place) => (sketch) => edits.addCrash(sketch, at(place));

test("names and labels stay with their processes, events and messages", () => {
  const labelled = [
    message("b2", "c3"),
    (sketch) => edits.renameProcess(edits.labelMessage(sketch, "1:2", 2, "pay"), 2, "Bank"),
    (sketch) => edits.labelEvent(sketch, "2:3", "paid"),
  ];
  const names = (...changes) => Object.fromEntries(namesOf(drawn(...labelled, ...changes)));
  assert.deepEqual(names(local("b1")), { c: "Bank", b2c: "pay", c1: "paid" });
  assert.deepEqual(
    names((sketch) => edits.removeProcess(sketch, 0)),
    { b: "Bank", a1b: "pay", b1: "paid" },
  );
  assert.deepEqual(names(select("b2"), edits.deleteSelected), { c: "Bank" });
});

test("a process restarts before its later events, and deleting the crash deletes the restart", () => {
  const crashed = [local("a6"), crash("a2")];
  assert.equal(query(...crashed), "n=3 crash:a@2 recover:a@5 a:local@6");
  assert.equal(query(...crashed, select("a2"), edits.deleteSelected), "n=3 a:local@6");
  assert.equal(edits.misplacedEvent(drawn(...crashed)), undefined);
  assert.equal(edits.misplacedEvent(drawn(...crashed, select("a5"), edits.deleteSelected)).row, 6);
});

test("a message to a process that is down is lost, and can be delivered after the restart", () => {
  const lost = [crash("b1"), (sketch) => edits.addRestart(sketch, at("b5")), message("a2", "b3")];
  assert.equal(query(...lost), "n=3 crash:b@1 drop:a~b.Note recover:b@5 a:send:to=b@2");
  assert.match(query(...lost, select("a2"), edits.deliverSelected), /deliver:a~b.Note@6/);
});
