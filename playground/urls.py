"""Every address of the server: pages and WebSockets."""

from __future__ import annotations

from typing import Any, cast

from django.urls import path, re_path, register_converter

from playground.features.history import views as history_views
from playground.features.lab.consumer import LabSocket
from playground.features.lessons import views as lesson_views
from playground.features.pages import (
    challenges,
    compare,
    editor,
    embed,
    errors,
    exercises,
    favicon,
    glossary,
    guide,
    source_files,
    stage,
    teach,
    tours,
    typed_address,
    which_protocol,
)
from playground.features.pages.catalogue.view import catalogue
from playground.features.pictures import views as picture_views
from playground.features.rooms import results_views, uploads
from playground.features.rooms import views as room_views
from playground.features.rooms.consumer import RoomSocket
from playground.features.sandbox import views as sandbox_views
from playground.features.short_links import views as short_links
from playground.features.stage_socket.consumer import RunSocket
from playground.features.web_page import views as web_page_views
from playground.infrastructure.database.tables import Tables
from playground.infrastructure.monitoring import health
from playground.infrastructure.monitoring.metrics import metrics
from playground.infrastructure.static_files.static_archive import archived_file
from playground.runs.wire.consumer import refuse
from playground.runs.wire.run_shapes import WIRE_VERSION

register_converter(typed_address.MistypedPath, "mistyped")

urlpatterns = [
    path("", catalogue, name="catalogue"),
    path("healthz", health.healthz, {"wire": WIRE_VERSION}, name="healthz"),
    path("readyz", health.readyz, {"problem": Tables.problem}, name="readyz"),
    path("metrics", metrics, name="metrics"),
    path("favicon.ico", favicon.favicon, name="favicon"),
    path("static/<path:name>", archived_file),
    path("J/<str:code>", room_views.viewer),  # from QR codes
    path("s/", short_links.create, name="create_short_link"),
    re_path(r"^[sS]/(?P<link_id>[^/]+)/?$", short_links.follow, name="short_link"),
    path("<mistyped:address>", typed_address.redirect_to_page, name="mistyped"),
    path("protocols.json", tours.protocol_names, name="protocol_names"),
    path("embed/learn/own/", embed.embedded_lesson),
    path("embed/learn/own/<int:step>", embed.embedded_lesson, name="embedded_lesson"),
    path("embed/learn/<slug:name>/", embed.embedded_tour),
    path("embed/learn/<slug:name>/<int:step>", embed.embedded_tour, name="embedded_tour"),
    path("embed/<slug:slug>/", embed.embed, name="embed"),
    path("source/<path:path>", source_files.source_file, name="source_file"),
    path("sandbox/frame.html", sandbox_views.frame, name="sandbox_frame"),
    path("sandbox/<slug:key>.<slug:digest>.bin", sandbox_views.modules, name="sandbox_modules"),
    path("web-page/<slug:name>.txt", web_page_views.piece, name="web_page_piece"),
    path("write/", guide.guide_page, name="guide"),
    path("write/definitions.json", guide.definitions_file, name="definitions"),
    path("exercises/", exercises.exercises, name="exercises"),
    path("exercises/<slug:name>/", exercises.exercise, name="exercise"),
    path("learn/read", lesson_views.read, name="read_lesson"),
    path("learn/solve", lesson_views.solve, name="solve_task"),
    path("learn/", tours.tours, name="tours"),
    path("learn/own/", tours.own_lesson, name="lesson_editor"),
    path("learn/own/<int:step>", tours.own_lesson, name="own_lesson"),
    path("learn/<slug:name>.md", tours.tour_file, name="tour_file"),
    path("learn/<slug:name>/", tours.tour),
    path("learn/<slug:name>/<int:step>", tours.tour, name="tour"),
    path("room/results/list", results_views.listing),
    path("room/results/table", results_views.table),
    path("room/results/delete", results_views.delete),
    path("room/<str:code>/lesson", uploads.upload_lesson, name="room_lesson"),
    path("room/<str:code>/steps", uploads.upload_steps, name="room_steps"),
    path("challenges/", challenges.challenges, name="challenges"),
    path("glossary/", glossary.glossary_page, name="glossary"),
    path("history/", history_views.history_page, name="history"),
    path("history/check", history_views.check, name="check_history"),
    path("compare/", which_protocol.table_or_own_protocol, name="which_protocol"),
    path("compare/table/", which_protocol.table),
    path("compare/table/<slug:slug>.<int:f>.<slug:column>.txt", which_protocol.picture),
    path("compare/<slug:left>/<slug:right>/", compare.compare, name="compare"),
    path("compare/<slug:left>/<slug:right>/pair/", compare.pair, name="pair"),
    path("privacy/", room_views.privacy, name="privacy"),
    path("teach/", teach.teach, name="teach"),
    path("teach/class/", teach.start_class, name="start_class"),
    path("join/", room_views.join, name="join"),
    path("j/<str:code>", room_views.viewer, name="viewer"),
    path("room/<str:code>/host", room_views.host, name="host"),
    path("room/<str:code>/screen", room_views.screen, name="screen"),
    path("new/", editor.new, name="new"),
    path("<slug:slug>/edit/", editor.edit, name="edit"),
    path("<slug:slug>/", stage.stage, name="stage"),
    path("<slug:slug>/parameters/", stage.parameters, name="parameters"),
    path("<slug:slug>/run.<str:suffix>", picture_views.run_file, name="run_file"),
    path("<slug:slug>/view.svg", picture_views.state_view, name="state_view"),
    path("<slug:slug>/slide.<str:suffix>", picture_views.slide, name="slide"),
    path("<slug:slug>/storyboard.<str:suffix>", picture_views.storyboard, name="storyboard"),
    path("<slug:slug>/preview.png", picture_views.run_preview, name="run_preview"),
    path("<slug:slug>/preview.json", picture_views.preview_texts, name="preview_texts"),
    path("preview.png", picture_views.neutral_preview, name="neutral_preview"),
    path("qr.<str:suffix>", picture_views.qr, name="qr"),
]
sockets = [
    path("ws/room/", RoomSocket.as_asgi()),
    path("ws/lab/", LabSocket.as_asgi()),
    path("ws/", RunSocket.as_asgi()),
    re_path(r"", cast(Any, refuse)),
]

handler400 = errors.bad_request
handler403 = errors.forbidden
handler404 = errors.not_found
handler500 = errors.server_error
