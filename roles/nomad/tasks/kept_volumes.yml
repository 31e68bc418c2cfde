---
- name: See which other host volumes must stay
  ansible.builtin.command:
    argv:
      - /usr/bin/python3
      - -Ic
      - "{{ lookup('ansible.builtin.file', 'kept_volumes.py') }}"
      - "{{ __nomad_settings_file }}"
    stdin: >-
      {{ {'placed': __nomad_wanted_volumes | list + __nomad_known.left,
          'recorded': __nomad_recorded_volumes | list} | to_json }}
    expand_argument_vars: false
  register: nomad_volumes_kept
  changed_when: false
  check_mode: false

- name: Warn of host volumes that are still in use
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} keeps the volume {{ item }}, because a job uses it. To withdraw it, stop the job, then
      run: muster cluster create
  loop: "{{ __nomad_kept.used }}"
