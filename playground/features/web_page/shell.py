"""The part of a saved web page that is the same for all protocols and runs.

It is rendered from the templates of the stage and of the embed. It needs no Django settings.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import Any, Final

from django import forms
from django.forms.renderers import BaseRenderer
from django.template import Context, Engine
from django.utils.safestring import SafeString

from playground.features.pages.parameter_form import ScenarioForm
from playground.features.sandbox.frame_page import digest_of, script_sources
from playground.infrastructure.config.folders import folders
from playground.infrastructure.static_files.bundles import bundle_text

TAGS: Final = "playground.features.web_page.shell_tags"
HIDE_PICTURE: Final = 'document.documentElement.dataset.scripted="";'
"""runs before the browser draws anything; see css/saved-page.css"""
REPORT_MISSING_END: Final = """document.addEventListener("DOMContentLoaded", () => {
  if (document.getElementById("saved-end")) return;
  delete document.documentElement.dataset.scripted;
  const note = document.getElementById("saved-problem")
    ?? document.body.appendChild(document.createElement("p"));
  if (!note.id) note.className = "saved-picture";
  note.textContent = "This file is incomplete, so it cannot play the run. Download it again.";
});"""
"""stands before the styles, because a download may break off anywhere"""
NO_PROTOCOL: Final[dict[str, Any]] = {"slug": "", "title": "Parley", "parameters": ()}
"""The page's script fills in the protocol from the saved description."""


@cache
def shell(embed: bool) -> str:
    """The stage, or with `embed` its small form, with inline styles, script and licence.

    It has each of these comments once, in this order, for the caller to replace:
    `parley:head`, `parley:picture`, `parley:run` and `parley:python`.
    """
    name = "embed" if embed else "stage"
    script = _inline_code(f"js/pages/saved-{name}.js")
    first = "js/pages/browser-check.js" if embed else "js/pages/theme.js"
    early = HIDE_PICTURE + REPORT_MISSING_END + _inline_code(first)
    context = {
        "head": _head(bundle_text(f"css/saved-{name}.css"), early, script),
        "script": SafeString(f"<script>{script}</script>"),
        "description": NO_PROTOCOL,
        "sandboxed": True,
        "form_parts": {"world": _world_rows()},
    }
    return _Templates().render(f"web-page/{name}.html", context)


def _head(styles: str, early_script: str, later_script: str) -> SafeString:
    """The policy lets the page load nothing, and run only its own scripts and the sandbox's."""
    own = " ".join(f"'sha256-{digest_of(code)}'" for code in (early_script, later_script))
    policy = (
        "default-src 'none'; base-uri 'none'; form-action 'none'; style-src 'unsafe-inline'; "
        f"img-src data: blob:; font-src data:; script-src {own} {script_sources()}"
    )
    return SafeString(
        f'<meta http-equiv="Content-Security-Policy" content="{policy}">\n'
        '<link rel="icon" href="data:,">\n'  # or a browser would ask the host for one
        f"<script>{early_script}</script>\n<style>{styles}</style>"
    )


def _inline_code(source: str) -> str:
    """`<!--` would change how HTML reads the rest of a script, and could repeat a marker."""
    return bundle_text(source).replace("<!--", r"\x3C!--")


def _world_rows() -> list[str]:
    """The parameter form's fields for seed, network and last tick."""
    templates = _Templates()
    form = ScenarioForm(NO_PROTOCOL, [], renderer=templates, label_suffix="")
    return [templates.render("_partials/parameter-field.html", {"field": one}) for one in form]


class _Templates(BaseRenderer):
    """Renders Parley's templates and those of Django's form fields."""

    def __init__(self) -> None:
        self.engine = Engine(
            dirs=[
                str(folders().files / "templates"),
                str(Path(forms.__file__).parent / "templates"),
            ],
            builtins=[TAGS],
            libraries={"cache": TAGS, "static": TAGS},
        )

    def render(self, template_name: str, context: dict[str, Any], request: Any = None) -> Any:  # noqa: ARG002
        plain = Context(context, use_l10n=False, use_tz=False)
        return SafeString(self.engine.get_template(template_name).render(plain).strip())
