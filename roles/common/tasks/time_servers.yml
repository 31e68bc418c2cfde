---
- name: Make the folder for timesyncd's settings
  ansible.builtin.file:
    path: /etc/systemd/timesyncd.conf.d
    state: directory
    owner: root
    group: root
    mode: "0755"
  when: common_time_servers | length > 0

- name: Choose the time servers
  ansible.builtin.template:
    src: timesyncd.conf.j2
    dest: /etc/systemd/timesyncd.conf.d/50-muster.conf
    owner: root
    group: root
    mode: "0644"
  when: common_time_servers | length > 0
  notify: Restart timesyncd

- name: Return to Debian's time servers
  ansible.builtin.file:
    path: /etc/systemd/timesyncd.conf.d/50-muster.conf
    state: absent
  when: common_time_servers | length == 0
  notify: Restart timesyncd
