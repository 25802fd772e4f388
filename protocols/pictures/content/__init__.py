"""Reads from a run what a picture shows, without coordinates."""
