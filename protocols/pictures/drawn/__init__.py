"""The exports of a diagram that a user has drawn."""
