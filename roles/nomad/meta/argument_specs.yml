---
argument_specs:
  main:
    short_description: Join a machine to the cluster's Nomad
    description:
      - defaults/main.yml describes every variable.
    options:
      nomad_file:
        description: The program, as a file on the computer that runs Ansible.
        type: str
        default: ""
      nomad_file_sha256:
        description: Its SHA-256.
        type: str
        default: ""
      nomad_version:
        description: The package version, as X.Y.Z.
        type: str
        default: ""
      nomad_is_server:
        description: Whether this machine is one of the cluster's servers.
        type: bool
        default: "{{ 'cluster_server' in group_names }}"
      nomad_address:
        description: The address at which the other members reach this machine.
        type: str
        default: "{{ muster_address }}"
      nomad_servers:
        description: Addresses of all servers.
        type: list
        elements: str
        default: "{{ groups['cluster_server'] | default([]) | map('extract', hostvars, 'muster_address') | sort }}"
      nomad_datacenter:
        description: The name by which jobs ask for this machine in `datacenters`.
        type: str
        default: muster
      nomad_host_volumes:
        description: Folders that jobs can mount as host volumes, by name. tasks/validate.yml checks the type.
        type: raw
        default: {}
      nomad_bridge:
        description: Install Debian's CNI plugins for bridge networks.
        type: bool
        default: true
      nomad_ingress:
        description: Install HAProxy, and let the job `ingress` run on this machine.
        type: bool
        default: false
      nomad_reserved_disk_mb:
        description: Megabytes of the free disk space that Nomad does not give to jobs.
        type: int
        default: 512
      nomad_task_swap:
        description: Let an exec or raw_exec task use swap beyond its memory limit.
        type: bool
        default: true
      nomad_docker_volumes:
        description: Let Docker tasks bind-mount any path of the machine.
        type: bool
        default: false
      nomad_docker_privileged:
        description: Let Docker tasks run privileged.
        type: bool
        default: false
      nomad_raw_exec:
        description: Let jobs run programs without any confinement, as root.
        type: bool
        default: false
      nomad_meta:
        description: What jobs can ask for of a machine, beside what Nomad finds out itself.
        type: dict
      nomad_secrets:
        description: The folder with the cluster's secrets, which `muster cluster create` makes.
        type: str
        default: "{{ muster_cluster }}"
      nomad_is_formed:
        description: Whether the cluster has worked before.
        type: bool
        default: "{{ (nomad_secrets ~ '/formed') is file }}"
      nomad_patience:
        description: Seconds to wait for a leader.
        type: int
        default: 120
