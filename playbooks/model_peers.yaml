---
# Run this once before you deploy `primacpp` or `distributed-llama` on several machines.
- name: Prepare machines for prima.cpp and distributed-llama
  hosts: cluster_server:cluster_client
  become: true
  tasks:
    - name: Install their libraries, tunnels and firewall rule
      ansible.builtin.import_role:
        name: expert
        tasks_from: peers.yml
      vars:
        expert_key: "{{ muster_cluster | dirname }}/keys/cluster_experts"
