"""Template tags for a page that loads no file. They replace those with the same names.

None of them reads Django's settings, which the command line and notebooks do not have.
"""

from __future__ import annotations

from django.template import Library, Node, NodeList
from django.template.base import Parser, Token
from django.template.context import Context

register = Library()


def _no_address(*_arguments: object, **_options: object) -> str:
    return ""


for _name in ("static", "bundled", "module_script"):
    register.simple_tag(_no_address, name=_name)


class _Uncached(Node):
    def __init__(self, nodelist: NodeList) -> None:
        self.nodelist = nodelist

    def render(self, context: Context) -> str:
        return self.nodelist.render(context)


@register.tag
def cache(parser: Parser, _token: Token) -> Node:
    """Renders its content every time, so the server's cached fragments stay as they are."""
    content = parser.parse(("endcache",))
    parser.delete_first_token()
    return _Uncached(content)
