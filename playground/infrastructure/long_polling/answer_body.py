"""Writes an answer as JSON, and as gzip in which each frame is compressed once for all clients."""

from __future__ import annotations

import asyncio
import struct
import zlib
from concurrent.futures import Future
from typing import Final

from msgspec import json

from playground.infrastructure.long_polling.connection import Answer
from playground.infrastructure.transport import socket_limits
from playground.infrastructure.transport.deflation import (
    LAST_BLOCK,
    WORTHWHILE_CHARS,
    DeflationCache,
    deflate,
)

GZIP_HEADER: Final = b"\x1f\x8b\x08\x00\x00\x00\x00\x00\x00\xff"
"""deflate, without a name, a time or a system (RFC 1952)"""
BEFORE_FRAMES: Final = b'{"frames":['
DEFLATED_BEFORE_FRAMES: Final = deflate(BEFORE_FRAMES)
DEFLATED_COMMA: Final = deflate(b",")
DEFLATIONS: Final = DeflationCache(socket_limits.polling_deflated_kept_bytes, json.encode)


def is_worth_compressing(answer: Answer) -> bool:
    """Most answers are empty, or have one short frame."""
    return any(len(frame) >= WORTHWHILE_CHARS for frame in answer.frames)


def plain_body(answer: Answer) -> bytes:
    """`{"frames": […], "closed": CODE or null}`."""
    return BEFORE_FRAMES + b",".join(map(json.encode, answer.frames)) + _after_frames(answer)


async def gzipped_body(answer: Answer) -> bytes:
    """`plain_body` as gzip."""
    frames = DEFLATED_COMMA.join([await _deflated(frame) for frame in answer.frames])
    blocks = DEFLATED_BEFORE_FRAMES + frames + deflate(_after_frames(answer)) + LAST_BLOCK
    plain = plain_body(answer)
    return GZIP_HEADER + blocks + struct.pack("<II", zlib.crc32(plain), len(plain))


def _after_frames(answer: Answer) -> bytes:
    return b'],"closed":%b}' % json.encode(answer.closed)


async def _deflated(frame: str) -> bytes:
    deflation = DEFLATIONS.get(frame)
    if isinstance(deflation, Future):
        return await asyncio.shield(asyncio.wrap_future(deflation))
    return deflation
