---
galaxy_info:
  role_name: backup_target
  namespace: muster
  author: Muster
  description: Stores backups over SFTP, for a key that gives no shell
  license: MIT
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - bookworm
        - trixie
  galaxy_tags:
    - system
dependencies: []
