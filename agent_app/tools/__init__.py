"""The agent's tools, and the approval gate that checks every call."""
