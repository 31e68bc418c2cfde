"""Errors, files, locks and programs: the part of `fleet/base/` that the updater needs too."""
