"""Reads and writes the code in an editor's link, as static/js/editor/source-link.js does."""

import json
import re
import zlib
from base64 import b64decode, b64encode

UNESCAPED = {"Za": "+", "Zb": "/", "Zc": "Z"}


def source_in(link):
    """`main` and `files`, the arguments of `protocols.use_source`."""
    escaped = re.search(r"[#&]src=1(\w+)", link)[1]
    base64 = re.sub("Z[abc]", lambda found: UNESCAPED[found[0]], escaped)
    return json.loads(zlib.decompress(b64decode(f"{base64}=="), -zlib.MAX_WBITS))


def source_fragment(source):
    """The `#src=…` that `source_in` reads."""
    base64 = b64encode(zlib.compress(json.dumps(source).encode(), wbits=-zlib.MAX_WBITS)).decode()
    escapes = {plain: escaped for escaped, plain in UNESCAPED.items()}
    return "#src=1" + base64.rstrip("=").translate(str.maketrans(escapes))


def scenario_in(link):
    """`raft/?n=3` for `/raft/edit/?n=3#src=…`."""
    return re.sub(r".*/([\w-]+)/edit/", r"\1/", link.partition("#")[0])
