// Lets recordings and Python in the browser answer what a page would ask of the server.
import { useLocalSource } from "../connection/local-source.js";
import { recordedWire } from "./recorded-wire.js";

/** Call it before the page opens a connection.
 * @param {import("./recorded-wire.js").FindRecording} find @param {import("./python.js").Python} [python] */
export function replaceServer(find, python) {
  useLocalSource({
    connect: (path) =>
      path === "lab/" && python ? python.connectLab() : recordedWire(find, python?.connectStage, python?.ready),
    call: python?.call,
    source: python?.source,
  });
}
