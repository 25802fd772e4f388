// Tells a browser that it is too old, or gives an older one the styles that it needs. See scripts/oldest-browsers.js.
// The bundler writes it in the syntax of 2015, and also puts it before theme.js, which saves a request.
import "../ui/double-click.js";
import "../ui/failed-imports.js";

{
  const TOO_OLD = "This browser is too old for Parley: update it, or use another device.";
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
  const measureHeight = () => document.documentElement.style.setProperty("--dvh", `${innerHeight / 100}px`);

  const addFallbacks = () => {
    // A saved page has these styles inline.
    const href = script?.dataset.sheet;
    if (href) document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href }));
    if (CSS.supports("top:1dvh")) return;
    addEventListener("resize", measureHeight);
    measureHeight();
  };

  const check = () => {
    // Safari 15.4, Chrome 104 and Firefox 104 are the first with both. They can run the scripts.
    if (!("findLast" in [] && CSS.supports("translate:0"))) sayTooOld();
    else if (!CSS.supports("(color:color-mix(in srgb,red,red)) and (grid-template-rows:subgrid)")) addFallbacks();
  };

  // Before any module runs, but after the page's own style sheet, which must stay the first.
  document.addEventListener("readystatechange", check, { once: true });
}
