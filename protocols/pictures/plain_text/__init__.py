"""The exports that are text: a diagram of characters, Mermaid and JSON."""
