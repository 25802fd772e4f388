"""Modules and sheets joined into one: the same program, or a refusal."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest

from playground.bundle import (
    Unknown,
    bare,
    compact_script,
    compact_sheet,
    join_modules,
    join_sheets,
    script_entries,
    sheet_entries,
)

STATIC = Path(__file__).parents[2] / "static"
NODE = shutil.which("node")
ONE = "export const a = 1;\n"


def joined(**modules: str) -> str:
    return join_modules(lambda name: modules[name], "main")


def joined_folders(entry: str, modules: dict[str, str]) -> str:
    return join_modules(lambda name: modules[name], entry)


def test_what_a_module_offers_is_what_another_takes() -> None:
    text = joined(
        main='import { a, b as c } from "./one.js";\nconsole.log(a(), c);\n',
        one='export function a() {}\nexport const b = 2;\nexport { d } from "./two.js";\n',
        two="const d = 4;\nexport async function e() {}\n",
    )
    two, one, main = (text.index(f"const ${number}=") for number in range(3))
    assert two < text.index("const d = 4;") < one < text.index("function a() {}") < main
    assert "const{a,b:c}=$1;" in text
    assert "return{a,b,d:$0.d};" in text


def test_an_entry_that_comes_later_offers_what_it_did() -> None:
    text = joined(main='import { a } from "./one.js";\nexport const b = a;\n', one=ONE)
    assert text.endswith("export const { b } = $1;\n")
    assert "export" not in joined(main='import { a } from "./one.js";\na();\n', one=ONE)


def test_modules_in_folders_are_found_by_their_whole_path() -> None:
    modules = {
        "pages/stage": (
            'import { draw } from "../map/draw.js";\n'
            'import { draw as row } from "../node-state/draw.js";\ndraw(row);\n'
        ),
        "map/draw": 'import { el } from "../ui/dom.js";\nexport const draw = el;\n',
        "node-state/draw": 'import { grid } from "./grid.js";\nexport const draw = grid;\n',
        "node-state/grid": "export const grid = 1;\n",
        "ui/dom": "export const el = 2;\n",
    }
    text = joined_folders("pages/stage", modules)
    assert text.index("const el = 2;") < text.index("const{el}=$0;")
    assert text.index("const draw = el;") < text.index("const{draw}=$1;")
    assert text.index("const draw = grid;") < text.index("const{draw:row}=$3;")
    assert text.count("const el = 2;") == 1


def test_what_is_loaded_later_is_found_from_the_folder_of_the_entry() -> None:
    modules = {
        "pages/stage": 'import { open } from "../panels/views.js";\nopen();\n',
        "panels/views": (
            'export const open = () => import("../map/map.js");\n'
            'export const near = () => import("./why.js");\n'
            'export const back = () => import("../pages/help.js");\n'
        ),
    }
    text = joined_folders("pages/stage", modules)
    assert 'import("../map/map.js")' in text
    assert 'import("../panels/why.js")' in text
    assert 'import("./help.js")' in text


def test_each_module_stands_there_once() -> None:
    shared = 'import { x } from "./base.js";\nexport const y = x;\n'
    text = joined(
        main='import { y } from "./left.js";\nimport { z } from "./right.js";\n',
        left=shared,
        right=shared.replace("y", "z"),
        base="export const x = 1;\n",
    )
    assert text.count("const x = 1;") == 1


@pytest.mark.parametrize(
    "text",
    [
        'import * as all from "./one.js";\n',
        "export default 1;\n",
        "export let a = 1;\n",
        'import "https://example.org/x.js";\n',
        'import { one } from "../one.js";\n',
        'import { main } from "./main.js";\n',
        "const a = `one\n  two`;\n",
    ],
)
def test_a_form_it_does_not_know_is_refused(text: str) -> None:
    with pytest.raises(Unknown):
        joined(main=text, one="")


def test_comments_go_and_code_stays() -> None:
    text = """/** A type.
 * @param {string} a */
const a = /** @type {any} */ (1); // why
/** @type {any} */ (a).b();
  // alone

const c = "/* not a comment */";
"""
    assert bare(text) == 'const a = (1); // why\n(a).b();\nconst c = "/* not a comment */";\n'


def test_indents_are_not_sent() -> None:
    text = joined(main="function a() {\n  if (b) {\n    c();\n  }\n}\n")
    assert "function a() {\nif (b) {\nc();\n}\n}\n" in text
    assert join_sheets(lambda _: "a {\n  b: c;\n}\n", "page") == "a {\nb: c;\n}\n"


def test_sheets_are_put_in_place_of_their_imports() -> None:
    sheets = {"page": '/* all */\n@import "./base.css";\na { b: c }\n', "base": "d { e: f }\n"}
    assert join_sheets(lambda name: sheets[name], "page") == "d { e: f }\na { b: c }\n"


@pytest.mark.skipif(not NODE, reason="only where there is a Node to read it")
def test_the_whole_stage_joins_into_a_module_that_parses(tmp_path: Path) -> None:
    text = join_modules(lambda name: (STATIC / f"js/{name}.js").read_text("utf-8"), "pages/stage")
    whole = tmp_path / "main.mjs"
    whole.write_text(text, "utf-8")
    assert NODE is not None
    subprocess.run([NODE, "--check", str(whole)], check=True)


@pytest.mark.parametrize("entry", ["stage", "catalogue", "plain"])
def test_every_sheet_of_a_page_is_there(entry: str) -> None:
    text = join_sheets(lambda name: (STATIC / f"css/{name}.css").read_text("utf-8"), entry)
    assert "@import" not in text
    assert "--accent:" in text


def test_entry_points_are_found_from_the_imports() -> None:
    modules = {
        "pages/main": 'import { a } from "../part.js";\n',
        "part": '/** @type {import("./types.js").A} */\nexport const a = import("./late.js");\n',
        "late": "export const b = 1;\n",
        "types": "export {};\n",
    }
    assert script_entries(modules) == {"pages/main", "late"}
    assert sheet_entries({"page": '@import "./base.css";\n', "base": "", "late": ""}) == {
        "page",
        "late",
    }


def test_a_vendored_library_is_imported_once_from_the_entrys_folder():
    modules = {
        "pages/main": 'import { a } from "../x/y/z.js";\nimport { b } from "../../vendor/v.js";\n',
        "x/y/z": 'import { c as d } from "../../../vendor/v.js";\n' + ONE,
    }
    lines = joined_folders("pages/main", modules).splitlines()
    assert [one for one in lines if "vendor" in one] == ['import * as $0 from "../../vendor/v.js";']
    assert {"const{b}=$0;", "const{c:d}=$0;"} < set(lines)


def test_compacting_keeps_comments_closed_and_strings_and_empty_values_whole() -> None:
    assert compact_script("f(a,\nb); // why;\nreturn\nc;\n") == "f(a,b); // why;\nreturn\nc;"
    sheet = 'a :is(b, c) {\n--off: ;\ncontent: ", { "; /* why */\n}\n'
    assert compact_sheet(sheet) == 'a :is(b,c){--off: ;content:", { ";}'
