---
# What the hourly check runs if there is no leader: members whose certificates have ended trust nobody, and
# `cluster.yaml`, which changes one server after the other, would wait for a leader after the first.
- name: Renew certificates
  hosts: cluster_server:cluster_client
  become: true
  tasks:
    - name: Renew Consul's
      ansible.builtin.include_role:
        name: consul
        tasks_from: certificates.yml

    - name: Renew Nomad's
      ansible.builtin.include_role:
        name: nomad
        tasks_from: certificates.yml
      when: cluster_nomad | default(true) | bool
