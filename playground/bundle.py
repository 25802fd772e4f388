"""Joins JavaScript modules, and style sheets, into one file for each page.

With `PARLEY_DEBUG=1` a browser loads every module by itself, as it stands. In a deployment that
would be more than a hundred requests, so `collectstatic` joins each entry point with all that it
imports: comments on lines of their own and indents are removed, and each module becomes a function
that is called once, after the modules that it imports. This joins text and does not parse
JavaScript: a form of import or export that it does not know raises `Unknown`.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Iterator, Mapping
from typing import NamedTuple

Read = Callable[[str], str]

BLOCK = re.compile(r"^[ \t]*/\*(?:(?!\*/).)*\*/[ \t]*\n", re.MULTILINE | re.DOTALL)
CAST = re.compile(r"/\*\* @type [^\n]*?\*/ ?")
LINE = re.compile(r"^[ \t]*//.*\n|^[ \t]*\n", re.MULTILINE)
PLACE = r'"(?![./]+vendor/)(\.\.?/[a-z0-9./-]+)\.js"'
IMPORT = re.compile(rf"^import\s*\{{([^}}]*)\}}\s*from\s*{PLACE};\n", re.MULTILINE)
VENDORED = re.compile(r'^import\s*\{([^}]*)\}\s*from\s*"[./]+(vendor/[\w./-]+)";\n', re.MULTILINE)
AGAIN = re.compile(rf"^export\s*\{{([^}}]*)\}}\s*from\s*{PLACE};\n", re.MULTILINE)
LATER = re.compile(rf"\bimport\({PLACE}\)")
EXPORT = re.compile(r"^export ((?:async )?function|const) (\w+)", re.MULTILINE)
EMPTY = re.compile(r"^export \{\};\n", re.MULTILINE)
INDENT = re.compile(r"^[ \t]+", re.MULTILINE)
LEFT = re.compile(r"^(?:import|export)\b.*", re.MULTILINE)
# The space in `--dark: ;` and in `var(--dark, )` is a value.
NEEDLESS_SPACE = re.compile(r"(?<!:);?\s*(})\s*|\s*({)\s*|([;:,])\s++(?![;)])")
SHEET = re.compile(r'^@import "\./([\w-]+)\.css";\n', re.MULTILINE)


class Unknown(ValueError):
    """A form of module that is not joined here."""


class Joined(NamedTuple):
    """A module as it stands in the joined file.

    The variable that holds its exports is a number, `$12`: two folders may have files of one name,
    and a variable made from the whole path would make the file several kilobytes longer. For the
    same reason there are no spaces in the lines that are written here.
    """

    variable: str
    text: str


def script_entries(modules: Mapping[str, str]) -> set[str]:
    """The modules that a browser requests: those loaded by `import()`, and those that only a page
    loads. A script without imports stays as it is, because it may be a classic script.
    """
    texts = {name: bare(text) for name, text in modules.items()}

    def targets(pattern: re.Pattern[str]) -> set[str]:
        found = ((name, one) for name, text in texts.items() for one in pattern.finditer(text))
        return {_resolved(name, one.groups()[-1]) for name, one in found}

    importing = {name for name, text in texts.items() if IMPORT.search(text)}
    return targets(LATER) | (importing - targets(IMPORT) - targets(AGAIN))


def sheet_entries(sheets: Mapping[str, str]) -> set[str]:
    """The style sheets that import others, or that no other imports."""
    imported = {name for text in sheets.values() for name in SHEET.findall(text)}
    return {name for name, text in sheets.items() if SHEET.search(text) or name not in imported}


def join_modules(read: Read, entry: str) -> str:
    """The module `entry` and all it imports as one module.

    Modules are named by their path without ending: `read("ui/dom")` is the text of ui/dom.js. The
    joined module exports what the entry exports. What it loads later, by `import()`, is not joined:
    that is an entry point of its own. Nor is a library in static/vendor/, which stays an import.
    """
    done: dict[str, Joined] = {}
    _visit(read, entry, done, ())
    offered = ", ".join(name for _, name in EXPORT.findall(bare(read(entry))))
    face = f"export const {{ {offered} }} = {done[entry].variable};\n" if offered else ""
    folder = posixpath.dirname(entry) or "."

    def from_entry(found: re.Match[str]) -> str:
        path = posixpath.relpath(found[1].removeprefix("./"), folder)
        return f'import("{path if path.startswith("../") else "./" + path}.js")'

    return _flat(LATER.sub(from_entry, "".join(one.text for one in done.values())) + face)


def compact_script(joined: str) -> str:
    """Without the line breaks that can end neither a statement nor a comment."""
    return re.sub(r"(?m)^(?!.*//)(.*[;{,(\[])\n", r"\1", joined)


def compact_sheet(joined: str) -> str:
    """Without comments, and without the spaces around braces and after separators."""
    parts = re.split(r"""("[^"\n]*"|'[^'\n]*')|/\*.*?\*/""", joined)
    parts[::2] = (re.sub(NEEDLESS_SPACE, r"\1\2\3", one) for one in parts[::2])
    return "".join(filter(None, parts))


def _resolved(module: str, target: str) -> str:
    """The path of what `module` names as `target`: `../ui/dom` in `map/draw` is `ui/dom`."""
    path = posixpath.normpath(posixpath.join(posixpath.dirname(module), target))
    if path.startswith("../"):
        raise Unknown(f"{module}.js: {target}.js is outside of the folder of scripts")
    return path


def _flat(text: str) -> str:
    """Without indents: they belong to nothing but a text that goes on over a line's end."""
    for line in text.splitlines():
        if line.count("`") % 2:
            raise Unknown(f"a text of several lines: {line}")
    return INDENT.sub("", text)


def _visit(read: Read, name: str, done: dict[str, Joined], above: tuple[str, ...]) -> None:
    if name in above:
        raise Unknown(f"modules import each other: {' → '.join([*above, name])}")
    if name in done:
        return
    text = bare(read(name))
    for pattern in (IMPORT, AGAIN):
        for _, target in pattern.findall(text):
            _visit(read, _resolved(name, target), done, (*above, name))
    for _, library in VENDORED.findall(text):
        variable = f"${len(done)}"
        up = "../" * len((*above, name)[0].split("/"))  # from the entry to static/
        done.setdefault(
            library, Joined(variable, f'import * as {variable} from "{up}{library}";\n')
        )
    variable = f"${len(done)}"
    done[name] = Joined(variable, f"const {variable}={_wrapped(name, text, done)}")


def _wrapped(module: str, text: str, done: Mapping[str, Joined]) -> str:
    """The module as one call whose value is what it exports; all that it imports is in `done`.

    The paths of its `import()` are written from the folder of all scripts.
    """
    offered = [name for _, name in EXPORT.findall(text)]
    for names, target in AGAIN.findall(text):
        variable = done[_resolved(module, target)].variable
        offered += [f"{new}:{variable}.{old}" for old, new in _pairs(names)]

    def taken(found: re.Match[str]) -> str:
        names = (old if old == new else f"{old}:{new}" for old, new in _pairs(found[1]))
        target = found[2] if found.re is VENDORED else _resolved(module, found[2])
        return f"const{{{','.join(names)}}}={done[target].variable};\n"

    text = IMPORT.sub(taken, AGAIN.sub("", EMPTY.sub("", text)))
    text = VENDORED.sub(taken, text)
    text = LATER.sub(lambda found: f'import("./{_resolved(module, found[1])}.js")', text)
    text = EXPORT.sub(r"\1 \2", text)
    left = LEFT.search(text)
    if left:
        raise Unknown(f"{module}.js: {left[0]}")
    return f"(()=>{{\n{text}return{{{','.join(offered)}}};\n}})();\n"


def _pairs(names: str) -> Iterator[tuple[str, str]]:
    """`a, b as c`: what each is called there and here."""
    for one in filter(None, (part.strip() for part in names.split(","))):
        old, _, new = one.partition(" as ")
        yield old, new or old


def bare(text: str) -> str:
    """Without comments that stand on lines of their own, casts and empty lines."""
    return LINE.sub("", CAST.sub("", BLOCK.sub("", text)))


def join_sheets(read: Read, entry: str) -> str:
    """The style sheet with its `@import "./x.css";` lines replaced by what they name."""
    text = BLOCK.sub("", read(entry))
    joined = SHEET.sub(lambda found: join_sheets(read, found[1]), text)
    return INDENT.sub("", LINE.sub("", joined))
