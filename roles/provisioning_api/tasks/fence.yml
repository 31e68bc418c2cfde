---
# A rollback removes these files by their names: see standalone/updater/control_node.py.
- name: Install the script that ends Nomad's tasks
  ansible.builtin.copy:
    src: "{{ provisioning_api_source }}/roles/nomad/files/nomad-stop-tasks"
    dest: /usr/local/lib/muster/stop-tasks
    owner: root
    group: root
    mode: "0755"

- name: Install the fence's script and units
  ansible.builtin.template:
    src: "{{ item.src }}.j2"
    dest: "{{ item.dest | default('/etc/systemd/system/muster-' ~ item.src) }}"
    owner: root
    group: root
    mode: "{{ item.mode | default('0644') }}"
  loop:
    - { src: fence.sh, dest: /usr/local/lib/muster/fence, mode: "0755" }
    - { src: fence.service }
    - { src: fence.path }
    - { src: successor.service }

- name: Keep jobs, names and DHCP from starting while fenced
  ansible.builtin.copy:
    src: muster-fence.conf
    dest: "/etc/systemd/system/{{ item }}.d/"
    owner: root
    group: root
    mode: "0644"
    directory_mode: "0755"
  loop: "{{ __provisioning_api_fenced_units }}"

- name: Watch for a successor, now and at every boot
  ansible.builtin.systemd_service:
    name: "muster-{{ item }}"
    enabled: true
    state: "{{ 'started' if item.endswith('.path') else omit }}"
    daemon_reload: true
  loop: [successor.service, fence.service, fence.path]
  when: not ansible_check_mode
