---
- name: "Read the given file's digest"
  ansible.builtin.stat:
    path: "{{ hashicorp_file }}"
    checksum_algorithm: sha256
  delegate_to: localhost
  become: false
  register: hashicorp_given

- name: Check that it is the file that was meant
  ansible.builtin.assert:
    that: hashicorp_given.stat.exists and hashicorp_given.stat.checksum == hashicorp_file_sha256 | lower
    fail_msg: >-
      {{ hashicorp_program }}_file must be a file on the computer that runs Ansible, and
      {{ hashicorp_program }}_file_sha256 its SHA-256.
      {{ hashicorp_file }} {{ 'has another one' if hashicorp_given.stat.exists else 'does not exist' }}.
    quiet: true
