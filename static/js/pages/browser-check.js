// Tells a browser that it is too old, or gives an older one the styles that it needs. See scripts/oldest-browsers.js.
// A classic script in the syntax of 2015. The bundle of theme.js begins with it, which saves a request.
{
  const TOO_OLD = "This browser is too old for Parley: update it, or use another device.";
  const root = document.documentElement;
  const script = document.currentScript;

  /** A page with a run would wait for ever, so the sentence replaces it. Other pages can still be read. */
  const sayTooOld = () => {
    const note = document.createElement("p");
    note.textContent = TOO_OLD;
    note.setAttribute("role", "alert");
    note.style.cssText = "grid-column:1/-1;padding:1em;font:20px sans-serif";
    if (document.getElementById("loading")) document.body.textContent = "";
    document.body.insertBefore(note, document.body.firstChild);
  };

  /** The bundler writes each `dvh` with this variable. */
  const measureHeight = () => root.style.setProperty("--dvh", `${innerHeight / 100}px`);

  // Safari 15.4, Chrome 104 and Firefox 104 are the first with both. They can run the scripts.
  if (!("findLast" in Array.prototype && CSS.supports("translate:0"))) {
    document.addEventListener("readystatechange", sayTooOld, { once: true }); // before any module runs
  } else if (!CSS.supports("(color:color-mix(in srgb,red,red)) and (grid-template-rows:subgrid)")) {
    // A saved page has these styles inline.
    const href = script ? script.dataset.sheet : "";
    if (href) document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href }));
    if (!CSS.supports("top:1dvh")) {
      for (const type of ["DOMContentLoaded", "resize"]) addEventListener(type, measureHeight);
      measureHeight();
    }
  }
}
