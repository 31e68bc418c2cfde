---
# What `muster cluster upgrade` runs before it plans. It installs and restarts nothing.
- name: Find out which versions the members can get
  hosts: cluster_server:cluster_client
  become: true
  tasks:
    - name: Look for Consul
      ansible.builtin.import_role:
        name: hashicorp
        tasks_from: offer.yml
      vars:
        hashicorp_program: consul
        hashicorp_file: "{{ consul_file | default('') }}"
        hashicorp_file_sha256: "{{ consul_file_sha256 | default('') }}"
        hashicorp_wanted_version: "{{ consul_version | default('') }}"
      tags: [consul]

    - name: Look for Nomad
      ansible.builtin.import_role:
        name: hashicorp
        tasks_from: offer.yml
      vars:
        hashicorp_program: nomad
        hashicorp_file: "{{ nomad_file | default('') }}"
        hashicorp_file_sha256: "{{ nomad_file_sha256 | default('') }}"
        hashicorp_wanted_version: "{{ nomad_version | default('') }}"
      when: cluster_nomad | default(true) | bool
      tags: [nomad]
