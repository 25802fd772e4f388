"""Finds overlapping and cut-off texts in an SVG document, independently of the layout code."""

import re
from math import cos, radians, sin
from xml.etree import ElementTree as ET

from protocols.views.graphics.text_width import text_width

ASCENT_EM, DESCENT_EM = 0.8, 0.24  # of the letters of DejaVu Sans


def elements(document, tag):
    return ET.fromstring(document).findall(f"{{*}}{tag}")


def texts(document):
    return [one.text for one in elements(document, "text")]


def size(document):
    root = ET.fromstring(document)
    return int(root.get("width")), int(root.get("height"))


def numbers(text):
    return [float(one) for one in re.findall(r"-?[\d.]+", text)]


def corners(text):
    x, y, em = (float(text.get(name)) for name in ("x", "y", "font-size"))
    width = text_width(text.text, em, text.get("font-weight") == "bold")
    left = x - width * {"start": 0, "middle": 0.5, "end": 1}[text.get("text-anchor")]
    top, bottom = y - ASCENT_EM * em, y + DESCENT_EM * em
    angle, cx, cy = numbers(text.get("transform", "0 0 0"))
    c, s = cos(radians(angle)), sin(radians(angle))
    box = [(left, top), (left + width, top), (left + width, bottom), (left, bottom)]
    return [(cx + (x - cx) * c - (y - cy) * s, cy + (x - cx) * s + (y - cy) * c) for x, y in box]


def overlap(a, b):
    """The separating axis test for two rectangles."""
    for (x1, y1), (x2, y2) in (a[:2], a[1:3], b[:2], b[1:3]):
        one, other = ([x * (x2 - x1) + y * (y2 - y1) for x, y in box] for box in (a, b))
        if max(one) <= min(other) or max(other) <= min(one):
            return False
    return True


def defects(document, measured=None):
    """`measured`: the four corners of each text, if a browser has measured them."""
    root = ET.fromstring(document)
    width, height = numbers(root.get("viewBox"))[2:]
    labels = root.findall("{*}text")
    boxes = list(zip((one.text for one in labels), measured or map(corners, labels), strict=True))
    lines = [
        ("a line", [(float(one.get(f"x{end}")), float(one.get(f"y{end}"))) for end in "12"])
        for one in root.findall("{*}line")
    ]
    found = [
        f"{name} is cut off"
        for name, points in boxes + lines
        if not all(0 <= x <= width and 0 <= y <= height for x, y in points)
    ]
    found += ["a line goes back in time" for _, (start, end) in lines if end[1] < start[1]]
    rows = sorted((min(y for _, y in b), max(y for _, y in b), name, b) for name, b in boxes)
    for index, (_, bottom, name, box) in enumerate(rows):
        for top, _, other, other_box in rows[index + 1 :]:
            if top >= bottom:
                break
            if overlap(box, other_box):
                found.append(f"{name} overlaps {other}")
    return found
