---
- name: Apply the kernel's settings for bridges
  ansible.builtin.command:
    argv: ["/usr/lib/systemd/systemd-{{ item }}", "/etc/{{ item }}.d/muster-nomad.conf"]
  loop: [modules-load, sysctl]
  changed_when: true

- name: Restart nomad
  ansible.builtin.systemd_service:
    name: nomad.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
