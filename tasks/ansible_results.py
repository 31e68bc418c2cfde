"""Alias of `tasks.machines.ansible.results`; Prefect's stored results refer to this path."""

from tasks.machines.ansible.results import PlaybookResult

__all__ = ["PlaybookResult"]
