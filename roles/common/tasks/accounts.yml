---
- name: Check the users
  ansible.builtin.assert:
    that:
      - __common_users | map(attribute='key') | reject('match', __common_user_pattern) | length == 0
      - __common_users | map(attribute='key') | intersect(['root', common_admin_user]) | length == 0
      - __common_users | map(attribute='value.ssh_keys', default=[]) | flatten
        | reject('match', __common_key_pattern) | length == 0
    fail_msg: >-
      {{ inventory_hostname }}: common_users must have names that useradd accepts, other than root and
      {{ common_admin_user }}, and OpenSSH public keys, one a line.
    quiet: true
  vars:
    __common_user_pattern: '(?![0-9]+\Z|[.]+\Z)[A-Za-z0-9_.][A-Za-z0-9_.-]{0,62}[A-Za-z0-9_.$-]?\Z'

- name: Look which users exist
  ansible.builtin.command:
    argv: "{{ ['getent', 'passwd'] + __common_users | map(attribute='key') | list }}"
  register: common_passwd
  changed_when: false
  failed_when: common_passwd.rc not in [0, 2]
  check_mode: false

# An existing account keeps its shell and its password.
- name: Create the users
  ansible.builtin.user:
    name: "{{ item }}"
    shell: /bin/bash
  loop: "{{ __common_users | map(attribute='key') | reject('in', __common_users_there) }}"

# sudo skips files with a dot in their name, and takes an unquoted name in capitals for an alias.
- name: Let users become root
  ansible.builtin.copy:
    content: "{{ item if item is match('[a-z_][a-z0-9_-]*$') else item | to_json }} ALL=(ALL:ALL) NOPASSWD: ALL\n"
    dest: /etc/sudoers.d/60-muster-user-{{ item | replace('.', '%2E') }}
    owner: root
    group: root
    mode: "0440"
    validate: /usr/sbin/visudo -cf %s
  loop: "{{ __common_sudoers }}"

- name: Take sudo from the other users
  ansible.builtin.file:
    path: /etc/sudoers.d/60-muster-user-{{ item | replace('.', '%2E') }}
    state: absent
  loop: "{{ __common_users | map(attribute='key') | reject('in', __common_sudoers) }}"

# As the user: root would follow a link that the user has put there.
- name: Authorize the users' keys
  become: true
  become_user: "{{ item.key }}"
  when: not ansible_check_mode or item.key in __common_users_there
  block:
    - name: Make the users' folders for keys
      ansible.builtin.file:
        path: ~{{ item.key }}/.ssh
        state: directory
        mode: "0700"
      loop: "{{ __common_users }}"
      loop_control:
        label: "{{ item.key }}"

    - name: Write the users' keys beside others
      ansible.builtin.blockinfile:
        path: ~{{ item.key }}/.ssh/authorized_keys
        block: "{{ item.value.ssh_keys | default([]) | join('\n') }}"
        marker: "# {mark} keys from Muster"
        create: true
        mode: "0600"
      loop: "{{ __common_users }}"
      loop_control:
        label: "{{ item.key }}"
