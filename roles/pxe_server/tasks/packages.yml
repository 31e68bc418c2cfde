---
# dnsmasq-base has no service of its own, which would answer DNS requests on every card.
- name: Install the packages
  ansible.builtin.import_role:
    name: common
    tasks_from: install.yml
  vars:
    common_install: >-
      {{ ['dnsmasq-base', 'iproute2', 'logrotate', 'nginx']
         + (['iptables', 'nftables'] if __pxe_server_forwards else []) }}

# Without an owner, because another role may have made the folders.
- name: Make the folders for settings and logs
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    mode: "{{ item.mode }}"
  loop:
    - { path: /etc/muster, mode: "0755" }
    - { path: /var/log/muster, mode: "2751" }

- name: Make the folder of the package cache
  ansible.builtin.file:
    path: "{{ pxe_server_cache_dir }}"
    state: directory
    owner: "{{ pxe_server_nginx_user }}"
    group: root
    mode: "0700"
  when: pxe_server_archives | length > 0

- name: Rotate the logs
  ansible.builtin.template:
    src: logrotate.j2
    dest: /etc/logrotate.d/muster-pxe
    owner: root
    group: root
    mode: "0644"
