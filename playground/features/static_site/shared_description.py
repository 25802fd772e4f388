"""Moves a protocol's description out of a page: its stage, embed, editor and tours share it.

The file is a script that puts the text back. A browser loads it together with the page's other
scripts, so the first diagram waits for no further round trip.
"""

from __future__ import annotations

import json
import re
from hashlib import sha256
from typing import Final

_FIRST_MODULE: Final = re.compile(r'<link rel="modulepreload"|<script type="module" src')
_DESCRIPTION: Final = re.compile(r'<script id="description" type="application/json">(.+?)</script>')


def with_shared_description(html: str, root: str) -> tuple[str, dict[str, bytes]]:
    """The page, and the file that it now needs by its path. `root` leads to the folder's root."""
    found = _DESCRIPTION.search(html)
    if not found:
        return html, {}
    code = f'document.getElementById("description").textContent={json.dumps(found[1])};'.encode()
    path = f"static/descriptions/{sha256(code).hexdigest()[:12]}.js"
    emptied = html[: found.start(1)] + html[found.end(1) :]
    script = f'<script type="module" src="{root}{path}"></script>'
    return with_first_script(emptied, script), {path: code}


def with_first_script(html: str, tags: str) -> str:
    """Modules run in the order of their tags."""
    return _FIRST_MODULE.sub(lambda found: tags + found[0], html, count=1)
