"""The limits of a process, as this system sets them."""

import sys

if sys.platform == "win32":
    from protocols.operating_system import windows_limits as _system
else:
    from protocols.operating_system import posix_limits as _system

limit_this_process = _system.limit_this_process
ended_at_limit = _system.ended_at_limit
raise_open_files_limit = _system.raise_open_files_limit
