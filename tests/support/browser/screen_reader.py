"""What a screen reader would say."""

from playwright.sync_api import Page

# Collects what is added to the live regions that are switched on, as a screen reader would.
LISTEN = """window.heard = [];
const LIVE = "[aria-live], [role=status], [role=alert], [role=log]";
new MutationObserver((changes) => {
    if (document.readyState === "loading") return;
    for (const { target, addedNodes } of changes) {
        const region = target.closest(LIVE);
        const text = [...addedNodes].map((node) => node.textContent).join("").trim();
        if (!text || !region?.checkVisibility() || region.ariaLive === "off") continue;
        heard.push(text);
    }
}).observe(document, { childList: true, subtree: true });"""


def heard(page: Page) -> list[str]:
    """What was announced since the last call."""
    return list(page.evaluate("heard.splice(0)"))
