"""The limits of rooms and their sockets, each with its unit.

Those that the transport also applies are in `socket_limits.py`.
"""

from __future__ import annotations

from typing import Final

body_max_bytes: Final = 4_096
"""bytes of one change in the log; a room's scenario is no longer than that"""
changes_max: Final = 20_000
"""changes in the log of one room; then it can only be read"""
students_max: Final = 1_000
"""students in one room, besides its hosts and projectors"""
seats_max: Final = 5_000
"""seats ever given out in one room: each tab of a host or projector takes one"""
rooms_max: Final = 5_000
"""rooms there may be at once"""
kept_results_max: Final = 20_000
"""expired rooms whose results are kept; beyond that, the oldest results are deleted"""
teacher_keys_max: Final = 1_000
"""secrets in one request for the list of a teacher's results"""
sockets_max: Final = 1_500
"""sockets in rooms in this process; hosts and projectors have further ones"""
rooms_per_hour: Final = 20
"""rooms that one address may open in an hour: a school has one address"""
wrong_codes_per_minute: Final = 10
"""wrong codes from one browser in a minute; right codes are not limited"""
wrong_codes_per_address: Final = 200
"""wrong codes in a minute from all browsers at one address: a school has one address"""
joins_per_second: Final = 200.0
"""joins a second in this process; further clients are asked to try again later"""
joins_burst: Final = 300.0
"""joins at once in this process"""
join_seconds: Final = 15.0
"""seconds from opening the socket to having joined a room"""
retry_ms: Final = 3_000
"""milliseconds over which the new attempts of clients are spread"""
viewer_per_second: Final = 5.0
"""frames a second that a viewer may send, acknowledgements included"""
viewer_burst: Final = 30.0
"""frames at once from a viewer"""
host_per_second: Final = 30.0
"""frames a second that a host or co-host may send: moving the playhead sends many"""
strikes_per_second: Final = 0.5
"""refusals for too many frames that are forgotten each second"""
room_per_second: Final = 50.0
"""changes a second in one room, through this process"""
extension_ticks_max: Final = 40
"""ticks by which a projector extends a live run at once; times the speed, if that is above 1"""
extension_interval_ms: Final = 2_000
"""milliseconds from the last change of the playhead until a projector may extend a live run"""
window_changes: Final = 64
"""changes sent and not yet acknowledged; no more are sent until some are"""
seen_every: Final = 16
"""changes after which a client must acknowledge"""
run_window_bytes: Final = 262_144
"""bytes of the run sent and not yet acknowledged; a larger frame is sent alone"""
runs_kept_bytes: Final = 64_000_000
"""bytes of events and frames of the runs that rooms show or have shown, kept in this process; in
memory a run takes five times the bytes of its events"""
frames_kept_bytes: Final = 16_000_000
"""bytes of the frames of one run that are kept for other clients"""
runs_kept: Final = 200
"""runs kept in this process"""
stalled_seconds: Final = 7.0
"""seconds that a change may stay unacknowledged before the socket is closed"""
ring_changes: Final = 512
"""latest changes of a room kept in memory, for clients that reconnect"""
behind_max: Final = 256
"""missed changes that are sent one by one; a client that missed more is sent the state"""
poll_seconds: Final = 0.5
"""seconds after which the database is read even without a wake-up"""
flush_seconds: Final = 0.016
"""seconds between two frames of one room at least"""
alive_seconds: Final = 5.0
"""seconds between two checks whether the rooms still exist"""
tries_max: Final = 50
"""attempts to append a change, if other processes are first each time"""
jitter_seconds: Final = 0.010
"""seconds at most before the second attempt"""
jitter_growth_max: Final = 8
"""times that, at most, before a later attempt"""
drain_seconds: Final = 2.0
"""seconds over which the sockets of a stopping server are closed"""
census_seconds: Final = 1.0
"""seconds between two counts of the viewers"""
census_stale_seconds: Final = 12.0
"""seconds after which the count of a process that does not renew it is ignored"""
branches_max: Final = 12
"""scenarios of viewers that a host is told of"""
doing_per_second: Final = 1.0
"""times a second that a viewer may open a scenario of their own"""
doing_burst: Final = 5.0
"""the same at once"""
question_chars: Final = 300
"""characters of a question"""
option_chars: Final = 60
"""characters of an option to choose"""
options_max: Final = 6
"""options of a question"""
reason_chars: Final = 500
"""characters of the sentence that says why the answer is right"""
closing_seconds: Final = 1.0
"""seconds for which votes still count after a host has asked to close their round"""
vote_batch_seconds: Final = 0.1
"""seconds between two writes of a room's votes at least"""
vote_count_seconds: Final = 0.5
"""seconds between two counts of the votes for hosts and projectors"""
polls_max: Final = 200
"""questions asked in one room"""
players_max: Final = 300
"""seats that play a run together"""
move_seconds_max: Final = 600
"""seconds that a player may have for a move"""
game_events_max: Final = 1_500
"""events of a run that a class plays: it is simulated again for every answer"""
clock_seconds: Final = 0.25
"""seconds between two checks whether a player's time is up"""
countdown_seconds_max: Final = 3_600
"""seconds of a countdown"""
lost_seconds: Final = 60
"""seconds for which a viewer counts as lost after saying so"""
lessons_max: Final = 10
"""different lessons opened in one room"""
lesson_max_bytes: Final = 300_000
"""bytes of a lesson as JSON, in which each link is written out"""
step_lists_max: Final = 30
"""different lists of own steps shown in one room"""
own_steps_max_bytes: Final = 300_000
"""bytes of such a list as JSON, with the notes that made it"""
solution_max_chars: Final = 3_500
"""characters of a student's solution: it must fit into a change, to be shown to the class"""
