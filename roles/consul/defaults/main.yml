---
# The program: a file on the computer that runs Ansible, and its SHA-256. If empty, HashiCorp's package
# is installed from their signed repository.
consul_file: ""
consul_file_sha256: ""
# The package version, as X.Y.Z. If empty, the cluster keeps the version that it was created with.
consul_version: ""

# Whether this machine is one of the cluster's servers.
consul_is_server: "{{ 'cluster_server' in group_names }}"
# The address at which the other members reach this machine.
consul_address: "{{ muster_address }}"
# Addresses of all servers.
consul_servers: "{{ groups['cluster_server'] | default([]) | map('extract', hostvars, 'muster_address') | sort }}"

# Whether Nomad runs on this machine too. The others learn it, and wait for it.
consul_with_nomad: "{{ cluster_nomad | default(true) }}"

# Whether this machine and its jobs resolve NAME.service.consul. Turn it off where a DNS server must listen on
# all addresses.
consul_dns: true

# The folder with the cluster's secrets, which `muster cluster create` makes.
consul_secrets: "{{ muster_cluster }}"
# Whether the cluster has worked before. If so, each server that restarts must find a leader before the
# next one restarts.
consul_is_formed: "{{ (consul_secrets ~ '/formed') is file }}"
# Seconds to wait for a leader.
consul_patience: 120
