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
    hashicorp_wanted_version: "{{ consul_version }}"
    hashicorp_version_file: "{{ consul_secrets }}/consul.version"
    # Its documentation was read; it was never run. Not 1.22, whose HTTP timeout equals Muster's blocking queries.
    hashicorp_default_series: "2.0"
    # Members' tokens use node identities, which Consul has from 1.8.1 on.
    hashicorp_supported: [["1.8.1", "3.0"]]

- name: Configure it
  ansible.builtin.import_tasks: settings.yml

# A running client never registers with servers that do not know it.
- name: Request a restart, to register with the servers again
  ansible.builtin.debug:
    msg: Consul restarts to join the cluster.
  changed_when: true
  when: not consul_is_formed | bool or 'rejoin' in ansible_run_tags
  notify: Restart consul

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

- name: Copy the cleanup of stale services
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "{{ item.mode }}"
  loop:
    - {src: prune_catalog.py, dest: /usr/local/sbin/muster-prune-catalog, mode: "0755"}
    - {src: muster-prune-catalog.service, dest: /etc/systemd/system/, mode: "0644"}
  loop_control:
    label: "{{ item.src }}"
  register: consul_prune_files

- name: Run it now, and whenever Consul starts
  ansible.builtin.systemd_service:
    name: muster-prune-catalog.service
    enabled: true
    state: "{{ 'restarted' if consul_prune_files is changed else omit }}"
    daemon_reload: "{{ consul_prune_files is changed }}"
  when: not ansible_check_mode

- name: Resolve the names of services, or stop doing so
  ansible.builtin.include_tasks: "{{ 'dns' if consul_dns | bool and not __consul_keeps_dns else 'dns_off' }}.yml"
