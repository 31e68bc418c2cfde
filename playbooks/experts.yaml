---
# What `muster model place` runs before it starts the models. The job `nomad/expert.nomad.j2` serves them.
- name: Bring language models to the machines
  hosts: cluster_server:cluster_client
  become: true
  roles:
    - role: expert
