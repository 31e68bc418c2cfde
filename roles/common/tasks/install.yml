---
# Installs what is missing of the packages in common_install. Every role that needs packages imports this
# file. If no package is missing, no mirror is contacted: an unreachable one must not block other tasks.
- name: Finish an interrupted installation
  ansible.builtin.import_tasks: interrupted.yml

- name: Install what is missing
  ansible.builtin.include_tasks: install_missing.yml
  when: __common_packages_missing | length > 0
