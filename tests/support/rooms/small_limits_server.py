"""The server with small limits for clients that do not read, so that a test of them is short.

python -m tests.support.rooms.small_limits_server --fd N
NARROW_BYTES and NARROW_SECONDS set the limits.
"""

import os

from playground import server
from playground.features.rooms.model import room_limits
from playground.infrastructure.transport import guarded_socket, socket_limits

socket_limits.room_unread_bytes_max = int(os.environ["NARROW_BYTES"])
guarded_socket.STUCK_S = float(os.environ["NARROW_SECONDS"])
room_limits.stalled_seconds = 3_600  # so that only those two limits close a socket
server.main()
