---
- name: Make the user
  ansible.builtin.user:
    name: consul
    system: true
    create_home: false
    shell: /usr/sbin/nologin

- name: Make the folders
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: consul
    group: consul
    mode: "0700"
  loop: [/var/lib/consul, /etc/consul.d/muster]

# Before they are written, because systemd may restart Consul at any time. Also if only the program is new.
- name: Let Consul validate the settings
  ansible.builtin.shell:
    cmd: |
      file=$(mktemp --tmpdir=/run --suffix=.json) && trap 'rm "$file"' EXIT
      cat > "$file" && {{ __consul_program }} validate "$file" 2>&1
    stdin: "{{ __consul_settings | combine(__consul_joining) | to_json }}"
  register: consul_validation
  changed_when: false
  failed_when: false
  no_log: true

- name: Check that Consul accepts them
  ansible.builtin.assert:
    that: consul_validation.rc == 0
    fail_msg: >-
      Consul on {{ inventory_hostname }} rejects its settings, so they were not written:
      {{ consul_validation.stdout | default(consul_validation.stderr, true) | truncate(600) }}
    quiet: true
  when: not ansible_check_mode

- name: Write the settings
  ansible.builtin.copy:
    content: "{{ __consul_settings | to_nice_json }}\n"
    dest: /etc/consul.d/muster/settings.json
    owner: consul
    group: consul
    mode: "0600"
  no_log: true
  notify: Restart consul

# Consul prefers this file to the key in its settings, which may be new.
- name: Delete the gossip key of an earlier cluster
  ansible.builtin.file:
    path: /var/lib/consul/serf/local.keyring
    state: absent
  when: not consul_is_formed | bool

- name: Write whom it joins
  ansible.builtin.copy:
    content: "{{ __consul_joining | to_nice_json }}\n"
    dest: /etc/consul.d/muster/joining.json
    owner: consul
    group: consul
    mode: "0600"

# Drop-ins, because a changed unit would restart the agents.
- name: Keep a server from starting after it was replaced or retired
  ansible.builtin.copy:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "{{ item.mode }}"
    directory_mode: "0755"
  loop:
    - {src: check_replaced.py, dest: /usr/local/sbin/muster-check-replaced, mode: "0755"}
    - {src: muster-replaced.conf, dest: /etc/systemd/system/consul.service.d/, mode: "0644"}
    - {src: muster-replaced.conf, dest: /etc/systemd/system/nomad.service.d/, mode: "0644"}
  loop_control:
    label: "{{ item.dest }}"
  when: consul_is_server | bool

- name: Write the unit
  ansible.builtin.template:
    src: consul.service.j2
    dest: /etc/systemd/system/consul.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart consul

# After the unit: if the run is interrupted here, the next one restarts the service early.
- name: Copy the certificates
  ansible.builtin.import_tasks: certificates.yml

- name: Let it leave the servers in order if it becomes a client
  ansible.builtin.include_role:
    name: hashicorp
    tasks_from: demote.yml
  vars:
    hashicorp_program: consul
    hashicorp_data: /var/lib/consul/raft
  when: not consul_is_server | bool
