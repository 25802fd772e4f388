"""The Byzantine generals, and other agreement in rounds."""
