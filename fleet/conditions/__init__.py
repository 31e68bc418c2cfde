"""What needs the owner: rules give findings, and findings with one cause make one condition."""
