---
- name: Install {{ __pxe_server_unit }}
  ansible.builtin.template:
    src: "{{ pxe_server_service.name }}.service.j2"
    dest: /etc/systemd/system/{{ __pxe_server_unit }}
    owner: root
    group: root
    mode: "0644"
  register: pxe_server_unit

# An interrupted run would lose a handler, so this compares times.
- name: Look for settings that are newer than {{ __pxe_server_unit }}
  ansible.builtin.shell:
    cmd: >-
      find {{ __pxe_server_files | join(' ') }} -newermt
      "$(systemctl show --timestamp=us+utc --value --property=ActiveEnterTimestamp {{ __pxe_server_unit }})"
  register: pxe_server_newer
  changed_when: false
  failed_when: false
  check_mode: false

- name: Start, now and at every boot, {{ __pxe_server_unit }}
  ansible.builtin.systemd_service:
    name: "{{ __pxe_server_unit }}"
    enabled: true
    state: "{{ 'restarted' if pxe_server_newer.stdout else 'started' }}"
    daemon_reload: true
  when: not (ansible_check_mode and pxe_server_unit is changed)
