"""Rules against injected markup and third-party content, for scripts, templates and styles."""

import re
from collections.abc import Iterator

UNSAFE = re.compile(
    r"\b(?:innerHTML|outerHTML|insertAdjacentHTML|eval|setHTMLUnsafe|createContextualFragment)\b"
    r"|document\.write|new Function|setAttribute\(\s*[\"']style[\"']"
)


def hits(name: str, text: str, pattern: re.Pattern[str]) -> Iterator[str]:
    for found in pattern.finditer(text):
        line = text.count("\n", 0, found.start()) + 1
        yield f"{name}:{line} has {found.group().strip()!r}"


def safe_scripts(name: str, text: str) -> list[str]:
    """Text becomes text nodes, never markup or code; no style attributes (the CSP)."""
    return list(hits(name, text, UNSAFE)) if name.startswith("static/js/") else []


MARKUP = re.compile(
    r"\sstyle\s*=|<style\b|\son\w+\s*=|javascript:|hx-on\b|hx-vals=[\"']js:|hx-trigger=[\"'][^\"']*\["
    r"|\|\s*safe\b|autoescape\s+off|<script(?![^>]*[\s-]src=)|<(?:script|link|img|use)[^>]*=\"(?:https?:)?//",
    re.IGNORECASE,
)


def safe_markup(name: str, text: str) -> list[str]:
    """Nothing inline, nothing unescaped, nothing from a third party."""
    if not name.startswith("templates/"):
        return []
    return list(hits(name, re.sub(r"\{#.*?#\}", "", text), MARKUP))


def safe_pages(name: str, text: str) -> list[str]:
    """Django's side of the same: what is escaped stays escaped."""
    if not name.startswith("playground/"):
        return []
    exceptions = {
        "csrf_exempt": (  # Parley sets no cookie; these views check the Origin header
            "playground/features/short_links/views.py",
            "playground/features/lessons/views.py",
            "playground/features/history/views.py",
            "playground/features/pictures/views.py",
            "playground/features/rooms/uploads.py",
            "playground/features/rooms/results_views.py",
        ),
        "mark_safe": ("playground/features/pages/markdown.py",),  # the parser escapes all HTML
    }
    banned = "|".join(word for word, allowed in exceptions.items() if name not in allowed)
    return list(hits(name, text, re.compile(rf"\b(?:{banned})\b")))


SHEET = re.compile(r"@import(?! \"\./[\w-]+\.css\";)|url\(\s*[\"']?(?:https?:)?//")


def own_styles(name: str, text: str) -> list[str]:
    """Sheets import their neighbours, to be joined with them, and nothing from anywhere else."""
    if not name.startswith("static/css/"):
        return []
    return list(hits(name, text, SHEET))


WEB_RULES = (safe_scripts, safe_markup, safe_pages, own_styles)
