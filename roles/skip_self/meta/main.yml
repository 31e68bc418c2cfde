---
galaxy_info:
  role_name: skip_self
  namespace: muster
  author: Muster
  description: Ends the play for the control node that runs it
  license: MIT
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - trixie
  galaxy_tags:
    - system
dependencies: []
