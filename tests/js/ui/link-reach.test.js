import assert from "node:assert/strict";
import { test } from "node:test";
import { linkCopied, reachOf } from "../../../static/js/ui/link-reach.js";

const HOSTS = {
  computer:
    "127.0.0.1:8000 127.8.9.1 127.1 localhost LOCALHOST. parley.localhost 0.0.0.0 [::1]:80 [::] [::ffff:127.0.0.1]",
  network:
    "10.0.0.7 172.16.0.1 172.31.9.9 192.168.1.20:8000 169.254.3.4 100.64.0.1 [fd00::1] [fe80::1] laptop laptop.local",
  anywhere:
    "parley.example 172.32.0.1 100.128.0.1 192.0.2.1 [2001:db8::1] localhost.example 127.0.0.1.example 10.example",
};

for (const [reach, hosts] of Object.entries(HOSTS)) {
  test(`the hosts of links whose reach is "${reach}"`, () => {
    for (const host of hosts.split(" ")) assert.equal(reachOf(`http://${host}/raft/?n=3`), reach, host);
  });
}

test("only a link that not everybody can open is copied with a warning", () => {
  assert.equal(linkCopied("http://localhost:8000/raft/"), "Link copied. It works only on this computer.");
  assert.equal(linkCopied("http://192.168.1.20/raft/"), "Link copied. It works only in this network.");
  assert.equal(linkCopied("https://parley.example/raft/"), "Link copied.");
});
