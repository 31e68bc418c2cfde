---
galaxy_info:
  role_name: docker
  namespace: muster
  author: Muster
  description: Installs Docker for jobs of the cluster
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
