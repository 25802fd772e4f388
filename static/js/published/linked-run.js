// The stage and the embed of a published folder are one page for all links. This finds the run of the page's address.
import { recordingKey } from "../standalone/recording.js";
import { joinUntil, splitUntil } from "../text/live-text.js";
import { readPublished, requestEarly, useRecordingsAndPython } from "./published-page.js";

/** @typedef {import("../standalone/python.js").Python} Python */
/** @typedef {(problems: string[]) => void} OnProblems */

/** @param {string} text */
function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The query's pieces without those that other programs add. Python reads all other spellings.
 * @param {string} trackingKey a regular expression */
function queryPieces(trackingKey) {
  const { parameters } = JSON.parse(document.getElementById("description")?.textContent ?? "{}");
  const isParameter = (/** @type {string} */ key) => parameters.some((/** @type {any} */ { name }) => name === key);
  const tracking = new RegExp(`^(?:${trackingKey})$`, "i");
  return location.search
    .slice(1)
    .split("&")
    .filter((piece) => {
      const [key] = piece.split("=");
      return piece !== "" && (isParameter(key) || !tracking.test(key));
    });
}

/** Python whose connections open the nearest valid run in place of the link's.
 * @param {Python} python @param {string} link @param {OnProblems} onProblems @returns {Python} */
function repairing(python, link, onProblems) {
  const spellings = [link, joinUntil(splitUntil(link))];
  let isTold = false;
  async function connectStage() {
    const wire = await python.connectStage(); // first, because it offers to repeat a failed start
    const { scenario, problems } = await python.call("nearest", { scenario: link });
    if (problems.length > 0 && !isTold) onProblems(problems);
    isTold = true;
    const { send } = wire;
    wire.send = (/** @type {string} */ text) => {
      const command = JSON.parse(text);
      if (spellings.includes(command.open?.scenario)) command.open.scenario = scenario;
      send.call(wire, JSON.stringify(command));
    };
    return wire;
  }
  return { ...python, connectStage };
}

/** The stage draws it without waiting for a recording. @param {HTMLElement} main @param {unknown} frame */
function addFirstFrame(main, frame) {
  const data = { id: "forerun", type: "application/json", textContent: JSON.stringify(frame) };
  main.before(Object.assign(document.createElement("script"), data));
}

/** Makes the page as the server would have sent it for this address, and replaces the server.
 * @param {HTMLElement} main has `data-scenario` @param {OnProblems} onProblems told what is wrong with the link
 * @returns {Python} not yet started */
export function useLinkedRun(main, onProblems) {
  const published = readPublished();
  const { scenario: first, recordings, trackingKey, freePlay } = published;
  const query = queryPieces(trackingKey).join("&");
  const typed = query ? `${first.split("/")[0]}/?${query}` : first;
  const recorded = [typed, decoded(typed)].find((text) => Object.hasOwn(recordings, recordingKey(text)));
  const link = recorded ?? typed;
  main.dataset.scenario = link;
  if (link === freePlay?.header.text) addFirstFrame(main, freePlay);
  else if (recorded) requestEarly(recordings[recordingKey(recorded)]);
  return useRecordingsAndPython(published, (python) => repairing(python, link, onProblems));
}
