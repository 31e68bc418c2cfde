---
# logind reads sleep.conf at each request, so it needs no restart, which could end a desktop's session.
- name: Forbid suspending, and ignore the lid
  ansible.builtin.copy:
    src: "{{ item }}.conf.d/50-muster-control-node.conf"
    dest: "/etc/systemd/{{ item }}.conf.d/"
    owner: root
    group: root
    mode: "0644"
    directory_mode: "0755"
  loop: [sleep, logind]
