"""Atomic commitment: two- and three-phase commit."""
