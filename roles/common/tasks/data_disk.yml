---
# It never formats: only `muster disk use --wipe` does. The machine works without the disk.
- name: Mount the data disk, and keep the backups on it
  ansible.builtin.command:
    argv: "{{ ['/usr/bin/python3', '-I', '-'] + item }}"
    stdin: "{{ lookup('ansible.builtin.file', 'muster_data_disk.py') }}"
  loop:
    - [mount, "{{ __common_set.common_data_disk.uuid }}"]
    - [backups]
  register: common_data_disk_steps
  changed_when: common_data_disk_steps.rc == 0 and (common_data_disk_steps.stdout | from_json).changed

- name: Warn that the data disk is missing
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} lacks its data disk {{ __common_set.common_data_disk.serial }}, and so the volumes and
      backups on it. Connect it, or replace it with: muster disk use
  when: not (common_data_disk_steps.results[0].stdout | from_json).is_mounted
