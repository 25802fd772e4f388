// Tells the browsers in which the vendored Pyodide cannot run. Read its changelog again after an update.

/** The oldest browsers in which Pyodide is tested. */
const TOO_OLD = "This browser is too old for it: use Safari 16.4, Chrome 112 or a later version, or iOS 18.6 or later.";
/** Pyodide 314.0.8 no longer avoids WebKit's bug 293113, which these versions have. No test of a feature finds it. */
const BROKEN_IOS = /^18[._][0-5]$/;
const UPDATE_IOS =
  "It does not work on iOS or iPadOS 18.0 to 18.5. Update this device to 18.6 or later, or use another device.";

/** Such as "18_5" or "18.5", and "" for another system. An iPad calls itself a Mac, but has a touch screen, and
 * Safari's version is that of the system. @param {Pick<Navigator, "userAgent" | "maxTouchPoints">} navigator */
function iosVersion({ userAgent, maxTouchPoints }) {
  const isIPad = userAgent.includes("Macintosh") && maxTouchPoints > 1;
  return (isIPad ? /Version\/(\d+\.\d+)/ : /CPU (?:iPhone )?OS (\d+_\d+)/).exec(userAgent)?.[1] ?? "";
}

/** A sentence about Python for the user, or "" if it may start.
 * @param {{navigator: Parameters<typeof iosVersion>[0]}} browser its window */
export function whyUnsupported(browser) {
  if (BROKEN_IOS.test(iosVersion(browser.navigator))) return UPDATE_IOS;
  return "DecompressionStream" in browser ? "" : TOO_OLD; // it came with Safari 16.4
}
