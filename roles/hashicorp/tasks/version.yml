---
- name: Read the version
  ansible.builtin.command:
    argv: ["{{ __hashicorp_path }}", version]
  register: hashicorp_version
  changed_when: false
  check_mode: false
  failed_when: false

# In check mode the binary may not be installed yet.
- name: Check that the version is supported
  ansible.builtin.assert:
    that: >-
      hashicorp_supported | selectattr(0, 'version', __hashicorp_found or '0', '<=')
      | selectattr(1, 'version', __hashicorp_found or '0', '>') | length > 0
    fail_msg: >-
      {{ hashicorp_program | capitalize }} {{ __hashicorp_found or 'of an unknown version' }}
      on {{ inventory_hostname }} is not supported.
      Set {{ hashicorp_program }}_{{ 'file' if hashicorp_file else 'version' }} to a version from
      {{ hashicorp_supported | map('join', ' and below ') | join(', or from ') }}.
      {{ hashicorp_version.stderr | default('') | truncate(300) }}
    quiet: true
  when: not ansible_check_mode or hashicorp_version.rc == 0
