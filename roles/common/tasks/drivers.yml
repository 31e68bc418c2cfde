---
# The machine works without these packages, so what cannot be had is only a warning.
- name: Install microcode, and the graphics cards' firmware or driver
  ansible.builtin.command:
    argv: >-
      {{ ['/usr/bin/python3', '-', '--root', __common_hardware_root | default('/')]
         + (['--check'] if ansible_check_mode else [])
         + ([] if common_nvidia_enabled | bool else ['--no-nvidia']) }}
    stdin: "{{ lookup('ansible.builtin.file', 'muster_drivers.py') }}"
  register: common_drivers
  changed_when: common_drivers.stdout_lines | select('match', 'changed') | list | length > 0
  check_mode: false

- name: Report on the microcode, firmware and drivers
  ansible.builtin.debug:
    msg: "{{ common_drivers.stdout_lines }}"
  when: common_drivers.stdout_lines | length > 0
