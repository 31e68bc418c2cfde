"""The copies of addresses that machines hold: read and rewritten over SSH, without Ansible."""
