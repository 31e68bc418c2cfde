"""What `up` and the commands print while they work: progress, runs' logs and failures."""
