// Pauses a live run that plays without an action of the user, so that a forgotten page does not keep a worker busy.

/** The notice in narration.js names this time. */
export const IDLE_MAX_MS = 300_000;

/** @param {import("../store.js").Store} store
 * @param {{mayPause: () => boolean, pause: () => void, resume: () => void}} player */
export function createIdlePause(store, { mayPause, pause, resume }) {
  /** @type {ReturnType<typeof setInterval> | undefined} */
  let timer;

  function restart() {
    clearInterval(timer);
    // It repeats, because a stage that follows a room may later play on by itself.
    if (store.get().playing) timer = setInterval(pauseIfAllowed, IDLE_MAX_MS);
  }

  function pauseIfAllowed() {
    if (!mayPause()) return;
    pause();
    store.set({ pausedIdle: true });
  }

  function acted() {
    const { pausedIdle, until } = store.get();
    if (pausedIdle && until > 0) resume();
    restart();
  }

  // An extension changes none of these. Seeking pauses, so it changes `playing`.
  store.watch(["playing", "speed"], restart);
  store.watch(["scenario"], acted);
  store.watch(["playing", "scenario", "count"], () => store.set({ pausedIdle: false }));
  return { restart, acted };
}
