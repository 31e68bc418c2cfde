"""Give Muster's home to a control node."""
