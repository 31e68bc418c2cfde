"""Nomad jobs: their files, variables, secrets, plans and history."""
