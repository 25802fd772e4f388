"""The limits of rendering in one web process, each with its unit."""

from __future__ import annotations

from typing import Final

quick_seconds: Final = 2.0
"""seconds that a job may take in the quick queue; then it starts again in the slow queue"""
slow_seconds: Final = 15.0
"""seconds that a job may take in the slow queue"""
start_seconds: Final = 60.0
"""seconds that a child process has for its imports; after an installation it must compile them"""
answer_seconds: Final = 25.0
"""seconds that a request waits for its picture; nginx waits for 30"""
warm_up_after_seconds: Final = 10.0
"""seconds from the server's start to the start of a child process that nobody has asked for"""
memory_max_bytes: Final = 768 * 1024 * 1024
"""bytes of address space of a child process"""
nice: Final = 15
"""niceness of a child process: the web server has priority"""
file_max_bytes: Final = 8_000_000
"""bytes of one file before compression"""
cache_max_bytes: Final = 32_000_000
"""bytes of all cached files"""
jobs_max: Final = 160
"""jobs that wait in one queue; the second half is only for addresses that have none waiting"""
jobs_per_address_max: Final = 40
"""jobs of one address that wait in one queue: one for each student of a class"""
repeated_requests_max: Final = 300
"""requests that wait for a job that another request has caused; each holds a thread"""
address_seconds: Final = 90
"""seconds of rendering that one address may use in each queue within the window"""
address_window_seconds: Final = 300
"""seconds in which an address regains all of them"""
refusal_delay_seconds: Final = 1.0
"""seconds that an address beyond its limits waits for the refusal"""
delayed_refusals_max: Final = 200
"""requests that wait for their refusal, each on a thread; further ones are refused at once"""
