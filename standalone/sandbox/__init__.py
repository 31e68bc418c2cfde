"""What runs inside the agent's sandbox."""
