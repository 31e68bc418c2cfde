---
__consul_own_secrets: "{{ consul_secrets }}/{{ muster_machine_id }}"
__consul_program: "{{ '/usr/local/bin/consul' if consul_file else '/usr/bin/consul' }}"
__consul_token: "{{ lookup('ansible.builtin.file', __consul_own_secrets ~ '/node.token') }}"

# The resolver's address on every member. Containers and bridged tasks could not reach one in 127.0.0.0/8,
# and no host picks one in 169.254.0.0/24 for itself (RFC 3927).
__consul_dns_address: 169.254.0.53
__consul_keeps_dns: "{{ muster_careful | default(false) | bool and 'dns' not in muster_allowed | default([]) }}"

# Names that every version from 1.8 on understands; new ones take the old names as well.
__consul_settings:
  datacenter: muster
  node_name: "{{ inventory_hostname }}"
  node_meta: {nomad: "{{ 'yes' if consul_with_nomad | bool else 'no' }}"}
  server: "{{ consul_is_server | bool }}"
  bind_addr: "{{ consul_address }}"
  # Programs on this machine ask it without TLS; nobody else can reach it.
  client_addr: 127.0.0.1
  data_dir: /var/lib/consul
  encrypt: "{{ lookup('ansible.builtin.file', consul_secrets ~ '/consul.gossip') }}"
  ca_file: /etc/consul.d/muster/ca.crt
  cert_file: /etc/consul.d/muster/node.crt
  key_file: /etc/consul.d/muster/node.key
  verify_incoming: true
  verify_outgoing: true
  verify_server_hostname: true
  acl:
    enabled: true
    default_policy: deny
    enable_token_persistence: false
    tokens: "{{ __consul_tokens | combine(__consul_management if consul_is_server | bool else {}) }}"
  performance:
    # Elect a new leader within seconds: the usual factor, 5, is for the weakest virtual machines.
    raft_multiplier: 1
  # A reboot or an update is no farewell; SIGINT is, when a server becomes a client.
  leave_on_terminate: false
  skip_leave_on_interrupt: false
  disable_update_check: true

# DNS queries carry no token, so they get `default`, which reads services and nodes and no keys.
# clients/cluster/agent_tokens.py derives the same token and creates it.
__consul_tokens:
  agent: "{{ __consul_token }}"
  default: "{{ 'token:names' | to_uuid(namespace=__consul_token) }}"
__consul_management:
  master: "{{ lookup('ansible.builtin.file', consul_secrets ~ '/consul.token') }}"

# Read only when Consul starts, so a change restarts nothing.
__consul_joining: >-
  {{ {'retry_join': consul_servers, 'retry_interval': '2s'}
     | combine({'bootstrap_expect': consul_servers | length} if consul_is_server | bool else {}) }}
