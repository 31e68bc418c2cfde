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

- name: Look at the folder
  ansible.builtin.command:
    argv: [find, "{{ backup_target_folder }}", -maxdepth, "0", -xtype, l, -printf, "%l"]
  register: backup_target_dangling
  changed_when: false
  failed_when: false
  check_mode: false

- name: Check that its disk is there
  ansible.builtin.fail:
    msg: >-
      {{ inventory_hostname }} keeps backups in {{ backup_target_dangling.stdout }}, which is missing.
      Connect its disk, or choose another with: muster disk use
  when: backup_target_dangling.stdout | length > 0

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

# On a data disk they outlive a reinstallation, after which the account may have another id.
- name: Give earlier backups to the account
  ansible.builtin.command:
    cmd: >-
      find {{ backup_target_folder | quote }}/repositories ! -user muster-backup -printf .
      -execdir chown --no-dereference muster-backup: {} +
  register: backup_target_adopted
  changed_when: backup_target_adopted.stdout | length > 0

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
