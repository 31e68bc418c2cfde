"""The files that PCs boot and install from, and the choice of their disk."""
