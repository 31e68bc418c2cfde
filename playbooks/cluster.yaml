---
# The machines of the cluster, which `muster cluster create` chooses. Once it works, its servers change
# one at a time, and each must find a leader again before the next one.
- name: Configure the servers
  hosts: cluster_server
  become: true
  serial: "{{ 1 if (lookup('env', 'MUSTER_HOME') ~ '/cluster/formed') is file else '100%' }}"
  any_errors_fatal: true
  roles:
    - role: consul
      tags: [consul]
    - role: docker
      tags: [nomad]
      when: cluster_docker | default(false) | bool or muster_volumes.has_applications | default(false)
    - role: compose
      tags: [nomad]
      when: muster_volumes.has_applications | default(false)
    - role: nomad
      tags: [nomad]
      when: cluster_nomad | default(true) | bool

- name: Configure the clients
  hosts: cluster_client
  become: true
  roles:
    - role: consul
      tags: [consul]
    - role: docker
      tags: [nomad]
      when: cluster_docker | default(false) | bool or muster_volumes.has_applications | default(false)
    - role: compose
      tags: [nomad]
      when: muster_volumes.has_applications | default(false)
    - role: nomad
      tags: [nomad]
      when: cluster_nomad | default(true) | bool
