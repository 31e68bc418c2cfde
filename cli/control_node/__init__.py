"""What only a control node needs: its systemd units, and its recovery after a restore."""
