"""Simulated machines: Debian 13 in systemd-nspawn, each in its own network namespace."""
