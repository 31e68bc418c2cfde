---
# The tag nomad_volumes is enough to change the volumes of a member that this role has configured.
- name: Check the variables
  ansible.builtin.import_tasks: validate.yml
  tags: [nomad_volumes]

- name: Install the program
  ansible.builtin.import_role:
    name: hashicorp
  vars:
    hashicorp_program: nomad
    hashicorp_file: "{{ nomad_file }}"
    hashicorp_file_sha256: "{{ nomad_file_sha256 }}"
    hashicorp_wanted_version: "{{ nomad_version }}"
    hashicorp_version_file: "{{ nomad_secrets }}/nomad.version"
    hashicorp_default_series: "{{ __nomad_tested_series }}"
    hashicorp_supported: [["1.6", "3.0"]]

- name: Prepare bridge networks
  ansible.builtin.include_tasks: bridge.yml
  when: nomad_bridge | bool

- name: Keep the host volumes that jobs may need
  ansible.builtin.import_tasks: kept_volumes.yml
  tags: [nomad_volumes]

- name: Make the host volumes
  ansible.builtin.include_tasks:
    file: volumes.yml
    apply: {tags: [nomad_volumes]}
  tags: [nomad_volumes]
  when: __nomad_placed_volumes | length > 0 or __nomad_kept.unknown | length > 0

- name: Install the proxy of the ingress
  ansible.builtin.include_tasks: ingress.yml
  when: nomad_ingress | bool

- name: Configure it
  ansible.builtin.import_tasks: settings.yml

- name: End its tasks at shutdown
  ansible.builtin.import_tasks: shutdown.yml

# A running client never registers with servers that do not know it.
- name: Request a restart, to register with the servers again
  ansible.builtin.debug:
    msg: Nomad restarts to join the cluster.
  changed_when: true
  when: not nomad_is_formed | bool or 'rejoin' in ansible_run_tags
  notify: Restart nomad
  tags: [nomad_volumes]

- name: Restart what has changed
  ansible.builtin.meta: flush_handlers
  tags: [nomad_volumes]

- name: Start it
  ansible.builtin.import_role:
    name: hashicorp
    tasks_from: start.yml
  tags: [nomad_volumes]
  vars:
    hashicorp_program: nomad
    hashicorp_port: 4646
    hashicorp_is_formed: "{{ nomad_is_formed }}"
    hashicorp_patience: "{{ nomad_patience }}"

# One server at a time, to keep the quorum.
- name: Register again if the new cluster was not ready for it
  ansible.builtin.command:
    argv: [sh, -c, "{{ lookup('ansible.builtin.file', 'register-again.sh') }}"]
    expand_argument_vars: false
  throttle: 1
  register: nomad_registration
  changed_when: "'restarted' in nomad_registration.stdout"
  when: nomad_is_server | bool and not nomad_is_formed | bool

# After the restart: Muster takes this as proof that Nomad offers no other volumes here.
- name: Record the host volumes for their backups
  ansible.builtin.copy:
    content: "{{ __nomad_volume_record | to_nice_json }}\n"
    dest: "{{ __nomad_record_file }}"
    mode: "0600"
  delegate_to: localhost
  become: false
  tags: [nomad_volumes]
  changed_when: false
  when: __nomad_volume_record | length > 0 or __nomad_record_file is file

- name: Repair the chroots of earlier tasks
  ansible.builtin.import_tasks: unlink.yml
  tags: [nomad_chroots]
