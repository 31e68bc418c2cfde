---
- name: Verify the given file
  ansible.builtin.import_tasks: digest.yml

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

- name: Check the step
  ansible.builtin.import_tasks: step.yml

- name: Put it on the PATH
  ansible.builtin.file:
    src: "{{ __hashicorp_path }}"
    dest: /usr/local/bin/{{ hashicorp_program }}
    state: hard
    force: true
    mode: "0755"
  when: not ansible_check_mode
