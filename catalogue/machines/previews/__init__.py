"""What operations on machines check before they act."""
