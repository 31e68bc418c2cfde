---
- name: Configure compressed swap on a machine with little memory
  ansible.builtin.template:
    src: zram-generator.conf.j2
    dest: /etc/systemd/zram-generator.conf
    owner: root
    group: root
    mode: "0644"
  notify: Restart zram

- name: Check that the compressed swap runs # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: [systemctl, is-active, systemd-zram-setup@zram0.service]
  register: common_zram_unit
  changed_when: common_zram_unit.rc != 0
  failed_when: false
  check_mode: false
  notify: Restart zram
  when: not __common_packages_pending
