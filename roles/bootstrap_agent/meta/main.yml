---
galaxy_info:
  role_name: bootstrap_agent
  namespace: muster
  author: Muster
  description: Makes a control node one of its own machines, and its agent and model jobs of its cluster
  license: MIT
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - trixie
  galaxy_tags:
    - system
dependencies: []
