"""The server that many tests share. They all have one address, and together they open more rooms
than one address may. They also close many votes, so that takes less time.

python -m tests.support.shared_server --fd N
"""

from playground import server
from playground.features.rooms.consumer import RoomSocket
from playground.features.rooms.model import room_limits
from playground.infrastructure.security.address_limits import AddressLimits

RoomSocket.join_limits.new_rooms = AddressLimits(room_limits.rooms_max, 1)
room_limits.closing_seconds = 0.1
server.main()
