"""Ansible's inventory and configuration, and what a playbook would change."""
