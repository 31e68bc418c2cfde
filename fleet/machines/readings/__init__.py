"""What machines report about their CPU, memory, disks and network. Pure."""
