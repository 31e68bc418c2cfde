---
# `muster self update` runs this on a control node, one tag at a time, with the variables that the
# roles have recorded. The updater is the previous version's, so this file's name and tags must stay.
- name: Update the control node
  hosts: control_nodes
  gather_facts: true
  vars:
    muster_careful: true
  roles:
    - role: provisioning_api
      tags: [provisioning_api]
    - role: pxe_server
      tags: [pxe_server]
