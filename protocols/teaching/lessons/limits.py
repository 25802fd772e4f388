"""The limits of a lesson. Those of a question are the ones of a vote in a room."""

from typing import Final

FILE_MAX_CHARS: Final = 32_000
FILE_MAX_BYTES: Final = 4 * FILE_MAX_CHARS
STEPS_MAX: Final = 50
EVENTS_MAX: Final = 100_000
"""events of all runs of one lesson"""
LINKS_MAX_CHARS: Final = 200_000
"""characters of all links, where a reference counts each time that it is used"""
NESTING_MAX: Final = 40
"""levels of blocks within blocks; a list takes two"""
TABLE_CELLS_MAX: Final = 50_000
"""lines times the columns of the widest one; above it, tables are read as text"""
WARNINGS_MAX: Final = 30
OPTIONS_MAX: Final = 6
TEXT_MAX_CHARS: Final = {"title": 120, "question": 300, "option": 60, "button": 60, "reply": 500}
SEARCH_SECONDS: Final = 10.0
"""seconds to search for the solution of one task"""
