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
from playground.infrastructure.config.folders import folders
from playground.infrastructure.static_files.bundles import bundle_text

TAGS: Final = "playground.features.web_page.shell_tags"
NO_PROTOCOL: Final[dict[str, Any]] = {"slug": "", "title": "Parley", "parameters": ()}
"""The page's script fills in the protocol from the saved description."""


@cache
def shell(embed: bool) -> str:
    """The stage, or with `embed` its small form, with inline styles, script and licence.

    It has each of these comments once, in this order, for the caller to replace:
    `parley:head`, `parley:picture`, `parley:run` and `parley:python`.
    """
    name = "embed" if embed else "stage"
    context = {
        "script": _inline_script(f"js/pages/saved-{name}.js"),
        "theme_script": _inline_script("js/pages/theme.js"),
        "styles": SafeString(bundle_text(f"css/saved-{name}.css")),
        "description": NO_PROTOCOL,
        "sandboxed": True,
        "form_parts": {"world": _world_rows()},
    }
    return _Templates().render(f"web-page/{name}.html", context)


def _inline_script(source: str) -> SafeString:
    """`<!--` would change how HTML reads the rest of a script, and could repeat a marker."""
    code = bundle_text(source).partition("//# sourceMappingURL=")[0]
    return SafeString(code.replace("<!--", r"\x3C!--"))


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
