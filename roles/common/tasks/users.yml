---
- name: Check that the admin user is not one of the owner's accounts # noqa: risky-shell-pipe
  ansible.builtin.shell:
    cmd: |
      account=$(getent passwd {{ common_admin_user | quote }}) || exit 0
      [ "$(echo "$account" | cut -d : -f 5)" != Administrator ] || exit 0
      grep --quiet --no-messages '^{{ common_admin_user }} ' /etc/sudoers.d/50-muster-admin && exit
      echo "The account {{ common_admin_user }} is not Muster's. Set common_admin_user to an unused name." >&2
      exit 1
  changed_when: false
  check_mode: false
  when: __common_careful

- name: Create the admin user
  ansible.builtin.user:
    name: "{{ common_admin_user }}"
    shell: "{{ common_admin_shell }}"
    comment: Administrator
    create_home: true
    # An sshd without PAM refuses a locked account, its keys included. No password matches asterisks.
    # Ansible masks this value in all later output, so a single one would hide every `*`.
    password: "{{ '*************' if __common_careful else omit }}"
    update_password: on_create
    password_lock: "{{ omit if __common_careful else true }}"

- name: Lock root's password
  ansible.builtin.user:
    name: root
    password_lock: true
  when: common_root_password_locked and 'passwords' not in __common_kept

- name: Let the admin user become root
  ansible.builtin.template:
    src: sudoers.j2
    dest: /etc/sudoers.d/50-muster-admin
    owner: root
    group: root
    mode: "0440"
    validate: /usr/sbin/visudo -cf %s

- name: Make the folders for authorized keys
  ansible.builtin.file:
    path: "{{ item.home }}/.ssh"
    state: directory
    owner: "{{ item.user }}"
    group: "{{ item.user }}"
    mode: "0700"
  loop: "{{ __common_key_holders }}"
  loop_control:
    label: "{{ item.user }}"

- name: Authorize the operators' keys beside others
  ansible.builtin.blockinfile:
    path: "{{ item.home }}/.ssh/authorized_keys"
    block: "{{ __common_keys | join('\n') }}"
    marker: "# {mark} {{ __common_operators }}"
    create: true
    owner: "{{ item.user }}"
    group: "{{ item.user }}"
    mode: "0600"
  loop: "{{ __common_key_holders }}"
  loop_control:
    label: "{{ item.user }}"
  when: __common_keys | length > 0 and not __common_keys_exclusive

- name: Authorize the operators' keys alone
  ansible.builtin.copy:
    content: "{{ __common_keys | join('\n') }}\n"
    dest: "{{ item.home }}/.ssh/authorized_keys"
    owner: "{{ item.user }}"
    group: "{{ item.user }}"
    mode: "0600"
  loop: "{{ __common_key_holders }}"
  loop_control:
    label: "{{ item.user }}"
  when: __common_keys_exclusive

- name: Remove the operators' keys if there are none any more
  ansible.builtin.include_tasks: keys_off.yml
  when: __common_keys | length == 0
