"""The form with the parameters of a run: the protocol's own, then seed, network and last tick.

Each field is checked alone, so that each wrong one has its own message. Whether the values fit
together is for `protocols.parse` to decide: there is no rule of a protocol here.
"""

from __future__ import annotations

import re
from decimal import Decimal
from typing import Any

from django import forms
from django.core.cache import caches
from django.core.cache.utils import make_template_fragment_key
from django.core.exceptions import ValidationError
from django.template.loader import render_to_string
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString

from protocols import Scenario, errors, get, header
from protocols.search.bug_parameters import Offer

WORLD = ("seed", "net", "loss", "fifo", "live", "until")
NET = re.compile(r"\s*(\d{1,9})\s*(?:-\s*(\d{1,9})\s*)?", re.ASCII)
ON = ("1", "true", "on", "yes")


class Switch(forms.CheckboxInput):
    """A checkbox that also sends "off": browsers send nothing for an unticked one."""

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        """A hidden 0 before the box: of two values the last counts."""
        box = super().render(name, value, {**(attrs or {}), "value": "1"}, renderer)
        return format_html('<input type="hidden" name="{}" value="0">{}', name, box)

    def value_from_datadict(self, data: Any, files: Any, name: str) -> bool:  # noqa: ARG002
        """The last value sent under this name."""
        return str(data.get(name, "0")).lower() in ON


class Told:
    """A field with one error message: its label, what is allowed, and what came."""

    label: Any
    allowed: str

    def clean(self, value: Any) -> Any:
        """The value as the field reads it, or the error message."""
        try:
            return super().clean(value)  # type: ignore[misc]
        except ValidationError, ValueError, ArithmeticError:
            came = str(value)[:40]
            sentence = f"“{self.label}” must be {self.allowed}; got “{came}”."
            raise ValidationError(sentence) from None


class Whole(Told, forms.IntegerField):
    """A whole number within limits."""


class Number(Told, forms.DecimalField):
    """A decimal number within limits."""


class OneOf(Told, forms.ChoiceField):
    """One of the declared choices."""


class Delays(Told, forms.CharField):
    """The least and the greatest delay of a message: `1-3`, or `2` for both."""

    def to_python(self, value: Any) -> str:
        """Read `lo-hi`, with or without spaces."""
        text = str(value or "").strip()
        found = NET.fullmatch(text)
        if text and not found:
            raise ValidationError("")
        lo, hi = found.groups() if found else ("", None)
        if hi is not None and int(hi) < int(lo):
            raise ValidationError("")
        return f"{int(lo)}-{int(hi)}" if hi else lo and str(int(lo))


class TextWithWords(forms.TextInput):
    """A text field that suggests the example and the named states."""

    def __init__(self, example: str, words: list[str]) -> None:
        plain = {"autocomplete": "off", "autocapitalize": "off", "spellcheck": "false"}
        super().__init__({"class": "state-text", "placeholder": example, **plain})
        self.words = words

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        """The field, and the list of its suggestions."""
        words = f"p-{name}_words"
        field = super().render(name, value, {**(attrs or {}), "list": words}, renderer)
        options = format_html_join("", '<option value="{}">', ((one,) for one in self.words))
        return format_html('{}<datalist id="{}">{}</datalist>', field, words, options)


class GivenState(forms.CharField):
    """The name of an initial state, or the state as a text. The protocol reads that text later."""

    def __init__(self, slug: str, parameter: dict[str, Any]) -> None:
        example, words = parameter["example"], parameter["choices"]
        super().__init__(
            required=False,
            label=parameter["label"],
            help_text=f"{parameter['help']} Example: {example}".lstrip(),
            widget=TextWithWords(example, [*words, example]),
        )
        self.nodes: str = parameter["nodes"]
        self.declared = next(one for one in get(slug).parameters if one.name == parameter["name"])

    def clean(self, value: Any) -> str:
        """The text as a link writes it."""
        text = str(value or "").strip()
        try:
            return text and str(self.declared.parse(text))
        except errors.Refused as refused:
            raise ValidationError(str(refused)) from None

    def fixes_nodes(self, text: str) -> bool:
        """Whether the number of nodes follows from this value."""
        return bool(self.nodes and text and self.declared.state_of(text))


class ScenarioForm(forms.Form):
    """The parameters of one run, made from a protocol's description. The interventions are kept."""

    def __init__(self, description: dict[str, Any], changes: list[str], **rest: Any) -> None:
        super().__init__(auto_id="p-%s", **rest)
        self.changes = changes
        self.offer: Offer | None = None
        self.notes: dict[str, str] = {}  # by the name of the field
        self.slug = description["slug"]
        self.names = [parameter["name"] for parameter in description["parameters"]]
        for parameter in description["parameters"]:
            self.fields[parameter["name"]] = _field(self.slug, parameter)
        for name, field in _world().items():
            self.fields.setdefault(name, field)  # a protocol may have a parameter `live`

    def template_context(self) -> dict[str, Any]:
        """For parameter-form.html. In a template, `form.errors` would be the field of a parameter
        with that name.
        """
        parts = {
            "errors": self.non_field_errors,
            "parameters": self._parameter_rows,
            "world": self._world_rows,
        }
        return {"form": self, "form_parts": parts}

    def _parameter_rows(self) -> list[str]:
        """The HTML of the fields for the protocol's own parameters."""
        return [self._row(name) for name in self.names]

    def _world_rows(self) -> list[str]:
        """The HTML of the fields for seed, network and last tick."""
        return [self._row(name) for name in WORLD if name not in self.names]

    def _row(self, name: str) -> str:
        """Widgets are slow to render, and most links leave most fields at the same few values."""

        def render() -> str:
            offer = self.offer if name == "mutation" else None
            context = {"field": self[name], "offer": offer, "note": self.notes.get(name)}
            return render_to_string("_partials/parameter-field.html", context)

        if self.is_bound or self.offer or self.notes:  # shows what was typed, and its errors
            return render()
        key = make_template_fragment_key(name, [self.slug, self.initial.get(name)])
        return str(caches["form_fields"].get_or_set(key, render, timeout=None))

    def query(self) -> str:
        """The query without the interventions; a missing or empty value is the default.

        A number of nodes that follows from a given state is left out, whatever its field says.
        """
        derived = self._derived()
        sent = (name for name in self.fields if name in self.data and name not in derived)
        values = ((name, self.cleaned_data[name]) for name in sent)
        pairs = [f"{name}={_literal(value)}" for name, value in values if value not in ("", None)]
        return "&".join(pairs)

    def _derived(self) -> dict[str, GivenState]:
        """The fields for numbers of nodes that follow from a text, each with the text's field."""
        return {
            field.nodes: field
            for name, field in self.fields.items()
            if isinstance(field, GivenState) and field.fixes_nodes(self.cleaned_data.get(name, ""))
        }

    def notes_for(self, scenario: Scenario) -> dict[str, str]:
        """Says why a number of nodes is not the one that this form has sent."""
        return {
            name: f"This number follows from “{field.label}”. Clear that field to choose another."
            for name, field in self._derived().items()
            if self.cleaned_data.get(name) not in (None, scenario.values[name])
        }

    def refused_field(self, sentence: str) -> str | None:
        """The field of the given state that a refusal is about, if it is about one."""
        name = sentence.partition("=")[0]
        return name if isinstance(self.fields.get(name), GivenState) else None


def form_of(scenario: Scenario, description: dict[str, Any]) -> ScenarioForm:
    """The form that shows this scenario."""
    about = header(scenario)
    network = about["network"]
    initial = {
        "live": scenario.live,
        **about["parameters"],
        "seed": about["seed"],
        "net": f"{network['lo']}-{network['hi']}",
        "loss": network["loss"],
        "fifo": network["fifo"],
        "until": about["until"],
    }
    changes = [change["text"] for change in about["do"]]
    return ScenarioForm(description, changes, initial=initial)


def _literal(value: Any) -> str:
    if isinstance(value, bool):
        return str(int(value))
    return format(value, "f") if isinstance(value, Decimal) else str(value)


def _told(field: Any, allowed: str, **about: Any) -> Any:
    field.allowed = allowed
    for key, value in about.items():
        setattr(field, key, value)
    return field


def _field(slug: str, parameter: dict[str, Any]) -> forms.Field:
    if "example" in parameter:
        return GivenState(slug, parameter)
    lo, hi = parameter.get("lo"), parameter.get("hi")
    common = {"required": False, "label": parameter["label"], "help_text": parameter["help"]}
    match parameter["type"]:
        case "int":
            whole = Whole(min_value=lo, max_value=hi, **common)
            return _told(whole, f"a whole number from {lo} to {hi}")
        case "decimal":
            lowest, highest = Decimal(str(lo)), Decimal(str(hi))
            number = Number(min_value=lowest, max_value=highest, **common)
            return _told(number, f"a number from {lo} to {hi}")
        case "switch":
            return forms.BooleanField(widget=Switch(), **common)
        case _:
            words = [str(choice) for choice in parameter["choices"]]
            labels = parameter.get("labels", {})
            one = OneOf(choices=[(word, labels.get(word, word)) for word in words], **common)
            return _told(one, f"one of {', '.join(words)}")


def _world() -> dict[str, forms.Field]:
    """Only the form of the values is checked here, not how large a seed or a delay may be."""
    whole = "a whole number from 0 up"
    seed = Whole(min_value=0, required=False, label="Seed")
    net = Delays(required=False, label="Delay in ticks", max_length=24)
    loss = Number(min_value=Decimal(0), max_value=Decimal(1), required=False, label="Loss")
    fifo = forms.BooleanField(required=False, label="First in, first out", widget=Switch())
    until = Whole(min_value=1, required=False, label="Stop at tick")
    return {
        "seed": _told(
            seed, whole, help_text="The same seed gives the same random delays and losses."
        ),
        "net": _told(
            net,
            "ticks such as 2 or 1-3",
            help_text="The shortest and the longest time that a message takes, such as 1-3.",
        ),
        "loss": _told(
            loss,
            "a number from 0 to 1",
            help_text="The probability that the network loses a message, from 0 to 1.",
        ),
        "fifo": fifo,
        "live": forms.BooleanField(
            required=False,
            label="Keep running",
            help_text="The run gets longer while you play it, also after it has reached its goal.",
            widget=Switch(),
        ),
        "until": _told(until, "a whole number from 1 up"),
    }
