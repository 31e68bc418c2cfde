---
- name: Check the variables
  ansible.builtin.assert:
    that:
      - provisioning_api_user is match('[a-z_][a-z0-9_-]{0,30}\Z')
      - provisioning_api_user not in ['root', 'postgres']
      - provisioning_api_public_url is match('https?://[A-Za-z0-9.:\[\]-]+\Z')
      - provisioning_api_boot_url is match('http://[A-Za-z0-9.:\[\]-]+\Z')
      - provisioning_api_agent_url is match('https?://[A-Za-z0-9.:\[\]-]+(/[A-Za-z0-9._~-]+)*/?\Z')
      - provisioning_api_home is match('/[A-Za-z0-9/._-]+\Z')
      - provisioning_api_checkout is match('/[A-Za-z0-9/._-]+\Z')
      - provisioning_api_backup_dir is match('/[A-Za-z0-9/._-]+\Z')
      - provisioning_api_settings.keys() | reject('match', '[a-z_]+\Z') | length == 0
      - provisioning_api_card is match('[A-Za-z0-9._-]{0,15}\Z')
      - provisioning_api_card == '' or provisioning_api_card_address is match('[0-9.]+/[0-9]+\Z')
    fail_msg: >-
      {{ inventory_hostname }}: provisioning_api_user must be a lower-case user name, but not root or
      postgres. URLs must have no path, except for the agent's. Folders must be absolute paths of plain
      characters. A card's address looks like 10.20.0.1/24. docs/reference/settings.md lists the names of settings.
    quiet: true
