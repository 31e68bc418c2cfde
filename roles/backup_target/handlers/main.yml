---
- name: Reload sshd for the backups
  ansible.builtin.command:
    argv: [systemctl, try-reload-or-restart, ssh.service]
  changed_when: true
