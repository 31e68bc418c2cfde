---
# The operators' keys are removed only if another key opens the machine.
- name: Look for keys that are not in the operators' list
  ansible.builtin.command:
    argv:
      - sed
      - --quiet
      - '/^# BEGIN {{ __common_operators }}$/,/^# END {{ __common_operators }}$/d; /^[^#]/p'
      - /root/.ssh/authorized_keys
  register: common_other_keys
  changed_when: false
  failed_when: false
  check_mode: false

- name: Remove the operators' keys
  ansible.builtin.blockinfile:
    path: "{{ item.home }}/.ssh/authorized_keys"
    marker: "# {mark} {{ __common_operators }}"
    state: absent
    create: true
    owner: "{{ item.user }}"
    group: "{{ item.user }}"
    mode: "0600"
  loop: "{{ __common_key_holders }}"
  loop_control:
    label: "{{ item.user }}"
  when:
    - common_other_keys.stdout | default('') | length > 0
    - ansible_ssh_private_key_file is not defined or __common_own_key in common_other_keys.stdout
