---
# The package would start a proxy of its own. One that the owner installed earlier is left alone.
- name: Keep Debian's HAProxy service from starting
  ansible.builtin.command:
    argv: [systemctl, mask, haproxy.service]
    creates: /usr/sbin/haproxy

- name: Install HAProxy and the mDNS library
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    common_install: [haproxy, python3-zeroconf]

- name: Announce the services' names
  ansible.builtin.import_tasks: names.yml
