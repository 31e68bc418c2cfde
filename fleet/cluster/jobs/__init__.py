"""Nomad jobs: their templates, variables, plans and states."""
