---
- name: Make the file for the owner's settings
  ansible.builtin.command:
    argv:
      - "{{ provisioning_api_checkout }}/.venv/bin/python"
      - -P
      - -m
      - tasks.home.control_node.owner_settings
      - "{{ __provisioning_api_own_site }}/muster.toml"
  register: provisioning_api_owner_settings
  changed_when: "'changed' in provisioning_api_owner_settings.stdout"

# It holds secrets, and root's Ansible runs it.
- name: Let only root write the site, and only Muster read it
  ansible.builtin.shell:
    cmd: |
      set -e
      cd {{ __provisioning_api_own_site }}
      chmod --changes o= . muster.toml
      chmod --changes --recursive g=rX,ug-s,o-w .
      chown --changes --recursive root:{{ provisioning_api_user }} .
  register: provisioning_api_site_access
  changed_when: provisioning_api_site_access.stdout | length > 0
