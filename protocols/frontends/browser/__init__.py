"""The Python side of the sandbox in which a browser runs a visitor's protocol."""
