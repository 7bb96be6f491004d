"""Runs a learner's code in plain Python, outside the simulator."""
