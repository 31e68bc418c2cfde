"""The model servers on this computer: their processes, downloads and status."""
