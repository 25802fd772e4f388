"""The JSON of a protocol and of a run, for pages, pictures and the command line."""
