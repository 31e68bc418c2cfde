---
# A unit may come from a later role, or lack its configuration after a reinstallation.
- name: Set the services' states
  ansible.builtin.systemd_service:
    name: "{{ item.key }}"
    enabled: "{{ item.value.enabled | default(omit) }}"
    state: "{{ (item.value.running | bool | ternary('started', 'stopped')) if 'running' in item.value else omit }}"
  loop: "{{ __common_services | dict2items | selectattr('value') }}"
  loop_control:
    label: "{{ item.key }}"
  register: common_units
  failed_when: false

- name: Warn about services that are missing or failed
  ansible.builtin.debug:
    msg: "Could not set {{ item.item.key }}: {{ item.msg }}"
  loop: "{{ common_units.results | selectattr('msg', 'defined') }}"
  loop_control:
    label: "{{ item.item.key }}"
