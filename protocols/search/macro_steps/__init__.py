"""The search by macro-steps: each step is as long as the conversation that one event causes."""
