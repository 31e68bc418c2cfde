---
- name: Check the variables
  ansible.builtin.assert:
    that: __nomad_mistakes | trim == ''
    fail_msg: >-
      {{ inventory_hostname }}: {{ __nomad_mistakes.split() | join(' ') }}
      Correct the inventory, then run: muster cluster create
    quiet: true
  vars:
    __nomad_mistakes: "{{ lookup('ansible.builtin.template', 'mistakes.j2') or '' }}"
