"""Turns one client's run into frames, from which a page draws the run and each change of it.

Start with `revisions.py`, which takes a client's commands, and `stream.py`, which makes the frames.
docs/architecture.md defines the terms. The package needs only the standard library, so it also
works without a server: in a notebook, or in Python inside a browser. It does not validate frames
that clients send.

A live run is a prefix of every longer one, and the page asks for each extension. A change of its
past is simulated from the nearest snapshot. The first action in a run that is not live makes it
live; its annotations then differ, so it is sent again from its first event.

After an action, the first frame ends with the action's effect, and the account of earlier ticks is
not sent again. A client that reconnects says how many events it has, with their digest, and gets
only the rest.

A long link gets layouts of state views and short versions only from its playhead on, and the page
asks for earlier ones when it shows them. The situation and the account read every event, because
they depend on the whole past.

>>> from protocols import parse
>>> recording = record(parse("two-phase-commit/?n=3"))
>>> recording["ends"][0]["count"] == len(recording["events"])
True
"""

from protocols.frontends.stage.diff import Claim, Entry, Held, RunDiff
from protocols.frontends.stage.digests import PrefixDigests
from protocols.frontends.stage.kept_links import KeptLinks, live_link
from protocols.frontends.stage.kept_run import KeptRun, run_without_layouts
from protocols.frontends.stage.note_steps import step_json
from protocols.frontends.stage.recording import Recording, record, run_to_record
from protocols.frontends.stage.revisions import Revisions, branch_or_start
from protocols.frontends.stage.rolling_run import have_same_settings
from protocols.frontends.stage.short_past import ShortPast
from protocols.frontends.stage.stream import (
    Frame,
    RunStream,
    StartedRun,
    account_part,
    borrowed_run,
    fault_rows,
    final_report,
    is_tick_whole,
)
from protocols.kernel.common.long_runs import LIVE_EVENTS_MAX
from protocols.kernel.scenario.link_parser import parse_changed
from protocols.run import caption_steps, note_steps
from protocols.story.words.title import title_of_link

__all__ = [
    "LIVE_EVENTS_MAX",
    "Claim",
    "Entry",
    "Frame",
    "Held",
    "KeptLinks",
    "KeptRun",
    "PrefixDigests",
    "Recording",
    "Revisions",
    "RunDiff",
    "RunStream",
    "ShortPast",
    "StartedRun",
    "account_part",
    "borrowed_run",
    "branch_or_start",
    "caption_steps",
    "fault_rows",
    "final_report",
    "have_same_settings",
    "is_tick_whole",
    "live_link",
    "note_steps",
    "parse_changed",
    "record",
    "run_to_record",
    "run_without_layouts",
    "step_json",
    "title_of_link",
]
