"""The tool `troubleshoot`: why a machine or job is slow, down or failing."""
