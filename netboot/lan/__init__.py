"""`up --lan`: serve PCs on the local network without nginx."""
