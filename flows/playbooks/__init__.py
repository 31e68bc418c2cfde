"""What a run says about its playbook: progress, recap, changes and failed units."""
