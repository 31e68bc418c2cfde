"""The first boot of a PC that the generic stick has installed, before it has Muster's Python."""
