---
- name: Create the account
  ansible.builtin.user:
    name: muster-backup
    system: true
    comment: Muster's backups
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin
    password_lock: true

- name: Create the folders
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: "{{ item.owner }}"
    group: root
    mode: "{{ item.mode }}"
  loop:
    - { path: "{{ backup_target_folder }}", owner: root, mode: "0755" }
    - { path: "{{ backup_target_folder }}/repositories", owner: muster-backup, mode: "0700" }
  loop_control:
    label: "{{ item.path }}"

# Earlier keys stay: a recovery kit may be the only way to its backups.
- name: Authorize the key
  ansible.builtin.lineinfile:
    path: "{{ backup_target_folder }}/authorized_keys"
    line: restrict {{ backup_target_key }}
    create: true
    owner: root
    group: root
    mode: "0644"

- name: Confine the account to SFTP in its folder
  ansible.builtin.template:
    src: sshd.conf.j2
    dest: /etc/ssh/sshd_config.d/90-muster-backup.conf
    owner: root
    group: root
    mode: "0644"
    validate: /usr/sbin/sshd -t -f %s
  notify: Reload sshd for the backups
