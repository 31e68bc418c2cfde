"""Dialogues through the whole agent, on a simulated fleet. `bench.understanding` runs them."""
