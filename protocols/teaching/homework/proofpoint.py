"""Restores the links that the mail filter Proofpoint URL Defense has rewritten."""

from __future__ import annotations

import re
from base64 import urlsafe_b64decode
from itertools import islice
from string import ascii_lowercase, ascii_uppercase, digits
from typing import Final
from urllib.parse import unquote

HOST: Final = r"https?://urldefense\.[a-z.]{2,30}/"
VERSION_1: Final = re.compile(HOST + r'v1/url\?u=([^\s&<>"]+)[^\s<>"]*')
VERSION_2: Final = re.compile(
    HOST + r'v2/url\?u=([\w.-]+(?:\r?\n[> ]*[\w.-]+)*(?=&)|[\w.-]+)[^\s<>"]*'
)
"""`-` stands for `%`, and `_` for `/`. A mail program may have wrapped the line."""
VERSION_3: Final = re.compile(HOST + r'v3/__(\S{1,20000}?)__;([A-Za-z0-9_-]*)[^\s<>"]*')
"""Stars stand for some characters, which follow the link in Base64."""
STARS: Final = re.compile(r"\*(?:\*([A-Za-z0-9_-]))?")
"""`*` stands for one character, `**A` for two, `**B` for three"""
LENGTHS: Final = f"{ascii_uppercase}{ascii_lowercase}{digits}-_"


def without_proofpoint(text: str) -> str:
    """The text with the original links, each between spaces."""
    text = VERSION_1.sub(lambda one: f" {unquote(one[1])} ", text)
    return VERSION_3.sub(_of_version_3, VERSION_2.sub(_of_version_2, text))


def _of_version_2(found: re.Match[str]) -> str:
    encoded = re.sub(r"[\s>]", "", found[1]).replace("-", "%").replace("_", "/")
    return f" {unquote(encoded)} "


def _of_version_3(found: re.Match[str]) -> str:
    try:
        characters = iter(urlsafe_b64decode(f"{found[2]}==").decode())
    except ValueError:  # it is cut off
        characters = iter("")

    def replaced(stars: re.Match[str]) -> str:
        length = LENGTHS.index(stars[1]) + 2 if stars[1] else 1
        return "".join(islice(characters, length)) or stars[0]

    return f" {STARS.sub(replaced, found[1])} "
