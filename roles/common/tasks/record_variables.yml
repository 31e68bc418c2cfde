---
# For `muster self update`, which runs the role common_record.role without the owner's inventory and vault.
# Values at their default are left out, so that they follow a new default or a new address.
- name: Read the role's defaults
  ansible.builtin.include_vars:
    file: "{{ role_path }}/../{{ common_record.role }}/defaults/main.yml"
    name: common_role_defaults

- name: Record the role's other variables
  ansible.builtin.copy:
    content: |
      {% set found = {} %}
      {% for name in common_role_defaults if name not in common_record.never | default([]) %}
      {%   set value = lookup('ansible.builtin.vars', name) | default(none) %}
      {%   if name in common_record.always | default([]) or value != common_role_defaults[name] | default(none) %}
      {%     set _ = found.update({name: value}) %}
      {%   endif %}
      {% endfor %}
      {{ found | to_nice_json(vault_to_text=true) }}
    dest: "/etc/muster/{{ common_record.role }}.json"
    owner: root
    group: root
    mode: "0600"
  no_log: true
  when: not ansible_check_mode
