---
- name: Find the packages and units for health readings and Wake-on-LAN
  ansible.builtin.shell:
    cmd: |
      dpkg-query --show --showformat '${db:Status-Abbrev}${Package}\n' dpkg {{ __common_optional_packages | join(' ') }}
      ls /etc/systemd/system
  register: common_health_found
  changed_when: false
  check_mode: false

# Debian's unit would listen on port 9100 for everybody. An exporter that the owner installed keeps running.
- name: Keep the node exporter from opening a port
  ansible.builtin.file:
    src: /dev/null
    dest: /etc/systemd/system/prometheus-node-exporter.service
    state: link
    follow: false
  when:
    - "'prometheus-node-exporter' in __common_optional_missing"
    - "'prometheus-node-exporter.service' not in common_health_found.stdout_lines"

# The collector only needs smartctl. The daemon fails on machines without a disk that has SMART.
- name: Keep smartd from starting
  ansible.builtin.file:
    src: /dev/null
    dest: /etc/systemd/system/smartmontools.service
    state: link
    follow: false
  when:
    - "'smartmontools' in __common_optional_missing"
    - "'smartmontools.service' not in common_health_found.stdout_lines"

- name: Install the packages for health readings and Wake-on-LAN
  when: __common_optional_missing | length > 0
  block:
    - name: Install the missing ones
      ansible.builtin.import_tasks: install.yml
      vars:
        common_install: "{{ __common_optional_packages }}"
  rescue:
    - name: Fail on a locked package database, which a retry overcomes
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.stderr | default(ansible_failed_result.msg, true) }}"
      when: ansible_failed_result | string is search('get lock|frontend lock|to lock apt')

    # A mirror that was frozen by an older Muster lacks them, and the machine works without.
    - name: Warn that there will be no readings
      ansible.builtin.debug:
        msg: >-
          {{ common_hostname }} could not install {{ __common_optional_missing | join(', ') }}, so health readings
          or Wake-on-LAN are missing. If its only source of packages is Muster's frozen mirror, run
          `muster assets build`. Then run the playbook again.
      register: common_optional_warning

- name: Set up health readings and Wake-on-LAN
  when: common_optional_warning is not defined
  block:
    - name: Write the units
      ansible.builtin.copy:
        src: "{{ item.source | default(item.path | basename) }}"
        dest: "{{ item.path }}"
        owner: root
        group: root
        mode: "{{ item.mode | default('0644') }}"
      loop: "{{ __common_health_files | selectattr('wanted') }}"
      loop_control:
        label: "{{ item.path }}"
      register: common_health_files

    # Restarting the socket also restarts a running exporter, which requires it.
    - name: Start the units
      ansible.builtin.systemd_service:
        name: "{{ item.name }}"
        enabled: true
        state: "{{ 'restarted' if common_health_files is changed else 'started' }}"
        daemon_reload: "{{ common_health_files is changed }}"
      loop: "{{ __common_health_units | selectattr('wanted') }}"
      loop_control:
        label: "{{ item.name }}"
      when: not (ansible_check_mode and common_health_files is changed)

    # It would keep idle disks awake. An exporter that the owner runs keeps its SMART metrics.
    - name: Turn off Debian's SMART collector, which Muster's replaces # noqa: no-handler
      ansible.builtin.shell:
        cmd: |
          set -e
          [ "$(systemctl is-enabled prometheus-node-exporter.service)" = masked ] || exit 0
          systemctl disable --now prometheus-node-exporter-smartmon.timer
          rm -f /var/lib/prometheus/node-exporter/smartmon.prom \
            /etc/systemd/system/prometheus-node-exporter-smartmon.timer.d/muster-nvme.conf
      changed_when: true
      when: __common_smart_wanted and common_health_files is changed

- name: Stop the units that are no longer wanted
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
    state: stopped
  loop: "{{ __common_health_units | rejectattr('wanted') | map(attribute='name') }}"
  when: item in common_health_found.stdout_lines

# Otherwise Muster would report that the readings have stopped.
- name: Remove the exporter's socket if it is no longer wanted
  ansible.builtin.file:
    path: /etc/systemd/system/muster-health.socket
    state: absent
  when: not common_health_enabled | bool
