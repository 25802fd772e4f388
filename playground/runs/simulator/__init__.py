"""Simulates runs on one thread and turns them into frames. Equal scenarios are simulated once.

A worker keeps the runs of the links that were opened last. A visitor reads the kept run, and gets a
branch of it for changes. Runs take turns of about 10 ms, and long loops call `pause`. After 20 ms
the thread does other visitors' turns there, unless their scenarios differ only in interventions and
so may share a run: see `job_queue.py`.
"""
