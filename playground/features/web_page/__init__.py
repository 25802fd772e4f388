"""A run as one HTML file, which needs no server and loads nothing.

Like a published folder, it has the server's templates and scripts. In place of a socket,
static/js/standalone/ answers from recordings, and passes all else to Python in the sandbox.
`<html data-lacks>` says whether a page lacks `server`, `pages` or `python`, and hides the controls
with that `data-needs`.
"""
