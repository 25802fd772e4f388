"""The state views of a run as SVG, from the layout that the page also gets."""

from __future__ import annotations

from protocols.kernel.graphics.shapes import Box, Line, Shape, Text
from protocols.kernel.views.layout.parts import Groups
from protocols.pictures.themes import Theme


def painted(groups: Groups, theme: Theme, x: float = 0, y: float = 0) -> list[Shape]:
    """The shapes of a view with its origin at (x, y), in the colours of a theme."""
    shapes: list[Shape] = []
    for group in sorted(groups.values(), key=lambda one: one.cell.broken if one.cell else -1):
        dx, dy = x + group.x, y + group.y
        for shape in group.shapes:
            match one := shape._replace(x=shape.x + dx, y=shape.y + dy):
                case Line():
                    one = one._replace(x2=one.x2 + dx, y2=one.y2 + dy, stroke=theme.of(one.stroke))
                case Box():
                    one = one._replace(fill=theme.of(one.fill), stroke=theme.of(one.stroke))
                case Text():
                    one = one._replace(fill=theme.of(one.fill))
            shapes.append(one)
    return shapes
