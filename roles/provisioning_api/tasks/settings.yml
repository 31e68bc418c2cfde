---
# On the disk before it has its name: a power cut must not leave an empty password for ever.
- name: Make the password of Prefect's server
  ansible.builtin.shell:
    cmd: |
      set -e
      cd /etc/muster
      ! grep --quiet '^muster:.' prefect-auth 2>/dev/null || exit 0
      umask 077
      printf 'muster:%s\n' "$(python3 -c 'import secrets; print(secrets.token_urlsafe(32))')" > prefect-auth.new
      sync prefect-auth.new
      mv prefect-auth.new prefect-auth
      echo made
  register: provisioning_api_password
  changed_when: "'made' in provisioning_api_password.stdout"

- name: Read the secret
  ansible.builtin.slurp:
    src: /etc/muster/prefect-auth
  register: provisioning_api_secret
  no_log: true
  when: not ansible_check_mode

- name: Write the settings
  ansible.builtin.template:
    src: muster.toml.j2
    dest: "{{ __provisioning_api_config }}"
    owner: root
    group: "{{ provisioning_api_user }}"
    mode: "0640"
  # The file contains secrets, which a diff would show.
  no_log: true
  when: not ansible_check_mode
  notify: Restart Muster

- name: Write the environment for model downloads
  ansible.builtin.template:
    src: expert.env.j2
    dest: /etc/muster/expert.env
    owner: root
    group: root
    mode: "0600"
  # An index's address may contain a password.
  no_log: true
  when: not ansible_check_mode
  notify: Restart Muster

- name: Install the command for people
  ansible.builtin.template:
    src: muster.sh.j2
    dest: /usr/local/bin/muster
    owner: root
    group: root
    mode: "0755"
