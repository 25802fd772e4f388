"""Chromium without the features that Safari 15.4 or Chrome 105 lacks.

This imitates neither their parsers nor their bugs. scripts/check-browsers.js checks the syntax.
"""

import re

from playwright.sync_api import Page, Route

from tests.support.browser.profiles import Person

NEWER_STYLES = (
    r"color-mix|subgrid|container|text-wrap|content-visibility|overscroll|scrollbar-"
    r"|overflow: ?clip|\ddvh|\dcqh"
)
REMOVE_FEATURES = """(newerStyles) => {
    const newer = [
        [window, "CompressionStream DecompressionStream OffscreenCanvas requestIdleCallback"],
        [window, "navigation scheduler Iterator"],
        [Array.prototype, "toSorted toReversed toSpliced with"],
        [Set.prototype, "union intersection difference isSubsetOf isSupersetOf"],
        [Object, "groupBy"],
        [Map, "groupBy"],
        [Promise, "withResolvers try"],
        [Uint8Array, "fromBase64"],
        [URL, "canParse parse"],
        [AbortSignal, "timeout any"],
        [Document, "parseHTMLUnsafe"],
        [Document.prototype, "adoptedStyleSheets startViewTransition"],
        [CSSStyleSheet.prototype, "replace replaceSync"],
        [Element.prototype, "checkVisibility moveBefore requestFullscreen"],
        [HTMLElement.prototype, "showPopover hidePopover inert"],
        [HTMLFormElement.prototype, "requestSubmit"],
    ];
    for (const [owner, names] of newer) for (const name of names.split(" ")) delete owner[name];
    const { supports } = CSS;
    CSS.supports = (condition) => !condition.match(newerStyles) && supports(condition);
    new MutationObserver(() => document.querySelector("[popover]")?.removeAttribute("popover"))
        .observe(document, { childList: true, subtree: true });
}"""


def with_unknown_styles(sheet: str) -> str:
    return re.sub(NEWER_STYLES, r"\g<0>unknown", sheet)


def _rewrite_sheet(route: Route) -> None:
    response = route.fetch()
    route.fulfill(response=response, body=with_unknown_styles(response.text()))


class PersonWithOldBrowser(Person):
    def new_page(self) -> Page:
        page = super().new_page()
        page.add_init_script(f"({REMOVE_FEATURES})({NEWER_STYLES!r})")
        page.route("**/*.css", _rewrite_sheet)
        return page
