---
# The servers that are left agree anew, without those that are lost. At its next start the program reads
# who they are, and removes the file.
- name: Stop it
  ansible.builtin.systemd_service:
    name: "{{ hashicorp_program }}.service"
    state: stopped

- name: Read the name by which its data knows it
  ansible.builtin.slurp:
    src: "{{ hashicorp_data }}/node-id"
  register: hashicorp_node

- name: Write who is left
  ansible.builtin.copy:
    content: "{{ __hashicorp_peers | to_json }}"
    dest: "{{ hashicorp_data }}/raft/peers.json"
    owner: "{{ hashicorp_owner }}"
    group: "{{ hashicorp_owner }}"
    mode: "0600"
  vars:
    __hashicorp_voters: "{{ hashicorp_voters[hashicorp_program] | default({}) }}"
    __hashicorp_peers: >-
      {%- set peers = [] -%}
      {%- for host in __hashicorp_voters or ansible_play_hosts_all -%}
      {%- set _ = peers.append({
            'id': hostvars[host].hashicorp_node.content | b64decode | trim,
            'address': (__hashicorp_voters.get(host) or hostvars[host].muster_address) ~ ':' ~ hashicorp_port,
            'non_voter': false}) -%}
      {%- endfor -%}
      {{ peers }}
