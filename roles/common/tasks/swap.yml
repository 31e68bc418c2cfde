---
- name: Configure compressed swap on a machine with little memory
  ansible.builtin.template:
    src: zram-generator.conf.j2
    dest: /etc/systemd/zram-generator.conf
    owner: root
    group: root
    mode: "0644"
  when: __common_zram_wanted
  notify: Restart zram

- name: Check that the compressed swap runs # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: [systemctl, is-active, systemd-zram-setup@zram0.service]
  register: common_zram_unit
  changed_when: common_zram_unit.rc != 0
  failed_when: false
  check_mode: false
  notify: Restart zram
  when: __common_zram_wanted and not __common_packages_pending

# Only a file of this role: the owner of a machine with more memory may have one too.
- name: Look for compressed swap that is not wanted any more
  ansible.builtin.find:
    paths: /etc/systemd
    patterns: zram-generator.conf
    contains: 'zram-size = ram \* [0-9]+ / 100$'
  register: common_old_zram
  when: not __common_zram_wanted and not __common_is_container

- name: Remove it
  when: common_old_zram.matched | default(0) > 0
  block:
    # With the module a service that is gone already would be an error.
    - name: Stop the compressed swap # noqa: command-instead-of-module
      ansible.builtin.command:
        argv: [systemctl, stop, systemd-zram-setup@zram0.service]
      register: common_zram_stopped
      changed_when: common_zram_stopped.rc == 0
      failed_when: common_zram_stopped.rc not in [0, 5]

    - name: Forget the compressed swap
      ansible.builtin.file:
        path: /etc/systemd/zram-generator.conf
        state: absent

- name: Explain why there is no compressed swap
  ansible.builtin.debug:
    msg: >-
      {{ 'A container swaps with its host.' if __common_is_container
         else ansible_facts.memtotal_mb ~ ' MiB of RAM need no compressed swap.' }}
  when: not __common_zram_wanted
