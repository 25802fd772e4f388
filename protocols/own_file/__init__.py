"""A protocol in a file of a person's own: creates it, reads it, and stops its endless loops."""
