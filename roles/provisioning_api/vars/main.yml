---
# gpg, its agent and the keyring are for `muster assets build`, which runs without root.
# GRUB's tools, mtools and xorriso are for `muster stick`, and git is for `muster self update`.
__provisioning_api_packages:
  - debian-archive-keyring
  - git
  - gpg
  - gpg-agent
  - grub-common
  - iproute2
  - logrotate
  - mtools
  - openssh-client
  - postgresql
  - python3
  - python3-venv
  - rclone
  - restic
  - rsync
  - xorriso
# Debian has this one only for x86.
__provisioning_api_x86_packages: [grub-pc-bin]
# For the agent's tools code_runner and vision, and to parse Compose files.
__provisioning_api_sandbox_packages:
  - bubblewrap
  - docker-compose
  - libseccomp2
  - poppler-utils
  - tesseract-ocr
  - tesseract-ocr-deu
# For llama.cpp: its library, and the compiler (fleet/models/toolchain.py) if no ready-made one fits the CPU.
__provisioning_api_expert_packages: [libgomp1]
__provisioning_api_build_packages: [cmake, g++, ninja-build]

# The parts of the checkout that the control node needs; tests, state and settings are not copied.
__provisioning_api_parts:
  - README.md
  - SECURITY.md
  - CHANGELOG.md
  - LICENSE
  - agent_app
  - ansible.cfg
  - catalogue
  - cli
  - clients
  - constraints.txt
  - docs
  - fleet
  - flows
  - hatch_build.py
  - inventory
  - lab
  - monitor
  - muster
  - netboot
  - nomad
  - playbook.yaml
  - playbooks
  - prefect.yaml
  - pyproject.toml
  - roles
  - runtime
  - standalone
  - tasks

# The owner's folder of playbook, inventory and roles. By hand, that is the clone's own.
__provisioning_api_site: "{{ lookup('ansible.builtin.env', 'MUSTER_SITE') or provisioning_api_source ~ '/site' }}"
__provisioning_api_has_site: "{{ __provisioning_api_site is directory }}"
# A site in this folder is used in place. Any other is copied, since the services cannot read it.
__provisioning_api_own_site: /etc/muster/site
__provisioning_api_links_site: >-
  {{ provisioning_api_installer | length > 0 and provisioning_api_installer_site == __provisioning_api_own_site }}

__provisioning_api_config: /etc/muster/muster.toml
__provisioning_api_run: "{{ provisioning_api_checkout }}/.venv/bin/python -P -m cli.unit"
__provisioning_api_archive: /var/lib/misc/muster-checkout.tar
# Not under /run: the agent's Nomad job mounts this folder, and only root can write to it.
__provisioning_api_sandbox_socket: /etc/muster/sandbox.sock
# As the setting restore_socket. nginx serves the folder of the same name.
__provisioning_api_restore_socket: /etc/muster/restore.sock
__provisioning_api_sandbox_units: [muster-sandbox.socket, muster-sandbox@.service]
# What a replaced control node stops, in this order.
__provisioning_api_fenced_units: [muster-job-names.service, muster-dnsmasq.service, nomad.service, consul.service]

# The units in their starting order. `kind` is systemd's Type.
__provisioning_api_units:
  - name: prepare
    description: Muster's home, registry and certificates
    kind: oneshot
    after: [postgresql.service]
  - name: prefect
    description: Muster's Prefect server
    kind: exec
    after: [muster-prepare.service]
  - name: api
    description: Muster's API
    kind: exec
    after: [muster-prepare.service]
  - name: engine
    description: Muster's engine of flow runs
    kind: exec
    after: [muster-prepare.service]
  - name: deploy
    description: Muster's deployment of its flows
    kind: oneshot
    after: [muster-prefect.service]
  - name: worker
    description: Muster's worker, which starts flow runs
    kind: exec
    after: [muster-deploy.service, muster-engine.service]
  - name: agent
    description: Muster's agent, with its page
    kind: exec
    after: [muster-prepare.service]
  - name: expert
    description: Muster's own language model
    kind: exec
    after: [muster-prepare.service]
__provisioning_api_effective: >-
  {{ __provisioning_api_settings | combine(provisioning_api_moved_settings, provisioning_api_settings) }}
__provisioning_api_has_agent: "{{ __provisioning_api_effective.agent | bool }}"
# The same rule as in runtime/up/preflight.py: serve a model, unless the settings name other experts.
__provisioning_api_has_expert: >-
  {{ (__provisioning_api_has_agent | bool) and (__provisioning_api_effective.local_expert | bool)
     and not __provisioning_api_effective.experts | default([]) }}
__provisioning_api_unwanted_units: >-
  {{ ([] if __provisioning_api_has_agent | bool else ['agent'])
     + ([] if __provisioning_api_has_expert | bool else ['expert']) }}
__provisioning_api_wanted_units: >-
  {{ __provisioning_api_units | rejectattr('name', 'in', __provisioning_api_unwanted_units) }}
# What a former control node stops once it is a member.
__provisioning_api_services: >-
  {{ __provisioning_api_wanted_units | map(attribute='name') | reject('equalto', 'prepare')
     | map('regex_replace', '^(.*)$', 'muster-\1.service') | list }}

# The cards of the page and of the PCs. A machine without a default route has only the second.
__provisioning_api_lan_addresses:
  - "{{ ansible_facts.default_ipv4.interface | default('') }}={{ ansible_facts.default_ipv4.address | default('') }}"
  - "{{ pxe_server_interface | default('') }}={{ pxe_server_address | default('') }}"

# The role's own settings; those in provisioning_api_settings are added and win.
__provisioning_api_settings:
  site: "{{ provisioning_api_checkout }}/site"
  home: "{{ provisioning_api_home }}"
  cache_dir: "{{ provisioning_api_cache }}"
  database_url: "postgresql+psycopg://{{ provisioning_api_user }}@/muster?host=/run/postgresql"
  prefect_database_url: "postgresql+asyncpg://{{ provisioning_api_user }}@/prefect?host=/run/postgresql"
  api_host: 127.0.0.1
  api_port: "{{ provisioning_api_port | int }}"
  prefect_port: "{{ provisioning_api_prefect_port | int }}"
  public_url: "{{ provisioning_api_public_url }}"
  boot_url: "{{ provisioning_api_boot_url }}"
  lan_addresses: "{{ __provisioning_api_lan_addresses | select('match', '.+=[0-9.]+$') | unique }}"
  trusted_proxies: ["127.0.0.1"]
  agent: "{{ provisioning_api_agent | bool }}"
  agent_port: "{{ provisioning_api_agent_port | int }}"
  agent_public_url: "{{ provisioning_api_agent_url }}"
  agent_origins: ["https://{{ provisioning_api_address }}"]
  local_expert: true
  sandbox_socket: "{{ __provisioning_api_sandbox_socket }}"
  dnsmasq_log_path: /var/log/muster/dnsmasq.log
  nginx_log_path: /var/log/muster/nginx-access.log
