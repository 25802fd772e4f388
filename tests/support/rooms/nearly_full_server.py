"""The server with room for a few people, so that a test fills it quickly.

python -m tests.support.rooms.nearly_full_server --fd N
"""

from tests.support.forked_site import ForkedSite

CLASS_SOCKETS = 4
RUN_SOCKETS = 1
STUDENTS = 5


class NearlyFullSite(ForkedSite):
    module = __name__


if __name__ == "__main__":
    from playground import server
    from playground.features.rooms.model import room_limits
    from playground.infrastructure.transport import socket_limits

    room_limits.sockets_max, room_limits.students_max = CLASS_SOCKETS, STUDENTS
    socket_limits.sockets_max = RUN_SOCKETS
    server.main()
