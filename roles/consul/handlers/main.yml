---
- name: Validate Consul's files before the restart
  ansible.builtin.command:
    argv: ["{{ __consul_program }}", validate, /etc/consul.d/muster/settings.json, /etc/consul.d/muster/joining.json]
  changed_when: false
  listen: Restart consul

- name: Restart consul
  ansible.builtin.systemd_service:
    name: consul.service
    state: restarted
    daemon_reload: true
  when: not ansible_check_mode
