"""`parley publish`: writes Parley as a folder of files that any file server can serve."""
