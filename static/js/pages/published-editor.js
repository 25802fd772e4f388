// Runs before the editor's script in a published folder. Recordings show the library's runs until the editor's own
// Python is ready. What they cannot answer waits for that Python, so the page never starts a second one.
import { useLocalSource } from "../connection/local-source.js";
import { finder, readPublished } from "../published/published-page.js";
import { recordedWire } from "../standalone/recorded-wire.js";

const find = finder(readPublished().recordings);
const waitForEditor = () => new Promise(() => {});
useLocalSource({ connect: () => recordedWire(find, waitForEditor) });
