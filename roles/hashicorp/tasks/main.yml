---
- name: Install the given file, or the package
  ansible.builtin.include_tasks: "{{ 'file' if hashicorp_file else 'package' }}.yml"

- name: Record the version for machines that join later
  ansible.builtin.copy:
    content: "{{ __hashicorp_found }}\n"
    dest: "{{ hashicorp_version_file }}"
    mode: "0644"
  delegate_to: localhost
  become: false
  changed_when: false
  when:
    - not __hashicorp_is_upgrade
    - hashicorp_version_file != '' and __hashicorp_found not in ['', __hashicorp_recorded]
    - __hashicorp_recorded == '' or hashicorp_file != '' or hashicorp_wanted_version != ''
