---
# The public SSH key that may read and write the backups. `muster backup setup` makes this one.
backup_target_key: >-
  {{ lookup('ansible.builtin.file', lookup('ansible.builtin.env', 'MUSTER_HOME') ~ '/keys/backup_ed25519.pub') }}

# The folder that the key is confined to. Only root may write to its parents.
backup_target_folder: /var/lib/muster-backups
