---
# Installing docker.io would remove Docker's own packages.
- name: Look for a Docker that is not Debian's # noqa: risky-shell-pipe
  ansible.builtin.shell:
    cmd: >-
      command -v dockerd > /dev/null && ! dpkg-query --status docker.io 2> /dev/null | grep -q '^Status: install'
      && echo other || true
  register: docker_found
  changed_when: false
  check_mode: false

- name: Install Docker from Debian
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    # Debian 13 has the command in a package of its own; Ubuntu has no such package. Debian's kernels enable
    # AppArmor, and Docker needs the package to confine containers with it.
    common_install: >-
      {{ ['ca-certificates'] if docker_found.stdout == 'other'
         else ['apparmor', 'ca-certificates', 'docker.io'] + (['docker-cli'] if __docker_has_cli_package else []) }}

- name: Configure it
  ansible.builtin.include_tasks: settings.yml
  when: not __docker_is_kept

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
    that: docker_info.stdout == __docker_settings['log-driver'] ~ ' ' ~ __docker_settings['live-restore'] | lower
    fail_msg: "Docker on {{ inventory_hostname }} ignores /etc/docker/daemon.json: {{ docker_info.stdout }}."
    quiet: true
  when: not ansible_check_mode and not __docker_is_kept
