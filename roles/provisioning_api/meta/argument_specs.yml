---
argument_specs:
  main:
    short_description: Run Muster on a control node
    description:
      - API, Prefect's server, worker and engine as hardened systemd units, with PostgreSQL.
    options:
      provisioning_api_address:
        description: Address or name by which PCs and machines reach this control node.
        type: str
        default: "{{ ansible_facts.default_ipv4.address }}"
      provisioning_api_card:
        description: A network card to which the role gives a fixed address; empty for none.
        type: str
        default: ""
      provisioning_api_card_address:
        description: That address with its prefix length, such as 10.20.0.1/24.
        type: str
        default: ""
      provisioning_api_installer:
        description: The program on the control node that runs this playbook; empty if another computer does.
        type: str
        default: ""
      provisioning_api_installer_site:
        description: That program's site folder; by default the one of this run.
        type: str
      provisioning_api_public_url:
        description: The API's URL for machines.
        type: str
        default: "https://{{ provisioning_api_address }}"
      provisioning_api_boot_url:
        description: The URL of boot routes and assets for firmware; plain HTTP.
        type: str
        default: "http://{{ provisioning_api_address }}"
      provisioning_api_port:
        description: Loopback port of the API.
        type: int
        default: 8100
      provisioning_api_prefect_port:
        description: Loopback port of Prefect's server.
        type: int
        default: 4200
      provisioning_api_agent:
        description: Run the agent, to which people talk.
        type: bool
        default: true
      provisioning_api_agent_url:
        description: Where people open the agent's page.
        type: str
        default: "https://{{ ansible_facts.default_ipv4.address }}/agent"
      provisioning_api_agent_port:
        description: Loopback port of the agent.
        type: int
        default: 8000
      provisioning_api_compiler:
        description: Install what building the agent's own language model takes.
        type: bool
        default: true
      provisioning_api_console:
        description: Show the page's address on tty1, and give anyone at the keyboard an operator's sign-in link.
        type: bool
        default: false
      provisioning_api_settings:
        description: Settings beside those of the role, by their names in docs/reference/settings.md.
        type: dict
        default: {}
      provisioning_api_moved_settings:
        description: The content of /etc/muster/site/muster.toml, as the installer passes it.
        type: dict
        default: {}
      provisioning_api_source:
        description: The checkout to copy, on the machine that runs Ansible.
        type: path
        default: "{{ lookup('ansible.builtin.env', 'MUSTER_PRODUCT') or role_path | dirname | dirname }}"
      provisioning_api_checkout:
        description: Where the checkout goes.
        type: path
        default: /opt/muster
      provisioning_api_pip_environment:
        description: Variables for pip, and for the downloads of Python and of models.
        type: dict
        default: {}
      provisioning_api_user:
        description: User that everything runs as; neither root nor postgres.
        type: str
        default: musterd
      provisioning_api_home:
        description: Muster's home, with everything that is not source.
        type: path
        default: /var/lib/muster
      provisioning_api_cache:
        description: What can be fetched again.
        type: path
        default: /var/cache/muster
      provisioning_api_embeddings:
        description: Make the agent's embedding model, for other hosts to fetch.
        type: bool
        default: true
      provisioning_api_backup_dir:
        description: The folder for the local backup repository.
        type: path
        default: /var/backups/muster
      provisioning_api_log_weeks:
        description: How many weeks of log files are kept.
        type: int
        default: 8
      provisioning_api_ready_timeout:
        description: Seconds to wait for the API to be ready.
        type: int
        default: 240
