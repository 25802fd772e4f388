// Starts Pyodide in a worker without network, from the files that the page has downloaded.

/**
 * @typedef {object} Start
 * @property {Record<string, Blob>} files by the keys of the manifest's addresses
 * @property {WebAssembly.Module} module
 * @property {Blob} [snapshot] Python's memory after `preload`
 * @property {string} main a protocol of the library that the snapshot shall contain, or ""
 */

export const ROOT = "/parley";
/** scripts/compile-in-pyodide.js starts Python with these too. */
export const PYODIDE_OPTIONS = {
  packageBaseUrl: "https://sandbox.invalid/",
  lockFileContents: { info: { abi_version: "2026_0" }, packages: {} },
  jsglobals: Object.create(null),
  env: { PYTHONPATH: ROOT, PYTHONDONTWRITEBYTECODE: "1" },
};
const NEWLINE = 0x0a;
const WASM_PAGE_BYTES = 65_536;
/** Modules stay for good, so the collector would visit them in vain. Its value says whether `main` was added.
 * @param {string} main */
const preload = (main) => `import gc
gc.disable()
import protocols.frontends.browser.requests, protocols.frontends.browser.stage_commands
is_added = ${main ? `protocols.loader.prepare_source("${main}")` : "False"}
gc.freeze()
gc.enable()
is_added`;

/** The cause of an error is `{forbidden}`: a TypeError says that the browser refused to load the module.
 * @param {Blob} file */
async function importFile(file) {
  const address = URL.createObjectURL(new Blob([await file.arrayBuffer()], { type: "text/javascript" }));
  return import(address).catch((error) => {
    throw new Error(error.message, { cause: { forbidden: error instanceof TypeError } });
  });
}

/** Returns Pyodide, and a new snapshot if none was given or that one lacks `main`.
 * @param {Start} start @param {(imports: any) => void} adapt may change what the WebAssembly imports
 * @returns {Promise<{pyodide: any, snapshot?: Blob}>} */
export async function startPython({ files, module, snapshot, main }, adapt) {
  // Pyodide refuses classic workers, which it recognises by importScripts; an opaque origin cannot
  // start a module worker. The only download whose content it reads is the standard library.
  Object.assign(globalThis, { importScripts: undefined, "fetch": async () => new Response(files.library) });
  WebAssembly.instantiateStreaming = async (_, imports) => {
    adapt(imports);
    const instance = await WebAssembly.instantiate(module, imports);
    if (snapshot) makeRoom(/** @type {WebAssembly.Memory} */ (instance.exports.memory), snapshot);
    return { module, instance };
  };
  const [loader, runtime, archive, sources, memory] = await Promise.all([
    importFile(files.loader), importFile(files.runtime),
    files.archive.arrayBuffer(), files.sources?.arrayBuffer(), snapshot?.arrayBuffer(),
  ]);
  const pyodide = await loader.loadPyodide({
    ...PYODIDE_OPTIONS,
    indexURL: "https://sandbox.invalid/",
    createPyodideModule: runtime.default,
    fsInit(/** @type {any} */ disk) {
      unpack(new Uint8Array(archive), disk);
      if (sources) unpack(new Uint8Array(sources), disk); // a saved page has them only for own code
    },
    _loadSnapshot: memory,
    _makeSnapshot: true,
  });
  const isAdded = pyodide.runPython(preload(main));
  if (memory && !isAdded) return { pyodide };
  return { pyodide, snapshot: new Blob([pyodide.makeMemorySnapshot()]) };
}

/** Pyodide fails on a snapshot of a memory that had grown. A snapshot's header is smaller than a page.
 * @param {WebAssembly.Memory} memory @param {Blob} snapshot */
function makeRoom(memory, snapshot) {
  memory.grow(Math.max(Math.floor((snapshot.size - memory.buffer.byteLength) / WASM_PAGE_BYTES), 0));
}

/** A snapshot contains no files, so every start writes them. playground/features/sandbox/archive.py packs them.
 * @param {Uint8Array} archive @param {any} disk Emscripten's file system */
function unpack(archive, disk) {
  const made = new Set();
  let at = archive.indexOf(NEWLINE) + 1;
  for (const [name, size] of JSON.parse(new TextDecoder().decode(archive.subarray(0, at)))) {
    const path = `${ROOT}/protocols/${name}`;
    const folder = path.slice(0, path.lastIndexOf("/"));
    if (!made.has(folder)) disk.mkdirTree(folder); // slow: it catches an exception for each existing parent
    made.add(folder);
    disk.writeFile(path, archive.subarray(at, at + size), { canOwn: true });
    at += size;
  }
}
