---
# The program: a file on the computer that runs Ansible, and its SHA-256. If empty, HashiCorp's package
# is installed from their signed repository.
nomad_file: ""
nomad_file_sha256: ""
# The package version, as X.Y.Z. If empty, a new cluster gets the newest release of the series that Muster's tests
# run (docs/reference/cluster-rules.md), and keeps it.
nomad_version: ""

# Whether this machine is one of the cluster's servers. Servers run jobs as well.
nomad_is_server: "{{ 'cluster_server' in group_names }}"
# The address at which the other members reach this machine.
nomad_address: "{{ muster_address }}"
# Addresses of all servers.
nomad_servers: "{{ groups['cluster_server'] | default([]) | map('extract', hostvars, 'muster_address') | sort }}"

# The name by which jobs ask for this machine in `datacenters`. Consul's datacenter is always `muster`.
nomad_datacenter: muster
# Folders that jobs can mount as host volumes, by name: a path, or {path, read_only, owner, group, mode, backup}.
# A new volume's folder is made for the user nobody, who runs `exec` tasks. An existing one keeps its owner, group and
# mode unless you give them. `backup` is true unless the volume is read-only.
nomad_host_volumes: {}
# Install Debian's CNI plugins, which `network { mode = "bridge" }` needs.
nomad_bridge: true
# Install HAProxy, and let the job `ingress` run on this machine.
nomad_ingress: false
# Megabytes of the free disk space that Nomad does not give to jobs.
nomad_reserved_disk_mb: 512
# Let an exec or raw_exec task use swap beyond its `memory`. With false it is killed, as a Docker task is.
# Going back to true takes a reboot.
nomad_task_swap: true

# Let Docker tasks bind-mount any path of the machine, and with that become its root.
nomad_docker_volumes: false
# Let Docker tasks run with `privileged = true`, and with that become the machine's root.
nomad_docker_privileged: false
# Let jobs run programs without any confinement, as root. Only for jobs that need it.
nomad_raw_exec: false
# What jobs can ask for of a machine, beside what Nomad finds out itself.
nomad_meta:
  cpu_level: "{{ group_names | select('match', 'cpu_v') | first | default('') | replace('cpu_v', '') }}"
  gpu: "{{ 'yes' if 'gpu' in group_names else 'no' }}"
  disk: "{{ 'failing' if 'disk_failing' in group_names else 'good' }}"

# The folder with the cluster's secrets, which `muster cluster create` makes.
nomad_secrets: "{{ muster_cluster }}"
# Whether the cluster has worked before. If so, each server that restarts must find a leader before the
# next one restarts.
nomad_is_formed: "{{ (nomad_secrets ~ '/formed') is file }}"
# Seconds to wait for a leader.
nomad_patience: 120
