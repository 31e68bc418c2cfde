---
- name: Check the variables
  ansible.builtin.import_tasks: validate.yml
  tags: [always]

- name: Install the program
  ansible.builtin.import_role:
    name: hashicorp
  vars:
    hashicorp_program: consul
    hashicorp_file: "{{ consul_file }}"
    hashicorp_file_sha256: "{{ consul_file_sha256 }}"
    hashicorp_supported: [["1.8", "3.0"]]

- name: Configure it
  ansible.builtin.import_tasks: settings.yml

- name: Restart what has changed
  ansible.builtin.meta: flush_handlers

- name: Start it
  ansible.builtin.import_role:
    name: hashicorp
    tasks_from: start.yml
  vars:
    hashicorp_program: consul
    hashicorp_port: 8500
    hashicorp_is_formed: "{{ consul_is_formed }}"
    hashicorp_patience: "{{ consul_patience }}"
