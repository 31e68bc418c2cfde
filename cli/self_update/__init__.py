"""The part of an update that needs Muster's own code. The rest is in `standalone/updater/`."""
