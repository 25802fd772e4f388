"""Durable execution, and the other protocols that fill orders."""
