"""Run playbooks in a process of their own, and evaluate their events."""
