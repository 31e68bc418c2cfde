"""What needs the owner: rules give findings, which become conditions and alerts."""
