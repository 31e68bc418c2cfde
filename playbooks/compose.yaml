---
- name: Prepare members for their first application
  hosts: cluster_server:cluster_client
  become: true
  roles:
    - docker
    - compose
