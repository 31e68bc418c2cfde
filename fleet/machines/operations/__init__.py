"""Packages, services and power on machines: commands, results and decisions."""
