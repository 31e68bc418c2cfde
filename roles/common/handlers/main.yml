---
# Not `state: reloaded`: with ssh.socket there is no running service, and Ansible would start it.
# ssh.service itself refuses settings that are wrong.
- name: Reload sshd
  ansible.builtin.command:
    argv: [systemctl, try-reload-or-restart, ssh.service]
  changed_when: true

- name: Restart timesyncd
  ansible.builtin.systemd_service:
    name: systemd-timesyncd.service
    state: restarted
  when: not __common_is_container and not __common_packages_pending

# cron reads the time zone only when it starts. Exit code 5: it is not installed.
- name: Restart cron
  ansible.builtin.command:
    argv: [systemctl, try-restart, cron.service]
  register: common_cron
  changed_when: common_cron.rc == 0
  failed_when: common_cron.rc not in [0, 5]

- name: Reload systemd's units
  ansible.builtin.systemd_service:
    daemon_reload: true

# A daemon that the owner has stopped or masked stays so.
- name: Reload Avahi
  ansible.builtin.shell:
    cmd: "! systemctl is-active --quiet avahi-daemon.service || systemctl reload avahi-daemon.service"
  changed_when: true

- name: Restart zram
  ansible.builtin.command:
    argv: [sh, -c, "{{ lookup('ansible.builtin.file', 'restart-zram.sh') }}"]
  changed_when: true
  when: not __common_packages_pending

- name: Update GRUB
  ansible.builtin.command:
    argv: [/usr/sbin/update-grub]
  changed_when: true

- name: Restart journald
  ansible.builtin.systemd_service:
    name: systemd-journald.service
    state: restarted

- name: Read the machine's facts again
  ansible.builtin.setup:
    filter: [ansible_local]
    gather_subset: ["!all", "!min", local]
