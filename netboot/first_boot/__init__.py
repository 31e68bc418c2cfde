"""The service that makes a machine call home at its first boot."""
