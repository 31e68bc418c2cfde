"""Tools for the cluster, its jobs and the language models."""
