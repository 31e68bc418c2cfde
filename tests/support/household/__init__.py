"""One fleet with a moved control node and applications, its events, and what must hold."""
