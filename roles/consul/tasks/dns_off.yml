---
- name: See whether the resolver was installed
  ansible.builtin.stat:
    path: /etc/systemd/system/muster-dns.service
  register: consul_dns_unit

- name: Stop the resolver, which restores resolv.conf
  ansible.builtin.systemd_service:
    name: muster-dns.service
    enabled: false
    state: stopped
  when: consul_dns_unit.stat.exists
