---
# It may be one of its own machines. Muster on it is updated by `muster self update`.
- name: Leave the computer alone that runs this
  ansible.builtin.meta: end_host
  when: muster_here is defined
  tags: [always]
