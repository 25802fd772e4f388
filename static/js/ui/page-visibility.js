// Whether the page is in a background tab or a minimised window, and when it comes back.
const CLOCK_CHECK_MS = 500;
/** A visible page whose timer is this late has been suspended. */
const SUSPENDED_MS = 4_000;

export const pageHidden = () => document.hidden;

/** Calls `act` when the page may have missed something: it was hidden, offline or suspended. A laptop may wake
 * without any event, so the clock is watched too. Does nothing outside a browser.
 * @param {() => void} act @param {AbortSignal} [signal] ends it */
export function onWake(act, signal) {
  if (typeof window === "undefined") return;
  let checked = Date.now();
  /** @param {boolean} hasWoken */
  function check(hasWoken) {
    checked = Date.now();
    if (hasWoken) act();
  }
  const timer = setInterval(() => check(!pageHidden() && Date.now() - checked > SUSPENDED_MS), CLOCK_CHECK_MS);
  signal?.addEventListener("abort", () => clearInterval(timer));
  document.addEventListener("visibilitychange", () => check(!pageHidden()), { signal });
  window.addEventListener("pageshow", ({ persisted }) => check(persisted), { signal });
  window.addEventListener("online", () => check(true), { signal });
}
