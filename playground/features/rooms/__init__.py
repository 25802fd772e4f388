"""Rooms: a class that watches one run together, on one worker or on several.

A room is a log of changes in the database. `model/` says what a room is and who may change what,
without any input or output. `storage/` reads and writes the tables. `live/` keeps the rooms that
somebody watches in this process up to date: `hub.py` reads what was appended, `wake_ups.py` tells
the other processes to look, `run_cache.py` simulates the room's run. `session/` is one socket's
part in a room, and `consumer.py` its WebSocket. Every process derives a room's state and run from
the log by itself, so nothing is wrong when a wake-up is late or lost.

No channel layer of Django Channels is used, because a layer may drop a message and has no history
for a client that reconnects.

A question's answer stays outside the log until the reveal. Of a teacher's own steps, the log has
only a key. For a hold, the teacher's page chooses the event at which the run halts, and the latest
events are sent again in full after the hold. For a reveal, the log has only the playhead at which
the run stops, and each page plays to that place by itself. In free play, each extension is a change
in the log. A hidden tab does not play, so a visible projector may extend the run too, at a limited
rate.

Questions and exploring students branch from the class's run. A newcomer gets a short past, and asks
for the rest when it needs it. If a later harm has a cause in the skipped past, its phone shows the
ordinary diagram.
"""
