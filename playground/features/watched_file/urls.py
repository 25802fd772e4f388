"""The ordinary addresses, and those with which open pages follow the file."""

from django.urls import path

from playground import urls as ordinary
from playground.features.watched_file import views
from playground.urls import handler400, handler403, handler404, handler500  # noqa: F401

urlpatterns = [
    path("watched-file/state", views.state),
    path("watched-file/nearest", views.nearest),
    path("watched-file/trial", views.trial),
    path("watched-file/source", views.source),
    *ordinary.urlpatterns,
]
