"""The network and the disks of the computer that runs Muster."""
