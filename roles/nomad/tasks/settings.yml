---
# Nomad runs as root, because it confines jobs.
- name: Make the folders
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0700"
  loop: [/var/lib/nomad, /etc/nomad.d/muster]

- name: Make the folder for language models
  ansible.builtin.file:
    path: /srv/muster/experts
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the settings
  ansible.builtin.copy:
    content: "{{ __nomad_settings | to_nice_json }}\n"
    dest: /etc/nomad.d/muster/settings.json
    owner: root
    group: root
    mode: "0600"
  no_log: true
  notify: Restart nomad

- name: Write whom it joins
  ansible.builtin.copy:
    content: "{{ __nomad_joining | to_nice_json }}\n"
    dest: /etc/nomad.d/muster/joining.json
    owner: root
    group: root
    mode: "0600"

- name: Write the unit
  ansible.builtin.template:
    src: nomad.service.j2
    dest: /etc/systemd/system/nomad.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart nomad

# After the unit: if the run is interrupted here, the next one restarts the service early.
- name: Copy the certificates
  ansible.builtin.import_tasks: certificates.yml

- name: Let it leave the servers in order if it becomes a client
  ansible.builtin.include_role:
    name: hashicorp
    tasks_from: demote.yml
  vars:
    hashicorp_program: nomad
    hashicorp_data: /var/lib/nomad/server
  when: not nomad_is_server | bool
