---
# A version set in the inventory reaches members with any run, also an hourly repair. Larger changes need
# the order and the intermediate versions of `muster cluster upgrade`.
- name: Refuse a downgrade, or a step that is too large
  ansible.builtin.assert:
    that:
      - __hashicorp_new is version(__hashicorp_recorded, '>=')
      - __hashicorp_to[0] == __hashicorp_from[0] and __hashicorp_to[1] - __hashicorp_from[1] <= 2
    fail_msg: >-
      The cluster runs {{ hashicorp_program | capitalize }} {{ __hashicorp_recorded }}, so {{ inventory_hostname }}
      cannot change to {{ __hashicorp_new }} in this run.
      Set {{ hashicorp_program }}_{{ 'file' if hashicorp_file else 'version' }} back, or run: muster cluster upgrade
    quiet: true
  vars:
    __hashicorp_new: "{{ __hashicorp_found if hashicorp_file else hashicorp_wanted_version | string }}"
    __hashicorp_from: "{{ __hashicorp_recorded | split('.') | map('int') }}"
    __hashicorp_to: "{{ __hashicorp_new | split('.') | map('int') }}"
  when:
    - not __hashicorp_is_upgrade and __hashicorp_recorded != '' and __hashicorp_new != ''
    - (hashicorp_version_file | dirname ~ '/formed') is file
