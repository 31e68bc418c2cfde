"""The files that PCs boot and install from."""
