---
galaxy_info:
  role_name: compose
  namespace: muster
  author: Muster
  description: Lets a member of the cluster run Compose applications
  license: MIT
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - trixie
  galaxy_tags:
    - system
dependencies: []
