---
- name: Find the packages and units for health readings and Wake-on-LAN
  ansible.builtin.shell:
    cmd: |
      dpkg-query --show --showformat '${db:Status-Abbrev}${Package}\n' dpkg {{ __common_optional_packages | join(' ') }}
      ls /etc/systemd/system
  register: common_health_found
  changed_when: false
  check_mode: false

- name: Install the packages for health readings and Wake-on-LAN
  ansible.builtin.include_tasks: health_packages.yml
  when: __common_optional_missing | length > 0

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
