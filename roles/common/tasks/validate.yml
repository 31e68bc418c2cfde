---
- name: Check the name
  ansible.builtin.assert:
    that:
      - common_hostname is match('[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\Z')
      - common_domain is match('([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?\Z')
    fail_msg: >-
      {{ inventory_hostname }}: common_hostname must be one lower-case RFC 1123 label and
      common_domain a domain or empty. Correct the inventory.
    quiet: true

- name: Check the admin user
  ansible.builtin.assert:
    that:
      - common_admin_user is match('[a-z_][a-z0-9_-]{0,30}\Z')
      - common_admin_user != 'root'
    fail_msg: >-
      {{ inventory_hostname }}: common_admin_user must be a lower-case user name other than root.
    quiet: true

- name: Check the operators' keys
  ansible.builtin.assert:
    that:
      - __common_keys | reject('match', __common_key_pattern) | length == 0
      - common_authorized_keys | length > 0 or not common_authorized_keys_exclusive
    fail_msg: >-
      {{ inventory_hostname }}: common_authorized_keys must contain OpenSSH public keys, one a line,
      and at least one if common_authorized_keys_exclusive is true.
    quiet: true

# Otherwise Ansible would lock itself out.
- name: Check that the login that Ansible uses stays allowed
  ansible.builtin.assert:
    that: common_ssh_permit_root_login != 'no'
    fail_msg: >-
      {{ inventory_hostname }}: Ansible logs in as root, so common_ssh_permit_root_login cannot be "no".
      Let it log in as {{ common_admin_user }} first (MUSTER_SSH_USER).
    quiet: true
  when: ansible_user | default('') == 'root'

- name: Check that the key that Ansible uses stays authorized
  ansible.builtin.assert:
    that: __common_own_key == '' or __common_own_key in (common_authorized_keys | map('split') | flatten)
    fail_msg: >-
      {{ inventory_hostname }}: common_authorized_keys_exclusive would remove the key that Ansible
      uses. Add {{ ansible_ssh_private_key_file }}.pub to common_authorized_keys.
    quiet: true
  when: common_authorized_keys_exclusive and ansible_ssh_private_key_file is defined
