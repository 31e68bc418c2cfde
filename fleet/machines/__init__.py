"""The PCs: their registry, hardware, readings, installation and SSH logins."""
