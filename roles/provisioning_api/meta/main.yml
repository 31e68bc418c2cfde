---
galaxy_info:
  role_name: provisioning_api
  namespace: muster
  author: Muster
  description: Runs Muster's API, Prefect and worker on a control node
  license: MIT
  min_ansible_version: "2.19"
  platforms:
    - name: Debian
      versions:
        - trixie
  galaxy_tags:
    - system
# A task would be too late: Ansible first evaluates the role's variables, which may read root's files.
dependencies: [skip_self]
