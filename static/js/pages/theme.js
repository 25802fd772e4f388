// The switch between light and dark on every page. This is a classic script, not a module: every
// browser runs it before it draws anything, so the wrong theme never shows. The choice is in
// localStorage, never in a cookie.
{
  const KEY = "parley.theme";
  const THEMES = ["system", "light", "dark"];
  let theme = "system";

  /** Private windows may refuse storage; the choice then lasts as long as the page.
   * @template T @param {(storage: Storage) => T} use */
  const withStorage = (use) => {
    try {
      return use(localStorage);
    } catch {
      return null;
    }
  };

  const apply = () => {
    document.documentElement.dataset.theme = theme;
    const button = document.getElementById("theme");
    if (!button) return;
    const words = `Theme: ${theme === "system" ? "automatic" : theme}`;
    if (button.hasAttribute("aria-label")) button.setAttribute("aria-label", (button.title = words));
    else button.textContent = words;
  };

  const stored = withStorage((storage) => storage.getItem(KEY));
  if (stored && THEMES.includes(stored)) theme = stored;
  apply();
  document.addEventListener("DOMContentLoaded", () => {
    apply();
    document.getElementById("theme")?.addEventListener("click", () => {
      theme = THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length];
      withStorage((storage) => storage.setItem(KEY, theme));
      apply();
    });
  });
}
