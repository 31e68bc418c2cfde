---
# What `muster backup setup` runs on the machine that is to keep Muster's backups.
- name: Keep Muster's backups
  hosts: machines
  become: true
  gather_facts: false
  roles:
    - role: backup_target
