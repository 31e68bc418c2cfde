---
argument_specs:
  main:
    short_description: Join a machine to the cluster's Consul
    description:
      - defaults/main.yml describes every variable.
    options:
      consul_file:
        description: The program, as a file on the computer that runs Ansible.
        type: str
        default: ""
      consul_file_sha256:
        description: Its SHA-256.
        type: str
        default: ""
      consul_version:
        description: The package version, as X.Y.Z.
        type: str
        default: ""
      consul_is_server:
        description: Whether this machine is one of the cluster's servers.
        type: bool
        default: "{{ 'cluster_server' in group_names }}"
      consul_address:
        description: The address at which the other members reach this machine.
        type: str
        default: "{{ muster_address }}"
      consul_servers:
        description: Addresses of all servers.
        type: list
        elements: str
        default: "{{ groups['cluster_server'] | default([]) | map('extract', hostvars, 'muster_address') | sort }}"
      consul_with_nomad:
        description: Whether Nomad runs on this machine too.
        type: bool
        default: true
      consul_dns:
        description: Whether this machine and its jobs resolve NAME.service.consul.
        type: bool
        default: true
      consul_secrets:
        description: The folder with the cluster's secrets, which `muster cluster create` makes.
        type: str
        default: "{{ muster_cluster }}"
      consul_is_formed:
        description: Whether the cluster has worked before.
        type: bool
        default: "{{ (consul_secrets ~ '/formed') is file }}"
      consul_patience:
        description: Seconds to wait for a leader.
        type: int
        default: 120
