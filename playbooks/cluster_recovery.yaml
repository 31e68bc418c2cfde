---
# What `muster cluster recover` runs first, on the servers that are left. `cluster.yaml` starts them again.
# `follow-addresses` runs it with `hashicorp_voters`: for each program that needs it, all servers' addresses by name.
- name: Let the servers that are left agree without the others
  hosts: cluster_server
  become: true
  any_errors_fatal: true
  tasks:
    - name: Recover Consul
      ansible.builtin.include_role:
        name: hashicorp
        tasks_from: recover.yml
      vars:
        hashicorp_program: consul
        hashicorp_data: /var/lib/consul
        hashicorp_owner: consul
        hashicorp_port: 8300
      when: hashicorp_voters is not defined or 'consul' in hashicorp_voters

    - name: Recover Nomad
      ansible.builtin.include_role:
        name: hashicorp
        tasks_from: recover.yml
      vars:
        hashicorp_program: nomad
        hashicorp_data: /var/lib/nomad/server
        hashicorp_owner: root
        hashicorp_port: 4647
      when:
        - cluster_nomad | default(true) | bool
        - hashicorp_voters is not defined or 'nomad' in hashicorp_voters
