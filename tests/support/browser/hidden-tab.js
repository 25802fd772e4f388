// An init script. After `setTabHidden(true)` the page is treated as Chromium treats a hidden tab, which
// Playwright never has: it gets no animation frames, its timers fire once a second, and intervals and
// chains of five timers once a minute. Sockets work as before.
(() => {
  const CHAIN_LENGTH = 5;
  const real = Object.fromEntries(
    ["setTimeout", "setInterval", "clearTimeout", "requestAnimationFrame", "cancelAnimationFrame"].map((name) => [
      name,
      window[name].bind(window),
    ]),
  );
  const dueTimers = new Map();
  const dueFrames = new Map();
  let hidden = false;
  let depth = 0;
  let seconds = 0;

  function fire({ callback, level }) {
    depth = level;
    try {
      callback();
    } finally {
      depth = 0;
    }
  }

  function startTimer(start, callback, ms, level) {
    const timer = { callback, level };
    const id = start(() => (hidden ? dueTimers.set(id, timer) : fire(timer)), ms);
    return id;
  }

  function fireDueTimers(all) {
    for (const [id, timer] of [...dueTimers]) {
      if ((all || timer.level < CHAIN_LENGTH) && dueTimers.delete(id)) fire(timer);
    }
  }

  window.setTimeout = (callback, ms) => startTimer(real.setTimeout, callback, ms, depth + 1);
  window.setInterval = (callback, ms) => startTimer(real.setInterval, callback, ms, CHAIN_LENGTH);
  window.clearTimeout = (id) => {
    dueTimers.delete(id);
    real.clearTimeout(id);
  };
  window.clearInterval = window.clearTimeout;
  window.requestAnimationFrame = (callback) => {
    const id = real.requestAnimationFrame((now) => (hidden ? dueFrames.set(id, callback) : callback(now)));
    return id;
  };
  window.cancelAnimationFrame = (id) => {
    dueFrames.delete(id);
    real.cancelAnimationFrame(id);
  };
  real.setInterval(() => {
    seconds += 1;
    fireDueTimers(seconds % 60 === 0);
  }, 1000);
  Object.defineProperty(document, "hidden", { get: () => hidden });
  Object.defineProperty(document, "visibilityState", { get: () => (hidden ? "hidden" : "visible") });

  window.setTabHidden = (next) => {
    hidden = next;
    document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
    if (hidden) return;
    fireDueTimers(true);
    real.requestAnimationFrame((now) => {
      for (const [id, callback] of [...dueFrames]) if (dueFrames.delete(id)) callback(now);
    });
  };
})();
