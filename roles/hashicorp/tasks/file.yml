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

# A refused file must not replace the binary that works.
- name: Upload the given file
  ansible.builtin.copy:
    src: "{{ hashicorp_file }}"
    dest: "{{ __hashicorp_path }}"
    owner: root
    group: root
    mode: "0755"

- name: Check its version
  ansible.builtin.import_tasks: version.yml

- name: Put it on the PATH
  ansible.builtin.file:
    src: "{{ __hashicorp_path }}"
    dest: /usr/local/bin/{{ hashicorp_program }}
    state: hard
    force: true
    mode: "0755"
  when: not ansible_check_mode
