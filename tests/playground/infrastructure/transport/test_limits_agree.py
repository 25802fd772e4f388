"""nginx, a worker, its views and the manual agree on the size of a request."""

import re

from playground.features.pictures.views import WORDS_MAX_BYTES
from playground.features.rooms.model import room_limits
from playground.features.short_links import views as short_links
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.http_connection import BODY_MAX_BYTES, HEAD_MAX_BYTES
from protocols.exams.history.limits import LOG_MAX_BYTES
from protocols.teaching.lessons.limits import FILE_MAX_BYTES
from tests.support.serving import ROOT


def nginx_bytes(directive: str) -> list[int]:
    """The value of each line with this directive."""
    configuration = (ROOT / "deploy/nginx.conf.template").read_text("utf-8")
    return [int(one) * 1024 for one in re.findall(rf"{directive} (?:\d+ )?(\d+)k;", configuration)]


def test_nginx_has_the_limits_of_a_worker_at_every_address():
    assert nginx_bytes("client_max_body_size") == [BODY_MAX_BYTES]
    assert nginx_bytes("client_body_buffer_size") == [BODY_MAX_BYTES]
    assert nginx_bytes("large_client_header_buffers") == [HEAD_MAX_BYTES]


def test_each_view_is_the_first_to_refuse_a_long_body():
    of_views = (
        FILE_MAX_BYTES,
        LOG_MAX_BYTES,
        WORDS_MAX_BYTES,
        room_limits.own_steps_max_bytes,
        short_links.BODY_MAX_BYTES,
        socket_limits.polling_body_max_bytes,
    )
    assert max(of_views) < BODY_MAX_BYTES


def test_the_manual_states_these_limits():
    manual = (ROOT / "docs/limits.md").read_text("utf-8")
    stated = (
        BODY_MAX_BYTES,
        HEAD_MAX_BYTES,
        WORDS_MAX_BYTES,
        room_limits.own_steps_max_bytes,
        socket_limits.frame_max_bytes,
    )
    assert [one for one in stated if f"{one:,} bytes" not in manual] == []
