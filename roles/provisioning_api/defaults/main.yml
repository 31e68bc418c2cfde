---
# Where PCs and machines reach this control node: an address or a name in their DNS.
provisioning_api_address: "{{ ansible_facts.default_ipv4.address }}"
# A card to which the role gives a fixed address, such as enp2s0 and 10.20.0.1/24; empty for none.
provisioning_api_card: ""
provisioning_api_card_address: ""
# The API's URL for machines (call home), and the plain one for firmware (boot routes, assets).
provisioning_api_public_url: "https://{{ provisioning_api_address }}"
provisioning_api_boot_url: "http://{{ provisioning_api_address }}"
# Where API and Prefect listen; nginx (role pxe_server) stands in front of the API.
provisioning_api_port: 8100
provisioning_api_prefect_port: 4200

# The agent: where people open its page, which nginx serves by HTTPS, and where it listens. Without
# AVX2 in the CPU its language model needs a compiler: a few hundred MB of packages.
provisioning_api_agent: true
provisioning_api_agent_url: "https://{{ ansible_facts.default_ipv4.address }}/agent"
provisioning_api_agent_port: 8000
provisioning_api_compiler: true
# Show the page's address on tty1, and on Enter a sign-in link: anyone at the keyboard becomes an operator.
provisioning_api_console: false

# Settings beside those above, as docs/reference/settings.md describes them: a map of name to text, number,
# true, false, or list of texts. Secrets come from a vault.
provisioning_api_settings: {}
# Set by `muster control-node install`: the content of /etc/muster/site/muster.toml. Those above win.
provisioning_api_moved_settings: {}

# The checkout on the machine that runs Ansible, and where it goes. What is copied are its parts,
# never its state.
provisioning_api_source: "{{ lookup('ansible.builtin.env', 'MUSTER_PRODUCT') or role_path | dirname | dirname }}"
provisioning_api_checkout: /opt/muster
# Set by `muster control-node install`: the program on the control node that runs this playbook.
provisioning_api_installer: ""
# That program's site folder.
provisioning_api_installer_site: "{{ lookup('ansible.builtin.env', 'MUSTER_SITE') }}"

# Variables for pip, such as PIP_INDEX_URL or PIP_PROXY, when the machine's own configuration does
# not lead to a package index. Model downloads get them too, so HF_ENDPOINT and HTTPS_PROXY work here.
# So does CONDA_CHANNEL_ALIAS, the mirror from which the launcher installs Python.
provisioning_api_pip_environment: {}

# The user that everything runs as; people's user is role common's.
provisioning_api_user: musterd
provisioning_api_home: /var/lib/muster
provisioning_api_cache: /var/cache/muster

# Download the agent's embedding model from the model hub (91 MB), for other hosts too.
# If that fails, the play says why and continues.
provisioning_api_embeddings: true

# The folder for the local backup repository.
provisioning_api_backup_dir: /var/backups/muster

# How many weeks of the logs that are files are kept; the rest is in the journal.
provisioning_api_log_weeks: 8

# Seconds to wait for the API to be ready.
provisioning_api_ready_timeout: 240
