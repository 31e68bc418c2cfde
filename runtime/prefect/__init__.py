"""Prefect's server and worker, as Muster runs them."""
