"""`python manage.py termsjs` generates static/js/terms.js, with which the panels explain terms."""

from __future__ import annotations

import json
from typing import Final

from playground.management.generated_file import GeneratesFile
from protocols.kernel.common.fault_words import FAULT_WORDS
from protocols.story import glossary

HEAD: Final = """/**
 * The terms of the glossary. Generated from protocols/story/glossary.py by
 * `python manage.py termsjs`; do not edit.
 *
 * @typedef {object} Term
 * @property {string} name
 * @property {string} anchor on the glossary's page
 * @property {string} sentence
 * @property {string[]} forms all ways in which texts write it
 * @property {string[]} protocols in whose texts it is explained; none: in all
 */

/** Without the names of the fields, which would be a fifth of this file in every saved web page.
 * @type {[string, string, string, string[], string[]][]} */
const ROWS = [
"""
TAIL: Final = """];

/** @type {Term[]} */
export const TERMS = ROWS.map(
  ([name, anchor, sentence, forms, protocols]) => ({ name, anchor, sentence, forms, protocols }),
);
"""
FAULTS_HEAD: Final = """/** Generated from protocols/kernel/common/fault_words.py by
 * `python manage.py termsjs`; do not edit. */

// biome-ignore format: one row for each kind
export const FAULT_WORDS = {
"""


class Command(GeneratesFile):
    """Keeps the browser's glossary equal to Python's."""

    help = "Generate the page's glossary and its words for faults."
    path = "static/js/terms.js"

    def files(self) -> dict[str, str]:
        """Also the words for faults."""
        text = FAULTS_HEAD
        for kind, row in FAULT_WORDS.items():
            forms = (f"{form}: {json.dumps(it)}" for form, it in row._asdict().items() if it)
            text += f"  {kind}: {{ {', '.join(forms)} }},\n"
        return super().files() | {"static/js/text/fault-words.js": text + "};\n"}

    def text(self) -> str:
        """The whole text of terms.js."""
        lines = (
            json.dumps(
                [term.name, term.anchor, term.sentence, term.written, term.protocols],
                ensure_ascii=False,
            )
            for term in glossary.TERMS
        )
        return HEAD + "".join(f"  {line},\n" for line in lines) + TAIL
