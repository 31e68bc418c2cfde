"""Alias of `tasks.ansible.results`; Prefect's stored results refer to this path."""

from tasks.ansible.results import PlaybookResult

__all__ = ["PlaybookResult"]
