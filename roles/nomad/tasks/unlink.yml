---
# Allocations from before `chroot_env` was set keep their links, also once they have ended.
- name: Replace the tasks' hard links to /etc with copies
  ansible.builtin.script:
    cmd: >-
      unlink_etc.py /etc /var/lib/nomad/alloc --keep {{ __nomad_linked | join(' ') }}
      {{ '--check' if ansible_check_mode else '' }}
    executable: /usr/bin/python3
  register: nomad_unlinked
  changed_when: "'hard links' in nomad_unlinked.stdout"
  check_mode: false

# cron reads /etc/crontab again only when a crontab changes. Its running jobs continue; exit code 5: not installed.
- name: Restart cron if it runs # noqa: command-instead-of-module no-handler
  ansible.builtin.command:
    argv: [systemctl, try-restart, cron.service]
  register: nomad_cron_restart
  changed_when: nomad_cron_restart.rc == 0
  failed_when: nomad_cron_restart.rc not in [0, 5]
  when: nomad_unlinked is changed
