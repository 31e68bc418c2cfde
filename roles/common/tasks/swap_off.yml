---
# Only a file of this role: the owner of a machine with more memory may have one too.
- name: Look for compressed swap that is not wanted any more
  ansible.builtin.find:
    paths: /etc/systemd
    patterns: zram-generator.conf
    contains: 'zram-size = ram \* [0-9]+ / 100$'
  register: common_old_zram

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
