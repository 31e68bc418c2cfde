---
- name: Look for a key that opens this machine
  ansible.builtin.find:
    paths: [/root/.ssh, "/home/{{ common_admin_user }}/.ssh"]
    patterns: [authorized_keys]
    size: 64
  register: common_ssh_key_files

- name: Check that somebody can log in with a key
  ansible.builtin.assert:
    that: common_ssh_key_files.matched > 0
    fail_msg: >-
      {{ common_hostname }} has no authorized key for root or {{ common_admin_user }}, and
      common_authorized_keys is empty: without passwords nobody could log in. Set
      common_authorized_keys and run again.
    quiet: true
