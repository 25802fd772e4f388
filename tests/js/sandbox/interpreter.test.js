import assert from "node:assert/strict";
import { test } from "node:test";
import { createInterpreter } from "../../../static/js/sandbox/interpreter.js";

const SHAPES = { "load result": { type: "null" }, output: { type: "string", maxLength: 1_000_000 } };
const ALIVE = "alive";
const DONE = '{"result": null}';

/** A worker that has been asked to load a source. `pass` lets seconds go by, each with the message, if one is given. */
async function loading({ mock }) {
  mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  const ports = [];
  const output = [];
  const launch = async () => ({ port: ports[ports.push({ postMessage() {} }) - 1], shapes: SHAPES });
  const call = createInterpreter(launch, { isLimited: false }, (text) => output.push(text));
  async function load() {
    const answer = call("load", { main: "a.py", files: {} }).catch((error) => error);
    await new Promise(setImmediate);
    return { answer };
  }
  const send = (data) => ports.at(-1).onmessage?.({ data });
  function pass(seconds, message) {
    for (let second = 0; second < seconds; second += 1) {
      mock.timers.tick(1000);
      if (message) send(message);
    }
  }
  return { ...(await load()), load, send, pass, ports, output };
}

test("a worker that needs two minutes to load a source is not stopped", async (context) => {
  const { answer, send, pass } = await loading(context);
  pass(120, ALIVE);
  send(DONE);
  assert.equal(await answer, null);
});

for (const [name, seconds, message, sentence] of [
  ["is silent", 11, undefined, /did not answer for 10 seconds/],
  ["never finishes", 181, ALIVE, /more than 3 minutes. This device may be busy/],
]) {
  test(`a worker that ${name} is stopped, and another one tries again`, async (context) => {
    const { answer, load, send, pass, ports } = await loading(context);
    pass(seconds, message);
    const error = await answer;
    assert.match(error.message, sentence);
    assert.equal(error.cause.mayRetry, true);
    const again = await load();
    send(DONE);
    assert.deepEqual([await again.answer, ports.length], [null, 2]);
  });
}

test("a worker stays if it says that it is alive after its reply, but not if it sends anything else", async (context) => {
  const { answer, load, send, ports } = await loading(context);
  send(DONE);
  await answer;
  for (const [late, workers] of [
    [ALIVE, 1],
    [DONE, 2],
  ]) {
    send(late);
    const next = await load();
    send(DONE);
    assert.deepEqual([await next.answer, ports.length], [null, workers]);
  }
});

test("too much output is left out, and the code goes on", async (context) => {
  const { answer, send, output } = await loading(context);
  for (const letter of "abc") send(JSON.stringify({ output: letter.repeat(60_000) }));
  send(DONE);
  assert.equal(await answer, null);
  assert.match(
    output.join(""),
    /^a{60000}b{40000}\n\[The code printed more than 100,000 characters. The rest is left out.\]\n$/,
  );
});
