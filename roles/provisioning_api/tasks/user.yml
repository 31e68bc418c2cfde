---
- name: Create the user
  ansible.builtin.user:
    name: "{{ provisioning_api_user }}"
    system: true
    comment: Muster
    home: "{{ provisioning_api_home }}"
    create_home: false
    shell: /usr/sbin/nologin
    password_lock: true

# Everybody may enter home and cache, because nginx and dnsmasq serve files from there. Private files and
# folders have stricter modes.
- name: Make the folders
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: "{{ item.owner | default(provisioning_api_user) }}"
    group: "{{ provisioning_api_user }}"
    mode: "{{ item.mode }}"
  loop:
    - { path: "{{ provisioning_api_home }}", mode: "0711" }
    - { path: "{{ provisioning_api_home }}/pxe", mode: "0711" }
    - { path: "{{ provisioning_api_home }}/pxe/hosts", mode: "0755" }
    - { path: "{{ provisioning_api_cache }}", mode: "0711" }
    - { path: "{{ provisioning_api_cache }}/embeddings", mode: "0755" }
    - { path: "{{ provisioning_api_backup_dir }}", mode: "0700" }
    - { path: /etc/muster, mode: "0755", owner: root }
    - { path: /var/log/muster, mode: "2751", owner: root }
    - { path: /usr/local/lib/muster, mode: "0755", owner: root }
  loop_control:
    label: "{{ item.path }}"
