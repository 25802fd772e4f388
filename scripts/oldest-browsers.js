// The oldest browsers that Parley supports, and the newer features that it may use all the same.
// package.json names them, as `browserslist`: the first version of each that has `:has()`, which the layouts need.
import manifest from "../package.json" with { type: "json" };

/** What MDN's data and esbuild call each browser of the list. To esbuild, Samsung Internet is Chrome. */
const NAMES = {
  iOS: { mdn: ["safari_ios"], esbuild: "ios" },
  Safari: { mdn: ["safari"], esbuild: "safari" },
  Chrome: { mdn: ["chrome", "chrome_android"], esbuild: "chrome" },
  Samsung: { mdn: ["samsunginternet_android"] },
  Firefox: { mdn: ["firefox", "firefox_android"], esbuild: "firefox" },
};

export const OLDEST = manifest.browserslist.map((query) => {
  const [name, version] = query.split(" >= ");
  if (!NAMES[name]) throw new Error(`browserslist needs entries such as "iOS >= 15.4", but has "${query}".`);
  return { name, version, ...NAMES[name] };
});

export const ESBUILD_TARGET = {
  target: OLDEST.filter(({ esbuild }) => esbuild).map(({ esbuild, version }) => esbuild + version),
  // By MDN's data all of them have `\p{…}`, although esbuild's table says otherwise.
  supported: { "regexp-unicode-property-escapes": true },
};

/** By script in static/js/: the newer features that it tests for, or does not need. */
export const OPTIONAL_IN_SCRIPTS = {
  "glossary/definition-popover.js": ["showPopover"],
  "glossary/lazy-loading.js": ["movementX", "movementY"],
  "panels/presenting.js": ["requestFullscreen", "exitFullscreen", "fullscreenElement"],
  "ui/clipboard.js": ["ClipboardItem", "write"],
  "ui/empty-sheet.js": ["adoptedStyleSheets", "CSSStyleSheet", "replaceSync"],
  "ui/on-top.js": ["showPopover", "hidePopover"],
  "ui/packing.js": ["CompressionStream", "DecompressionStream", "fromBase64"],
};

/** A rule may use any newer feature if this sheet sets the same property for the same selector. */
export const FALLBACK_SHEET = "css/older-browsers.css";

/** Newer styles that need no fallback. A property stands for all its values. */
export const OPTIONAL_STYLES = [
  // The bundler adds a prefix or a replacement.
  "box-decoration-break",
  "dvh",
  "mask-image",
  "print-color-adjust",
  "text-size-adjust",
  "user-select",
  // For a mouse, a projector, paper, or a setting that these browsers lack.
  ":fullscreen",
  "@media (forced-colors)",
  "@media (scripting)",
  "@page",
  "break-after",
  "cursor",
  "forced-color-adjust",
  "resize",
  // For speed.
  "contain-intrinsic-block-size",
  "content-visibility",
  // Without these, a page looks a little plainer.
  ":selection",
  "align-content: safe",
  "container-type",
  "overflow-clip-margin",
  "overscroll-behavior",
  "overscroll-behavior-y",
  "scrollbar-color",
  "scrollbar-gutter",
  "scrollbar-width",
  "text-align-last",
  "text-wrap",
  // MDN lists it for Chrome, but not for Samsung Internet, which has the same engine.
  "inline-size: fit-content",
  // MDN dates these by flex boxes. Grids have had them for longer.
  "align-content: end",
  "align-content: start",
  "place-content: end",
];
