---
- name: Install Docker from Debian
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    # Debian 13 has the command in a package of its own. Debian's kernels enable AppArmor, and Docker needs the
    # package to confine containers with it.
    common_install: >-
      {{ ['apparmor', 'ca-certificates', 'docker.io']
         + ([] if ansible_facts.distribution_major_version == '12' else ['docker-cli']) }}

# Without `hosts` it listens on its local socket alone, which only root can use.
- name: Write its settings
  ansible.builtin.copy:
    content: "{{ __docker_settings | to_nice_json }}\n"
    dest: /etc/docker/daemon.json
    owner: root
    group: root
    mode: "0644"
  vars:
    __docker_settings:
      log-driver: local
      log-opts: {max-file: "{{ docker_log_files | string }}", max-size: "{{ docker_log_size }}"}
      # Containers keep running while Docker is updated.
      live-restore: true
  notify: Restart docker

- name: Restart it if its settings have changed
  ansible.builtin.meta: flush_handlers

- name: Start it, now and at every boot
  ansible.builtin.systemd_service:
    name: docker.service
    enabled: true
    state: started
  when: not ansible_check_mode

- name: Ask it how it runs
  ansible.builtin.command:
    argv: [docker, info, --format, "{% raw %}{{.LoggingDriver}} {{.LiveRestoreEnabled}}{% endraw %}"]
  register: docker_info
  changed_when: false
  when: not ansible_check_mode

- name: Check that it does what its settings say
  ansible.builtin.assert:
    that: docker_info.stdout == 'local true'
    fail_msg: "Docker on {{ inventory_hostname }} ignores /etc/docker/daemon.json: {{ docker_info.stdout }}."
    quiet: true
  when: not ansible_check_mode
