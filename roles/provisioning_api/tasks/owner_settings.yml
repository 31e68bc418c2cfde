---
# The installer and the updater pass these settings themselves. A run by hand must not drop them.
- name: Read the owner's settings in site/muster.toml
  ansible.builtin.command:
    argv:
      - /usr/bin/python3
      - -Ic
      - |
        import json, pathlib, sys, tomllib
        file = pathlib.Path(sys.argv[1])
        print(json.dumps(tomllib.loads(file.read_text("utf-8-sig")) if file.exists() else {}))
      - "{{ __provisioning_api_own_site }}/muster.toml"
  register: provisioning_api_site_settings
  changed_when: false
  check_mode: false
  no_log: true

- name: Use the owner's settings
  ansible.builtin.set_fact:
    provisioning_api_moved_settings: >-
      {{ provisioning_api_moved_settings | combine(provisioning_api_site_settings.stdout | from_json) }}
  no_log: true
