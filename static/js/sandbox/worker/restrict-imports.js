// Python's WebAssembly reaches the browser only through the functions that it imports. Once Python
// has started, all are refused except those for computing, reading files and the standard streams.
// The opaque origin already hides the site and the network. This also keeps Python from taking
// memory outside its limit, as JavaScript objects, files or further workers.

const ALLOWED = new Set([
  // Files and streams
  "fd_close", "fd_fdstat_get", "fd_read", "fd_seek", "fd_write", "_try_fcntl64",
  "__syscall_faccessat", "__syscall_fcntl64", "__syscall_fstat64", "__syscall_getcwd", "__syscall_getdents64",
  "__syscall_ioctl", "__syscall_lstat64", "__syscall_newfstatat", "__syscall_readlinkat", "__syscall_stat64",
  // Clocks and random bytes, which modules of the standard library read when they are imported
  "clock_res_get", "clock_time_get", "emscripten_date_now", "emscripten_get_now", "random_get",
  "_gmtime_js", "_localtime_js", "_mktime_js", "_tzset_js",
  // The interpreter itself, and its garbage collector when it frees objects from the start
  "_Py_CheckEmscriptenSignals_Helper", "_PyEM_TrampolineCall_JS", "can_run_sync_js", "emscripten_get_heap_max",
  "JsvError_Check", "__hiwire_deduplicate_delete", "destroy_proxy", "pyproxy_Check",
]);
const EXITS = new Set(["exit", "proc_exit", "_abort_js", "__assert_fail"]);
/** O_WRONLY, O_RDWR, O_CREAT and O_TRUNC */
const WRITE_FLAGS = 0o1103;

/** Why this call ends the worker, as a reason of limits.js, or "".
 * @param {string} name @param {any[]} args @param {number} memoryMaxMb */
function objection(name, args, memoryMaxMb) {
  if (name === "emscripten_resize_heap") return args[0] >>> 0 > memoryMaxMb * 2 ** 20 ? "memory" : "";
  if (name === "__syscall_openat") return args[2] & WRITE_FLAGS ? "access" : "";
  return EXITS.has(name) ? "crash" : "access";
}

/** Wraps the functions in place: Emscripten also links its table of functions from this object.
 * @param {Record<string, any>} imports @param {() => boolean} started @param {() => number} memoryMaxMb
 * @param {(reason: string) => never} stop */
export function restrictImports(imports, started, memoryMaxMb, stop) {
  for (const [name, original] of Object.entries(imports)) {
    if (typeof original !== "function" || ALLOWED.has(name)) continue;
    const checked = (/** @type {any[]} */ ...args) => {
      const reason = started() && objection(name, args, memoryMaxMb());
      return reason ? stop(reason) : original(...args);
    };
    imports[name] = Object.assign(checked, original); // keeps its signature, `sig`
  }
}
