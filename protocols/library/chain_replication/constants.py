"""Chain replication: constants that several of its files use."""

QUERY = "query"
