"""The error pages: what happened, and what the visitor can do instead."""

from __future__ import annotations

from django.conf import settings
from django.core.exceptions import DisallowedHost
from django.http import HttpRequest, HttpResponse
from django.template.loader import render_to_string

from playground.features.pages.protocol_list import cards
from playground.infrastructure.monitoring.address_advice import SET_ADDRESS, advise_once
from protocols import mistakes


def problem_page(
    status: int, title: str, sentence: str, hint: str = "", *, links: bool = True
) -> HttpResponse:
    """An error page. It needs no request, so it can be shown after any failure. It lists the
    protocols, unless these `links` would fail in the same way.
    """
    context = {"status": status, "title": title, "sentence": sentence, "hint": hint}
    context |= {"links": cards().values()} if links else {"no_links": True}
    return HttpResponse(render_to_string("error.html", context), status=status)


def bad_request(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """400: the request cannot be read, or names a host that is not ours."""
    if not isinstance(exception, DisallowedHost):
        return problem_page(400, "The server cannot read this request", "The request is malformed.")
    advise_once("A request named a host that this server does not accept.", SET_ADDRESS)
    known = (
        f"Its address is {settings.BASE_URL}/."
        if settings.BASE_URL
        else "No public address is set."
    )
    hint = f"Do you run this server? {SET_ADDRESS}"
    return problem_page(400, "This server does not accept this address", known, hint, links=False)


def forbidden(
    request: HttpRequest, exception: Exception | None = None, reason: str = ""
) -> HttpResponse:
    """403: no form here changes anything, so a posted form is not ours."""
    return problem_page(
        403,
        "Not allowed",
        "The server refused this request.",
        "Its pages accept only GET and HEAD requests.",
    )


def not_found(request: HttpRequest, exception: Exception | None = None) -> HttpResponse:
    """404: no such page; below the text it lists the protocols."""
    return problem_page(
        404,
        "There is no such page",
        "The link may be mistyped or incomplete.",
        "You can open these protocols:",
    )


def server_error(request: HttpRequest) -> HttpResponse:
    """500: a bug of ours. If even this page fails, the answer is plain text."""
    try:
        return problem_page(
            500,
            "Something broke on our side",
            "The server has logged the error.",
            "Reload the page, or open one of these protocols:",
        )
    except Exception:
        return HttpResponse("Something broke on our side.", status=500, content_type="text/plain")


def unknown(slug: str) -> HttpResponse:
    """The error page for an unknown protocol, or for one whose file has a mistake, with the list of
    those that can be opened.
    """
    if mistake := mistakes().get(slug):
        hint = "Correct the file and restart the server. You can open these protocols:"
        return problem_page(500, "This protocol has a mistake", mistake.sentence, hint)
    return problem_page(
        404,
        "There is no such protocol",
        f"No protocol is called “{slug[:60]}”.",
        "You can open these protocols:",
    )
