"""Long computations that pages ask for: statistics, searches for counterexamples, shrinking.

Each runs as a process of its own with limits on time and memory, on this machine or on lab workers.

The processes have a low priority. Lab workers take the jobs from Redis, and repeat those of a
worker that died.
"""
