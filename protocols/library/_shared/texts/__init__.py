"""Parts of sentences."""
