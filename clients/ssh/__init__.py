"""The SSH client, based on OpenSSH: commands and tunnels."""
