"""The limits of the stage's sockets, and those that the transport applies to rooms, with units.

The limits of a run itself (nodes, events, ticks …) are in `protocols.limits`.
"""

from __future__ import annotations

from typing import Final

frame_max_bytes: Final = 32_768
"""bytes of one command, checked before parsing. The largest has the pictures of a link's notes"""
received_max_bytes: Final = 65_536
"""bytes of a WebSocket frame from a client, and of a compressed message once it is inflated"""
id_max_chars: Final = 64
"""characters of a command's id"""
commands_per_second: Final = 20.0
"""commands a second that a socket may keep up"""
commands_burst: Final = 60.0
"""commands at once; holding down the undo key sends some thirty a second"""
strikes_per_second: Final = 1.0
"""refusals for too many commands that are forgotten each second"""
strikes_burst: Final = 200.0
"""refusals for too many commands before the socket is closed"""
bytes_per_second: Final = 1_048_576.0
"""bytes a second of trace that a socket may keep asking for"""
bytes_burst: Final = 67_108_864.0
"""bytes of trace at once: more than an hour of any free play. The server cannot see whether a
client reads, so this also limits what waits for one that does not"""
answers_remembered: Final = 64
"""commands whose answers are kept, for clients that send a command again"""
chunk_events_min: Final = 16
"""events simulated in one turn at least"""
chunk_events_max: Final = 4_096
"""events simulated in one turn at most"""
frame_down_max_bytes: Final = 1_000_000
"""bytes of one frame from the server, under the most that Daphne sends"""
turn_seconds: Final = 0.010
"""seconds that one turn should take; other sockets wait for it"""
switch_seconds: Final = 0.001
"""seconds after which the simulation thread gives Python's interpreter lock to the event loop"""
kept_bytes_max: Final = 50_000_000
"""bytes of events in the runs of all sockets; in memory a run takes five times as much"""
sockets_max: Final = 2_000
"""sockets for runs in this process: all students in its classes may explore"""
host_sockets_max: Final = 200
"""further sockets of each kind for teachers and projectors"""
host_connections: Final = 64
"""connections of the operating system's limit that no visitor's socket may take; at most a
quarter. A teacher's page needs up to eight"""
keep_alive_share: Final = 0.25
"""share of that limit that idle HTTP connections may take"""
pass_seconds: Final = 86_400
"""seconds for which a teacher's pass is valid; each join gives a new one"""
room_host_burst: Final = 120.0
"""frames at once from a room's host or co-host"""
room_strikes_burst: Final = 30.0
"""refusals for too many frames before a room's socket is closed"""
room_seen_chars: Final = 65_536
"""characters of the run after which a page acknowledges at once (static/js/room/socket.js). For so
many that it is sent, a room's client may send one frame beyond its rate"""
room_unread_bytes_max: Final = 786_432
"""bytes that may wait in a room's socket before it is aborted: more than can be unacknowledged by a
client that acknowledges only what it has read"""
room_deflated_kept_bytes: Final = 32_000_000
"""bytes of the rooms' frames whose compressed form is kept. Students who join one after another
are at different places of the same sequence of frames"""
polling_deflated_kept_bytes: Final = 16_000_000
"""the same for long polling"""
polling_connections_max: Final = 6_000
"""long-polling connections in this process, including closed ones whose clients do not know yet.
Each open one also counts as a socket of its kind, and those limits together are lower"""
polling_idle_seconds: Final = 75.0
"""seconds without a request after which such a connection is removed; a hidden page may run its
timers only once a minute"""
polling_wait_max_seconds: Final = 25
"""seconds that a request may wait for frames"""
polling_body_max_bytes: Final = received_max_bytes
"""bytes of one request's body: as much as the server reads of one WebSocket frame"""
polling_answer_bytes: Final = 262_144
"""bytes of frames after which no further frame is added to an answer"""
