"""Why a receiver ignores repeated requests; several protocols give this reason."""

from typing import Final

ONCE: Final = "Helland 2012: a receiver remembers the requests it has processed and ignores repeats"
