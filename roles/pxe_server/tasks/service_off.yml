---
- name: Look for {{ __pxe_server_unit }}
  ansible.builtin.stat:
    path: /etc/systemd/system/{{ __pxe_server_unit }}
  register: pxe_server_unit

- name: Stop {{ __pxe_server_unit }}
  ansible.builtin.systemd_service:
    name: "{{ __pxe_server_unit }}"
    enabled: false
    state: stopped
  when: pxe_server_unit.stat.exists

- name: Remove the files of {{ __pxe_server_unit }}
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __pxe_server_files }}"
  when: pxe_server_unit.stat.exists
